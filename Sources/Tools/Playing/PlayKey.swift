/// What a key asks for.
package enum PlayKey: Equatable, Sendable {
  /// Selects the region in this column, counted from 0.
  case region(Int)
  case nextRegion, previousRegion, scrollUp, scrollDown
  case pause, nextEvent, back, forward, slower, faster, extend
  case world(WorldAction)
  case help, allEvents, escape, redraw, save, quit
  /// A key without a meaning.
  case unknown

  private static let letters: [Character: PlayKey] = [
    "\t": .nextRegion, " ": .pause, "n": .nextEvent, "-": .slower, "_": .slower, "+": .faster,
    "=": .faster, "e": .extend, "c": .world(.cutOrHeal), "k": .world(.killOrRestart),
    "K": .world(.killAnother), "p": .world(.put), "g": .world(.get), "d": .world(.lengthen),
    "D": .world(.shorten), "?": .help, "h": .help, "l": .allEvents, "s": .save, "q": .quit,
    "\u{0C}": .redraw,
  ]

  /// The keys by the last byte of their escape sequences (ECMA-48): the arrows and Shift-Tab.
  private static let sequences: [Character: PlayKey] = [
    "A": .scrollUp, "B": .scrollDown, "C": .forward, "D": .back, "Z": .previousRegion,
  ]

  /// Removes and returns the first key of the bytes that a terminal has sent. Returns nil if there
  /// is none, or if `mayContinue` and the rest of an escape sequence is still to come.
  package static func take(from bytes: inout [UInt8], mayContinue: Bool) -> PlayKey? {
    guard let first = bytes.first else { return nil }
    let escapeByte: UInt8 = 0x1B
    guard first == escapeByte else { return key(of: bytes.removeFirst()) }
    if bytes.count == 1, mayContinue { return nil }
    guard bytes.count > 1, [UInt8(ascii: "["), UInt8(ascii: "O")].contains(bytes[1]) else {
      bytes.removeFirst()
      return .escape
    }
    let finalBytes: ClosedRange<UInt8> = 0x40...0x7E
    guard let last = bytes.indices.dropFirst(2).first(where: { finalBytes.contains(bytes[$0]) })
    else {
      if mayContinue { return nil }
      bytes = []
      return .unknown
    }
    defer { bytes.removeFirst(last + 1) }
    return sequences[Character(Unicode.Scalar(bytes[last]))] ?? .unknown
  }

  private static func key(of byte: UInt8) -> PlayKey {
    let one = UInt8(ascii: "1")
    if one...UInt8(ascii: "9") ~= byte { return .region(Int(byte - one)) }
    return letters[Character(Unicode.Scalar(byte))] ?? .unknown
  }
}
