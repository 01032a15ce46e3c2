/// The buckets of a histogram as the JSON text `[[bound, count], ...]`.
///
/// These lists are nine tenths of a result file. They are written and read here, in an optimized
/// module and without a tree of JSON values.
package enum BucketList {
  package typealias Buckets = [(value: Int64, count: Int64)]

  /// Returns the text of `buckets`, whose numbers must not be negative.
  package static func text(of buckets: Buckets) -> String {
    var bytes: [UInt8] = [open]
    func append(_ number: Int64) {
      if number > 9 { append(number / 10) }
      bytes.append(zero + UInt8(number % 10))
    }
    for (value, count) in buckets {
      if bytes.count > 1 { bytes.append(contentsOf: ", ".utf8) }
      bytes.append(open)
      append(value)
      bytes.append(contentsOf: ", ".utf8)
      append(count)
      bytes.append(close)
    }
    bytes.append(close)
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Reads the list at `start`, and returns it with the offset after it. Returns nil unless it is
  /// written as `text(of:)` does, with numbers of at most 16 digits.
  package static func read(_ bytes: [UInt8], from start: Int) -> (buckets: Buckets, end: Int)? {
    var (offset, buckets): (Int, Buckets) = (start, [])
    @inline(__always) func take(_ byte: UInt8) -> Bool {
      guard offset < bytes.count, bytes[offset] == byte else { return false }
      offset += 1
      return true
    }
    @inline(__always) func takeComma() -> Bool {
      take(UInt8(ascii: ",")) && take(UInt8(ascii: " "))
    }
    @inline(__always) func takeNumber() -> Int64? {
      if take(zero) { return 0 }
      let first = offset
      var number: Int64 = 0
      while offset < min(bytes.count, first + 16), bytes[offset] &- zero < 10 {
        (number, offset) = (10 * number + Int64(bytes[offset] - zero), offset + 1)
      }
      return offset > first ? number : nil
    }
    guard take(open) else { return nil }
    while !take(close) {
      guard buckets.isEmpty || takeComma(), take(open), let value = takeNumber(), takeComma(),
        let count = takeNumber(), take(close)
      else { return nil }
      buckets.append((value, count))
    }
    return (buckets, offset)
  }

  private static let open: UInt8 = UInt8(ascii: "[")
  private static let close: UInt8 = UInt8(ascii: "]")
  private static let zero: UInt8 = UInt8(ascii: "0")
}
