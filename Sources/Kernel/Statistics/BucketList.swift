/// The buckets of a histogram as the JSON text `[[bound, count], ...]`.
///
/// These lists are nine tenths of a result file. They are written and read here, in an optimized
/// module and without a tree of JSON values.
package enum BucketList {
  package typealias Buckets = [(value: Int64, count: Int64)]

  /// Returns the text of `buckets`, whose numbers must not be negative.
  package static func text(of buckets: Buckets) -> String {
    // A bucket needs two numbers of at most 19 digits, two brackets and two separators.
    unsafe String(unsafeUninitializedCapacity: 2 + buckets.count * 44) { bytes in
      var length = 0
      func write(_ byte: UInt8) {
        unsafe bytes[length] = byte
        length += 1
      }
      func write(number: Int64) {
        if number > 9 { write(number: number / 10) }
        write(zero + UInt8(number % 10))
      }
      func writeComma() {
        write(UInt8(ascii: ","))
        write(UInt8(ascii: " "))
      }
      write(open)
      for (value, count) in buckets {
        if length > 1 { writeComma() }
        write(open)
        write(number: value)
        writeComma()
        write(number: count)
        write(close)
      }
      write(close)
      return length
    }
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
