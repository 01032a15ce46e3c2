import FedsimContainers

/// The slots of a store's keys.
///
/// Numbers that lie close together index an array. Where few keys are spread over many numbers
/// their places are found by hashing, so that memory follows the keys that were ever used. Which
/// of the two it is shows in speed alone: walks follow the order of keys.
struct SlotTable: Sendable {
  private var slots: ContiguousArray<Slot> = []
  /// By place; empty while a key's number is its place.
  private var keys: ContiguousArray<KeyID> = []
  /// Places plus one by hash, with open addressing; 0 is free. Empty while numbers are places.
  private var buckets: ContiguousArray<UInt32> = []
  private var highest: UInt32 = 0
  /// The array may grow to this size before it must show that enough of its slots are used.
  private var denseLimit: Int = Self.reach

  /// Returns the place of the slot of `key`; nil if the key was never used. O(1).
  @inline(__always)
  func place(of key: KeyID) -> Int? {
    guard buckets.isEmpty else { return search(key) }
    let place = Int(key.index)
    return place < slots.count ? place : nil
  }

  @inline(__always)
  subscript(place: Int) -> Slot {
    get { slots[place] }
    set { slots[place] = newValue }
  }

  func key(at place: Int) -> KeyID { keys.isEmpty ? KeyID(UInt32(place)) : keys[place] }

  /// The places that keys of `range` have, in the order of keys. O(width of the range), or O(keys
  /// log keys) where they are spread.
  func places(in range: KeyRange) -> Places {
    guard !buckets.isEmpty else {
      let lower = min(Int(range.lower.index), slots.count)
      return Places(range: lower..<max(lower, min(Int(range.upper.index), slots.count)))
    }
    // Each number has a key's place in its lowest 31 bits and the key above them, so it is
    // positive.
    var order: [Int] = []
    for place in keys.indices where range.contains(keys[place]) {
      order.append(Int(keys[place].index) << 31 | place)
    }
    order.sortNumbers()
    return Places(range: order.indices, order: order.map { $0 & (1 << 31 - 1) })
  }

  struct Places: Sequence, IteratorProtocol {
    var range: Range<Int>
    var order: [Int]?

    mutating func next() -> Int? {
      // `popFirst` is generic, and slow in a debug build.
      let (first, end) = (range.lowerBound, range.upperBound)
      guard first < end else { return nil }
      range = unsafe Range(uncheckedBounds: (first + 1, end))
      return order?[first] ?? first
    }
  }

  /// Gives `key` a place, which it must not have; nil for a number that is no key's. O(1)
  /// amortised.
  @inline(never)
  mutating func makePlace(for key: KeyID) -> Int? {
    guard key < .bound else { return nil }
    let place = Int(key.index)
    if buckets.isEmpty {
      // Counting takes time, so the share of used slots is checked only when the array doubles.
      if place >= denseLimit, place < Self.reach + 8 * usedCount { denseLimit = 2 * place }
      if place < denseLimit {
        slots.append(contentsOf: repeatElement(Slot(), count: place + 1 - slots.count))
        return place
      }
      spread()
    }
    highest = max(highest, key.index)
    if 4 * keys.count > Int(highest) {
      gather()
      return place
    }
    return insert(key, Slot())
  }

  /// An array may have so many slots however few are used.
  private static let reach = 1_024

  /// Returns the sum of `term` over all slots that hold a key.
  func sum(of term: (Slot) -> Int64) -> Int64 {
    slots.reduce(0) { $0 + ($1.exists ? term($1) : 0) }
  }

  private var usedCount: Int { slots.count { $0.isUsed } }

  private mutating func spread() {
    let old = slots
    slots = []
    buckets = ContiguousArray(repeating: 0, count: 64)
    for (number, slot) in old.enumerated() where slot.isUsed {
      highest = UInt32(number)
      _ = insert(KeyID(UInt32(number)), slot)
    }
  }

  private mutating func gather() {
    var all = ContiguousArray(repeating: Slot(), count: Int(highest) + 1)
    for (place, key) in keys.enumerated() { all[Int(key.index)] = slots[place] }
    (slots, keys, buckets) = (all, [], [])
  }

  private mutating func insert(_ key: KeyID, _ slot: Slot) -> Int {
    if 2 * keys.count >= buckets.count {
      buckets = ContiguousArray(repeating: 0, count: 2 * buckets.count)
      for place in keys.indices { note(place) }
    }
    slots.append(slot)
    keys.append(key)
    note(keys.count - 1)
    return keys.count - 1
  }

  private mutating func note(_ place: Int) {
    var bucket = self.bucket(of: keys[place])
    while buckets[bucket] != 0 { bucket = (bucket + 1) & (buckets.count - 1) }
    buckets[bucket] = UInt32(place + 1)
  }

  private func search(_ key: KeyID) -> Int? {
    var bucket = self.bucket(of: key)
    while buckets[bucket] != 0 {
      let place = Int(buckets[bucket]) - 1
      if keys[place] == key { return place }
      bucket = (bucket + 1) & (buckets.count - 1)
    }
    return nil
  }

  /// Fibonacci hashing (Knuth, TAOCP 3, 6.4): the highest bits of the product.
  private func bucket(of key: KeyID) -> Int {
    let bits = UInt32(buckets.count.trailingZeroBitCount)
    return Int((key.index &* 0x9E37_79B1) >> (32 - bits))
  }
}
