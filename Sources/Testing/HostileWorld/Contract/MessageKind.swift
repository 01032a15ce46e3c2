import Synchronization

/// Finds the default name of a message by reflection.
enum MessageKind {
  /// Whether names are looked up. Trials that were saved before they were must see the old name.
  @TaskLocal static var usesCaseNames: Bool = true

  private struct Case: Hashable {
    var type: ObjectIdentifier
    var tag: UInt32
  }

  /// Reflection takes longer than simulating the message, so each enum case is looked up once.
  private static let names: Mutex<[Case: String]> = Mutex([:])
  private static let unknown: String = "message"

  /// Returns the name of the enum case of `message`, or of its first field that is an enum.
  static func name<Message>(of message: Message) -> String {
    guard usesCaseNames else { return unknown }
    guard let tag = tag(of: message) else { return reflectedName(of: message) }
    let key = Case(type: ObjectIdentifier(Message.self), tag: tag)
    if let name = names.withLock({ $0[key] }) { return name }
    let name = reflectedName(of: message)
    names.withLock { $0[key] = name }
    return name
  }

  private static func reflectedName(of message: Any) -> String {
    let mirror = Mirror(reflecting: message)
    if let name = caseName(of: message, mirror) { return name }
    for field in mirror.children where !(field.value is ClientCommand || field.value is ClientReply)
    {
      if let name = caseName(of: field.value, Mirror(reflecting: field.value)) { return name }
    }
    return unknown
  }

  private static func caseName(of value: Any, _ mirror: Mirror) -> String? {
    guard mirror.displayStyle == .enum else { return nil }
    // Only the description names a case without values, and it may call `kindName` in turn.
    return mirror.children.first?.label ?? $usesCaseNames.withValue(false) { "\(value)" }
  }

  /// Returns the number of the case of an enum; nil for another type, or where it is not known.
  ///
  /// The standard library has no function for this, but Swift's stable ABI has: the word before a
  /// type's metadata points to its value witnesses, of which an enum's twelfth is `getEnumTag`.
  private static func tag<Message>(of message: Message) -> UInt32? {
    #if _pointerBitWidth(_64) && _ptrauth(_none)
      typealias GetTag = @convention(c) (UnsafeRawPointer, UnsafeRawPointer) -> UInt32
      let hasEnumWitnesses: UInt32 = 0x0020_0000
      let metadata = unsafe unsafeBitCast(Message.self, to: UnsafeRawPointer.self)
      let witnesses = unsafe metadata.load(fromByteOffset: -8, as: UnsafeRawPointer.self)
      let flags = unsafe witnesses.load(fromByteOffset: 10 * 8, as: UInt32.self)
      guard flags & hasEnumWitnesses != 0 else { return nil }
      let getTag = unsafe witnesses.load(fromByteOffset: 11 * 8, as: GetTag.self)
      return unsafe withUnsafePointer(to: message) { unsafe getTag($0, metadata) }
    #else
      return nil
    #endif
  }
}
