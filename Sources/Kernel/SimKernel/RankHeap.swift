/// A 4-ary implicit heap of ranks, each with the slot of its event.
///
/// Most events schedule another. Taking the first rank therefore leaves the root empty, so that the
/// next insertion can fill it with one pass through the heap instead of two.
@frozen @usableFromInline @safe struct RankHeap: @unchecked Sendable {
  /// The memory of one heap. It is copied when a heap that shares it is about to change.
  @usableFromInline @safe final class Storage {
    /// Unused ranks are `.max`, and at least four follow the last, so every node has four children.
    @usableFromInline let ranks: UnsafeMutablePointer<UInt128>
    @usableFromInline let slots: UnsafeMutablePointer<UInt32>
    @usableFromInline let capacity: Int

    @usableFromInline init(capacity: Int, copying old: Storage? = nil) {
      self.capacity = capacity
      unsafe (ranks, slots) = (.allocate(capacity: capacity), .allocate(capacity: capacity))
      unsafe ranks.initialize(repeating: .max, count: capacity)
      unsafe slots.initialize(repeating: 0, count: capacity)
      guard let old else { return }
      unsafe ranks.update(from: old.ranks, count: old.capacity)
      unsafe slots.update(from: old.slots, count: old.capacity)
    }

    deinit {
      unsafe ranks.deallocate()
      unsafe slots.deallocate()
    }
  }

  @usableFromInline var storage: Storage = Storage(capacity: 64)
  /// The number of ranks, including a root that has been taken.
  @usableFromInline var count: Int = 0
  @usableFromInline var isRootEmpty: Bool = false

  @inlinable init() {}

  @inlinable @inline(__always) mutating func insert(_ rank: UInt128, slot: UInt32) {
    prepareToChange()
    if isRootEmpty { return fillRoot(with: rank, slot: slot) }
    count &+= 1
    rise(rank, slot: slot, from: count &- 1)
  }

  /// Calls `visit` for every rank, in the order of the heap's memory.
  @inlinable func forEachRank(_ visit: (_ rank: UInt128, _ slot: UInt32) -> Void) {
    for index in (isRootEmpty ? 1 : 0)..<count {
      unsafe visit(storage.ranks[index], storage.slots[index])
    }
  }

  /// Removes and returns the first rank, unless it is greater than `limit`.
  @inlinable @inline(__always) mutating func popFirst(by limit: UInt128) -> (
    rank: UInt128, slot: UInt32
  )? {
    if isRootEmpty {
      prepareToChange()
      count &-= 1
      let last = unsafe storage.ranks[count]
      unsafe storage.ranks[count] = .max
      if count == 0 {
        isRootEmpty = false
      } else {
        fillRoot(with: last, slot: unsafe storage.slots[count])
      }
    }
    guard count > 0, unsafe storage.ranks[0] <= limit else { return nil }
    isRootEmpty = true
    return unsafe (storage.ranks[0], storage.slots[0])
  }

  /// Makes the storage this heap's own, with room for one more rank.
  @inlinable @inline(__always) mutating func prepareToChange() {
    if isKnownUniquelyReferenced(&storage), count &+ 5 <= storage.capacity { return }
    storage = Storage(capacity: max(storage.capacity, 2 * count), copying: storage)
  }

  /// Moves the empty place down along the least children, and lets `rank` rise from there.
  @inlinable @inline(__always) mutating func fillRoot(with rank: UInt128, slot: UInt32) {
    isRootEmpty = false
    let (ranks, slots) = unsafe (storage.ranks, storage.slots)
    var (hole, child) = (0, 1)
    while child < count {
      let left = child &+ (unsafe ranks[child &+ 1] < ranks[child] ? 1 : 0)
      let right = child &+ (unsafe ranks[child &+ 3] < ranks[child &+ 2] ? 3 : 2)
      let best = left &+ (right &- left) & (unsafe ranks[right] < ranks[left] ? -1 : 0)
      // Many events are due almost at once. Further down, this branch would be unpredictable.
      if hole == 0, unsafe rank < ranks[best] { break }
      unsafe (ranks[hole], slots[hole]) = (ranks[best], slots[best])
      (hole, child) = (best, 4 &* best &+ 1)
    }
    rise(rank, slot: slot, from: hole)
  }

  /// Puts `rank` at `index`, or above it if it is less than the ranks there.
  @inlinable @inline(__always) mutating func rise(_ rank: UInt128, slot: UInt32, from index: Int) {
    let (ranks, slots) = unsafe (storage.ranks, storage.slots)
    var hole = index
    while hole > 0 {
      let parent = (hole &- 1) >> 2
      guard unsafe rank < ranks[parent] else { break }
      unsafe (ranks[hole], slots[hole]) = (ranks[parent], slots[parent])
      hole = parent
    }
    unsafe (ranks[hole], slots[hole]) = (rank, slot)
  }
}
