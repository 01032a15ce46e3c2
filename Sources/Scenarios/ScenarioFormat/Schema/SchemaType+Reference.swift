import FedsimJSON
import FedsimPlans
import FedsimResults

extension SchemaType {
  /// The type with its limits or its choices, in the words of the reference page.
  public var reference: String {
    func rangeText(_ range: ClosedRange<Int64>, _ text: (Int64) -> String) -> String {
      guard range.upperBound < .max else { return "" }
      return
        " from \(range.lowerBound == 0 ? "0" : text(range.lowerBound)) to \(text(range.upperBound))"
    }
    return switch self {
    case .text: "string"
    case .name: "name"
    case .boolean: "boolean"
    case .integer(let range): "integer" + rangeText(range) { String($0) }
    case .decimal(let range): "number" + rangeText(range, decimalText)
    case .numeral: "number"
    case .duration(let range): "duration" + rangeText(range, UnitTable.duration.text)
    case .size(let range): "size" + rangeText(range, UnitTable.size.text)
    case .rate, .percentage, .bandwidth: String(described.dropFirst("a ".count))
    case .choice(let names): alternatives(names.map(quoted))
    case .reference(let phrase): phrase
    case .list(let element, let counts):
      "list of "
        + "\(counts.upperBound < .max ? "up to \(counts.upperBound) " : "")(\(element.reference))"
    case .pair(let first, let second): "pair of (\(first.reference)) and (\(second.reference))"
    case .map(let keys, let value): "map from \(keys) to (\(value.reference))"
    case .object: "object"
    case .either(let types): types.map(\.reference).joined(separator: ", or ")
    }
  }

  /// The objects that a value of this type can be or contain, without their own descendants.
  public var objects: [SchemaObject] {
    switch self {
    case .object(let object): [object]
    case .list(let element, _), .map(_, let element): element.objects
    case .either(let types):
      types.flatMap(\.objects).reduce(into: []) { all, object in
        if !all.contains(where: { $0.name == object.name }) { all.append(object) }
      }
    default: []
    }
  }

  /// The object that values of this type, or their elements, can be.
  var object: SchemaObject? { objects.first }
}
