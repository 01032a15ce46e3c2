import FedsimJSON
import FedsimPlans
import FedsimResults

/// Writes the table of keys as a JSON Schema.
struct JSONSchemaText {
  private var definitions: [(key: String, value: JSONNode)] = []

  /// The schema of `root`, with every object below it among the definitions.
  static func text(of root: SchemaObject, identifier: String) -> String {
    var writer = JSONSchemaText()
    var schema: JSONNode = [
      "$schema": "https://json-schema.org/draft/2020-12/schema", "$id": .string(identifier),
      "title": "A fedsim scenario",
    ]
    schema += writer.schema(of: root)
    schema += ["$defs": .object(writer.definitions.sorted { $0.key < $1.key })]
    return schema.text(.schema) + "\n"
  }

  private mutating func schema(of object: SchemaObject) -> JSONNode {
    let all = object.fields(variant: nil)
    // Variants may use one key with different types, so each variant's rule describes its own keys.
    let ofVariants = all.dropFirst(object.fields.count).flatMap { [$0.key] + $0.formerKeys }
    var schema: JSONNode = [
      "description": .string(object.summary), "type": "object",
      "properties": ["$schema": ["type": "string"]] + properties(object.fields)
        + .object(ofVariants.map { ($0, [:]) }),
      "patternProperties": ["^x-": [:]], "additionalProperties": .bool(false),
    ]
    let required = all.filter(\.isRequired).map(\.key)
    var rules = all.flatMap(exclusions)
    if let key = object.impliedBy {
      rules.append(["if": ["required": .strings([key])], "else": ["required": .strings(required)]])
    } else if !required.isEmpty {
      schema += ["required": .strings(required)]
    }
    if let variants = object.variants {
      rules += variants.cases.map { rule(for: $0, of: object, variants.key) }
    }
    if !rules.isEmpty { schema += ["allOf": .array(rules)] }
    return schema
  }

  /// Returns the rule for one value of the deciding key: what it asks for, and what it rules out.
  private mutating func rule(
    for choice: SchemaObject.Case, of object: SchemaObject, _ key: String
  ) -> JSONNode {
    let kept = object.fields(variant: choice.value).map(\.key)
    let excluded = object.fields(variant: nil).filter { !kept.contains($0.key) }
      .flatMap { [$0.key] + $0.formerKeys }
    let required = choice.fields.filter(\.isRequired).map(\.key)
    var consequence: JSONNode = ["description": .string(choice.summary)]
    if !required.isEmpty { consequence += ["required": .strings(required)] }
    consequence += [
      "properties": properties(choice.fields) + .object(excluded.map { ($0, .bool(false)) })
    ]
    let condition: JSONNode = [
      "properties": [key: ["enum": .strings([choice.value] + choice.formerValues)]],
      "required": .strings([key]),
    ]
    return ["if": condition, "then": consequence]
  }

  /// Returns the rules that forbid the key of `field` next to one of its former names.
  private func exclusions(of field: SchemaField) -> [JSONNode] {
    field.formerKeys.map { former in
      ["if": ["required": .strings([former])], "then": ["properties": [field.key: .bool(false)]]]
    }
  }

  /// Returns one property for the key of each field, and a deprecated one for each former key.
  private mutating func properties(_ fields: [SchemaField]) -> JSONNode {
    var properties: JSONNode = [:]
    for field in fields {
      var values = schema(of: field.type)
      if !field.formerValues.isEmpty {
        let formers = field.formerValues.map {
          deprecation(inFavorOf: $0.currentName) + ["const": .string($0.name)]
        }
        values = ["anyOf": .array([values] + formers)]
      }
      properties += [field.key: ["description": .string(field.documentation)] + values]
      for former in field.formerKeys {
        properties += [former: deprecation(inFavorOf: field.key) + values]
      }
    }
    return properties
  }

  private func deprecation(inFavorOf name: String) -> JSONNode {
    ["description": .string("The former name of `\(name)`."), "deprecated": .bool(true)]
  }

  private mutating func schema(of type: SchemaType) -> JSONNode {
    switch type {
    case .text: return ["type": "string"]
    case .reference: return ["type": "string", "minLength": .number(1)]
    case .name:
      return [
        "type": "string", "minLength": .number(1), "maxLength": .number(64),
        "pattern": "^[^\\s/\"]+( [^\\s/\"]+)*$",
      ]
    case .boolean: return ["type": "boolean"]
    case .integer(let range): return ["type": "integer"] + bounds(range) { String($0) }
    case .decimal(let range): return ["type": "number"] + bounds(range, decimalText)
    case .numeral: return ["type": "number"]
    case .duration, .rate, .percentage, .bandwidth, .size: return quantity(type)
    case .choice(let names): return ["enum": .strings(names)]
    case .list(let element, let counts):
      return [
        "type": "array", "items": schema(of: element), "minItems": .number(counts.lowerBound),
        "maxItems": .number(counts.upperBound),
      ]
    case .pair(let first, let second):
      return [
        "type": "array", "prefixItems": .array([schema(of: first), schema(of: second)]),
        "items": .bool(false), "minItems": .number(2),
      ]
    case .map(_, let value):
      return [
        "type": "object", "patternProperties": ["^x-": [:]],
        "additionalProperties": schema(of: value),
      ]
    case .object(let object):
      if !definitions.contains(where: { $0.key == object.name }) {
        definitions.append((object.name, [:]))
        let body = schema(of: object)
        definitions.removeAll { $0.key == object.name }
        definitions.append((object.name, body))
      }
      return ["$ref": .string("#/$defs/\(object.name)")]
    case .either(let types): return ["anyOf": .array(types.map { schema(of: $0) })]
    }
  }

  /// A text with a unit by reference to its pattern, 0 without one, and for sizes any number.
  private mutating func quantity(_ type: SchemaType) -> JSONNode {
    guard let units = type.units else { return [:] }
    let name = String(units.noun.drop { $0 != " " }.dropFirst())
    if !definitions.contains(where: { $0.key == name }) {
      let range = units.allowsBareNumber ? 0...JSONNumber.largestInteger : 0...0
      let number = ["type": "integer"] + bounds(range) { String($0) }
      let text: JSONNode = ["type": "string", "pattern": .string(units.pattern)]
      definitions.append((name, ["anyOf": .array([text, number])]))
    }
    let reference: JSONNode = ["$ref": .string("#/$defs/\(name)")]
    guard units.allowsBareNumber, case .size(let range) = type else { return reference }
    return reference + bounds(range) { String($0) }
  }

  private func bounds(_ range: ClosedRange<Int64>, _ text: (Int64) -> String) -> JSONNode {
    guard range != .min ... .max else { return [:] }
    return [
      "minimum": .verbatim(text(range.lowerBound)), "maximum": .verbatim(text(range.upperBound)),
    ]
  }
}
