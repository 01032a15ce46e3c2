/// Finds the default name of a message by reflection, which takes longer than simulating it.
enum MessageKind {
  /// Whether names are looked up. Trials that were saved before they were must see the old name.
  @TaskLocal static var usesCaseNames: Bool = true

  static let unknown: String = "message"

  /// Returns the name of the enum case of `message`, or of its first field that is an enum.
  static func name(of message: Any) -> String {
    guard usesCaseNames else { return unknown }
    let mirror = Mirror(reflecting: message)
    if let name = caseName(of: message, mirror) { return name }
    for field in mirror.children where !(field.value is ClientCommand || field.value is ClientReply)
    {
      if let name = caseName(of: field.value, Mirror(reflecting: field.value)) { return name }
    }
    return unknown
  }

  /// Returns the `kindName` of `message` as it is without reflection.
  static func declaredName(of message: some SimPayload) -> String {
    $usesCaseNames.withValue(false) { message.kindName }
  }

  private static func caseName(of value: Any, _ mirror: Mirror) -> String? {
    guard mirror.displayStyle == .enum else { return nil }
    // Only the description names a case without values, and it may call `kindName` in turn.
    return mirror.children.first?.label ?? $usesCaseNames.withValue(false) { "\(value)" }
  }
}
