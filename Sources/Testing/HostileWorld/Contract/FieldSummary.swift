/// A one-line summary of a message's fields, found by reflection: "term=2 entries[3] commit=4".
/// A client's request is shown as its command, in parentheses.
struct FieldSummary {
  private var fields: [String] = []
  private static let maximumFields = 8
  /// The nesting depth at which fields are skipped. It also ends cycles of references.
  private static let maximumDepth = 5

  init(of value: Any, depth: Int = 0) { add(value, label: "", depth: depth) }

  var text: String { fields.joined(separator: " ") }

  private static func command(_ value: Any) -> ClientCommand? {
    (value as? ClientRequest)?.command ?? value as? ClientCommand
  }

  private mutating func add(_ value: Any, label: String, depth: Int) {
    guard fields.count < Self.maximumFields, depth <= Self.maximumDepth else { return }
    if let command = Self.command(value) { return fields.append("(\(command))") }
    let mirror = Mirror(reflecting: value)
    switch mirror.displayStyle {
    // The order of a set's or dictionary's elements differs between processes.
    case .set, .dictionary: fields.append("\(label)[\(mirror.children.count)]")
    case .collection:
      fields.append("\(label)[\(mirror.children.count)]")
      // Readers follow a request through the entries that carry it.
      guard mirror.children.count <= 2 else { return }
      for child in mirror.children {
        fields += FieldSummary(of: child.value, depth: depth + 1).fields.filter {
          $0.hasPrefix("(")
        }
      }
    case .optional, .enum:
      for child in mirror.children { add(child.value, label: label, depth: depth + 1) }
    default:
      if value is any BinaryInteger || value is Bool || value is NodeID {
        return fields.append(label.isEmpty ? "\(value)" : "\(label)=\(value)")
      }
      // A wrapper such as `struct Term { var rawValue: UInt64 }` takes the name of its field,
      // or else that of its type.
      let isUnnamedWrapper = label.isEmpty && mirror.children.map(\.label) == ["rawValue"]
      let label = isUnnamedWrapper ? String(describing: mirror.subjectType) : label
      let isWrapper = mirror.children.count == 1 && !label.isEmpty
      for child in mirror.children {
        let name = child.label.flatMap { $0.hasPrefix(".") ? nil : $0 } ?? ""
        add(child.value, label: isWrapper ? label : name, depth: depth + 1)
      }
    }
  }
}
