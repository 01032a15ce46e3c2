/// A list of optional integers that is only read in order, stored as base-128 varints. Small
/// non-negative numbers take one or two bytes instead of sixteen.
package struct PackedIntegers: Sendable {
  private let bytes: [UInt8]

  package init(_ numbers: [Int64?] = []) {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(2 * numbers.count)
    for number in numbers {
      // A zero that is written in two bytes stands for nil.
      if number == nil { bytes.append(0x80) }
      var rest = UInt64(bitPattern: number ?? 0)
      while rest >= 0x80 {
        bytes.append(UInt8(rest & 0x7F) | 0x80)
        rest >>= 7
      }
      bytes.append(UInt8(rest))
    }
    // Mapping makes a copy without spare capacity.
    self.bytes = bytes.map { $0 }
  }

  var isEmpty: Bool { bytes.isEmpty }

  /// The numbers, which are decoded on every access. O(count).
  package var numbers: [Int64?] {
    var numbers: [Int64?] = []
    decode { numbers.append($0) }
    return numbers
  }

  @inline(__always) func decode(_ body: (Int64?) -> Void) {
    var (number, shift): (UInt64, UInt64) = (0, 0)
    for byte in bytes {
      number |= UInt64(byte & 0x7F) << shift
      shift += 7
      guard byte < 0x80 else { continue }
      body(number == 0 && shift > 7 ? nil : Int64(bitPattern: number))
      (number, shift) = (0, 0)
    }
  }
}
