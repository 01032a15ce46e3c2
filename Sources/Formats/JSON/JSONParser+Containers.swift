extension JSONParser {
  mutating func parseObject() throws(ParsingAborted) -> JSONNode {
    let start = offset
    enter(start)
    var members: [JSONMember] = []
    var known: [String: Int] = [:]
    while true {
      try skipSpace()
      try requireMore(opened: start, brief: "a key in quotes is expected")
      if ends(UInt8(ascii: "}"), isEmpty: members.isEmpty) || closesOther(start) { break }
      guard let (key, keySpan) = key(opened: start) else {
        try resynchronise()
        excusesMissingComma = false
        _ = take(",")
        continue
      }
      let first = known[key]
      if isStrict, first != nil {
        reportStrictModeError("duplicate key \"\(key)\"", from: keySpan.start)
      }
      let value = try valueOfKey(key, keySpan)
      if let first {
        report(
          .duplicateKey, "key \(quoted(key)) appears twice in this object",
          at: keySpan.start..<keySpan.end, related: [(members[first].keySpan, "first here")])
      } else {
        known[key] = members.count
        members.append(JSONMember(key: key, keySpan: keySpan, value: value))
      }
      if try endsAfter(value, closing: "}", opened: start) { break }
    }
    return close(.object(members), from: start)
  }

  mutating func parseArray() throws(ParsingAborted) -> JSONNode {
    let start = offset
    enter(start)
    var elements: [JSONNode] = []
    while true {
      try skipSpace()
      try requireMore(opened: start, brief: "the file ends where a value is expected")
      if ends(UInt8(ascii: "]"), isEmpty: elements.isEmpty) || closesOther(start) { break }
      let before = offset
      let element = try parseValue()
      elements.append(element)
      if offset == before { try resynchronise() }
      if try endsAfter(element, closing: "]", opened: start) { break }
    }
    return close(.array(elements), from: start)
  }

  private mutating func enter(_ start: Int) {
    open.append(bytes[start])
    endToken()
  }

  /// Steps over the closing bracket, unless it belongs to an outer object or list.
  private mutating func close(_ value: JSONValue, from start: Int) -> JSONNode {
    let closing = closer(of: open.removeLast())
    if offset < bytes.count && bytes[offset] == closing {
      endToken()
    }
    return node(value, from: start)
  }

  private func closer(of opener: UInt8) -> UInt8 {
    opener == UInt8(ascii: "{") ? UInt8(ascii: "}") : UInt8(ascii: "]")
  }

  /// Ends the parse at the end of the file, which comes too early here.
  private mutating func requireMore(opened start: Int, brief: String) throws(ParsingAborted) {
    guard offset >= bytes.count else { return }
    let closing = bytes[start] == UInt8(ascii: "{") ? "'}'" : "']'"
    let last = max(0, tokenEnd - 1)
    report(
      .unterminated, "the file ends before \(closing)", at: last..<tokenEnd,
      related: [opening(start)], brief: brief)
    throw ParsingAborted()
  }

  /// Whether `closing` stands here and may, which after a comma it may not in strict JSON.
  private func ends(_ closing: UInt8, isEmpty: Bool) -> Bool {
    bytes[offset] == closing && (isEmpty || !isStrict)
  }

  private func opening(_ start: Int) -> (span: SourceSpan, label: String) {
    let noun = bytes[start] == UInt8(ascii: "{") ? "object" : "list"
    return (SourceSpan(start..<start + 1, in: origin), "\(noun) opened here")
  }

  /// Whether a bracket stands here that cannot close what was opened at `start`. It is stepped over
  /// when nothing else is open that it could close.
  private mutating func closesOther(_ start: Int) -> Bool {
    let byte = bytes[offset]
    let isCloser = byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]")
    guard isCloser, byte != closer(of: bytes[start]), !isStrict else { return false }
    let wanted = Character(Unicode.Scalar(closer(of: bytes[start])))
    reportStructuralError(
      "expected '\(wanted)', found \(describedByte)", at: byteRange, related: [opening(start)])
    if !open.dropLast().contains(where: { closer(of: $0) == byte }) {
      endToken()
    }
    return true
  }

  private mutating func key(opened start: Int) -> (String, SourceSpan)? {
    let first = offset
    let byte = bytes[offset]
    if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") && !isStrict {
      guard let text = quotedString() else { return nil }
      return (text, SourceSpan(first..<tokenEnd, in: origin))
    }
    if isWordStart(byte) {
      let range = takeWord()
      let text = String(decoding: bytes[range], as: UTF8.self)
      report(
        .syntax, "a key needs double quotes", at: range, help: "write \(quoted(text))",
        brief: "a key in quotes is expected", from: first)
      return (text, SourceSpan(range, in: origin))
    }
    reportStructuralError(
      "expected a key in double quotes", at: byteRange, label: "found \(describedByte)",
      related: [opening(start)], brief: "a key in quotes is expected")
    return nil
  }

  private mutating func valueOfKey(_ key: String, _ keySpan: SourceSpan) throws(ParsingAborted)
    -> JSONNode
  {
    try skipSpace()
    let atEnd = offset >= bytes.count
    if !take(":") {
      let isEquals = !atEnd && bytes[offset] == UInt8(ascii: "=")
      reportStructuralError(
        "expected ':' after this key", at: keySpan.start..<keySpan.end,
        label: isEquals ? "followed by '='" : "", brief: "':' is expected")
      if atEnd { throw ParsingAborted() }
      if isEquals {
        offset += 1
      } else if !startsValue(bytes[offset]) {
        return JSONNode(value: .invalid, span: keySpan)
      }
    }
    try skipSpace()
    guard offset < bytes.count else {
      report(
        .unterminated, "the file ends before a value", at: tokenEnd - 1..<tokenEnd,
        brief: "the file ends where a value is expected")
      throw ParsingAborted()
    }
    let start = offset
    guard key == shortcut?.key, let end = shortcut?.end(bytes, start) else {
      return try parseValue()
    }
    (offset, tokenEnd) = (end, end)
    return node(.number(String(decoding: bytes[start..<end], as: UTF8.self)), from: start)
  }

  /// Whether `value` is the last of what holds it. A comma after it is stepped over, and
  /// reported at the end of the value when it is missing.
  private mutating func endsAfter(
    _ value: JSONNode, closing: Character, opened start: Int
  ) throws(ParsingAborted) -> Bool {
    let end = tokenEnd
    try skipSpace()
    let isExcused = excusesMissingComma
    excusesMissingComma = false
    if offset < bytes.count {
      if take(",") { return false }
      if bytes[offset] == closing.asciiValue || closesOther(start) { return true }
    }
    if !isExcused {
      let cleanNext = offset < bytes.count && startsValue(bytes[offset])
      if !cleanNext { isReliable = false }
      report(
        offset < bytes.count ? .syntax : .unterminated,
        "expected ',' or '\(closing)' after this value", at: max(0, end - 1)..<end,
        related: [opening(start)], brief: "',' or '\(closing)' is expected")
    }
    guard offset < bytes.count else { throw ParsingAborted() }
    if startsValue(bytes[offset]) { return false }
    try resynchronise()
    guard offset < bytes.count else { throw ParsingAborted() }
    return !take(",") && bytes[offset] == closing.asciiValue
  }

  /// Skips to the next comma or closing bracket of the present level, or to the end.
  private mutating func resynchronise() throws(ParsingAborted) {
    isReliable = false
    var level = 0
    while offset < bytes.count {
      switch bytes[offset] {
      case UInt8(ascii: "\""):
        skipQuietly()
        continue
      case UInt8(ascii: "/") where startsComment(offset):
        try skipComment()
        continue
      case UInt8(ascii: "{"), UInt8(ascii: "["): level += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        if level == 0 { return }
        level -= 1
      case UInt8(ascii: ","): if level == 0 { return }
      default: break
      }
      endToken()
    }
  }
}
