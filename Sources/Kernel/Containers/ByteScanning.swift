// Loops over bytes for parsers. The JSON parser inlines those that it calls for each token.

extension [UInt8] {
  /// Returns the offset of the first byte from `start` on that is not white space in JSON.
  @inlinable package func endOfSpace(from start: Int) -> Int {
    end(from: start) { $0 == 0x20 || $0 == 0x0A || $0 == 0x09 || $0 == 0x0D }
  }

  /// Returns the offset of the first byte from `start` on that is not a decimal digit.
  @inlinable package func endOfDigits(from start: Int) -> Int {
    end(from: start) { $0 &- 0x30 < 10 }
  }

  /// Returns the offset of the first byte from `start` on that is a quote, a backslash, a control
  /// character or not ASCII.
  @inlinable package func endOfPlainText(from start: Int) -> Int {
    end(from: start) { $0 >= 0x20 && $0 < 0x80 && $0 != 0x22 && $0 != 0x27 && $0 != 0x5C }
  }

  /// Returns the offset after the first of `texts` that occurs from `start` on, ignoring spaces and
  /// control characters. Each text must begin with a quote.
  package func endOfFirst(_ texts: [String], from start: Int) -> Int? {
    let keys = texts.map { Array($0.utf8) }
    var matched = keys.map { _ in 0 }
    for index in start..<count where self[index] > 0x20 {
      for key in keys.indices {
        let byte = self[index]
        matched[key] = byte == keys[key][matched[key]] ? matched[key] + 1 : byte == 0x22 ? 1 : 0
        if matched[key] == keys[key].count { return index + 1 }
      }
    }
    return nil
  }

  /// Returns the offsets of the first sequence that is not valid UTF-8; nil if there is none.
  package func firstInvalidUTF8() -> Range<Int>? {
    var (parser, offset) = (UTF8.ForwardParser(), end(from: 0) { $0 < 0x80 })
    var rest = self[offset...].makeIterator()
    while true {
      switch parser.parseScalar(from: &rest) {
      case .valid(let scalar): offset += scalar.count
      case .error(let length): return offset..<offset + length
      case .emptyInput: return nil
      }
    }
  }

  /// Returns the bytes from `start` up to `end`, decoded as UTF-8.
  @inlinable package func text(from start: Int, to end: Int) -> String {
    String(decoding: self[start..<end], as: UTF8.self)
  }

  @inlinable func end(from start: Int, while isPart: (UInt8) -> Bool) -> Int {
    var offset = start
    while offset < count, isPart(self[offset]) { offset += 1 }
    return offset
  }
}
