// Little-endian numbers of up to eight bytes, which are read and written at once.

extension [UInt8] {
  /// Returns the number in the `count` bytes at `offset`.
  @inlinable @inline(__always) package func word(at offset: Int, count: Int) -> UInt64 {
    precondition(count <= 8 && offset >= 0 && count <= self.count - offset, "a word is cut off")
    return unsafe withUnsafeBytes { bytes in
      switch count {
      case 8:
        UInt64(littleEndian: unsafe bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
      case 4:
        UInt64(
          UInt32(littleEndian: unsafe bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self)))
      default: (0..<count).reduce(0) { $0 | UInt64(unsafe bytes[offset + $1]) << UInt64(8 * $1) }
      }
    }
  }

  /// Appends the lowest `count` bytes of `word`.
  @inlinable package mutating func append(word: UInt64, count: Int) {
    precondition(count <= 8, "a word has at most eight bytes")
    unsafe Swift.withUnsafeBytes(of: word.littleEndian) {
      unsafe append(contentsOf: UnsafeRawBufferPointer(rebasing: $0[..<count]))
    }
  }
}
