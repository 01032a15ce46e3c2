import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// How values of a Swift type are written in a scenario file and in the resolved scenario.
struct ValueFormat<Value: Sendable>: Sendable {
  let type: SchemaType
  /// Returns the value of a key of an object, or nil if the value is unusable.
  let read: @Sendable (ObjectView, _ key: String, inout PlanBuilder) -> Value?
  /// Returns a value as the resolved scenario shows it.
  let write: @Sendable (Value, ResolvedPlan) -> JSONNode
  /// Returns the text with which the reference documentation shows a default value.
  var literal: @Sendable (Value) -> String = { _ in "none" }

  /// Returns a format for a property that is nil while its key is absent. The resolved scenario
  /// shows nil as `word`, or as null.
  static func optional<Wrapped>(_ format: ValueFormat<Wrapped>, nilAs word: String? = nil) -> Self
  where Value == Wrapped? {
    Self(
      type: format.type, read: { format.read($0, $1, &$2).map(Optional.some) },
      write: { value, resolved in value.map { format.write($0, resolved) } ?? .string(word) },
      literal: { $0.map(format.literal) ?? "none" })
  }

  /// Returns a format that also accepts `word`, such as "never", which stands for nil.
  static func either<Wrapped>(_ format: ValueFormat<Wrapped>, or word: String) -> Self
  where Value == Wrapped? {
    let optional = Self.optional(format, nilAs: word)
    return Self(
      type: .either([format.type, .choice([word])]),
      read: { $0.text($1) == word ? .some(nil) : optional.read($0, $1, &$2) },
      write: optional.write, literal: { $0.map(format.literal) ?? quoted(word) })
  }
}

extension ValueFormat<Bool> {
  static let boolean = Self(
    type: .boolean, read: { view, key, _ in view.flag(key) }, write: { flag, _ in .bool(flag) },
    literal: { "\($0)" })
}

extension ValueFormat<String> {
  static let text = string(.text)
  static let name = string(.name)

  /// Returns the format of a string of the given type.
  static func string(_ type: SchemaType) -> Self {
    Self(
      type: type, read: { view, key, _ in view.text(key) }, write: { text, _ in .string(text) },
      literal: { $0.isEmpty ? "none" : quoted($0) })
  }
}

extension ValueFormat where Value: BinaryInteger {
  static func integer(_ range: ClosedRange<Int64>) -> Self { number(.integer(range)) { "\($0)" } }

  /// Returns the format of a number of bytes.
  static func size(_ range: ClosedRange<Int64>) -> Self {
    number(.size(range)) { $0 < 1_000 ? "\($0)" : quoted(UnitTable.size.text($0)) }
  }

  /// The format of a fraction in parts per million.
  static var percentage: Self { number(.percentage) { quoted(UnitTable.percentage.text($0)) } }

  /// The format of a number of bytes per second.
  static var bandwidth: Self { number(.bandwidth) { quoted(UnitTable.size.text($0) + "/s") } }

  private static func number(_ type: SchemaType, _ text: @escaping @Sendable (Int64) -> String)
    -> Self
  {
    Self(
      type: type, read: { view, key, _ in view.baseUnits(key).flatMap { Value(exactly: $0) } },
      write: { number, _ in .number(number) }, literal: { text(Int64($0)) })
  }
}

extension ValueFormat<SimDuration> {
  static func duration(_ range: DurationRange) -> Self {
    Self(
      type: .duration(range), read: { view, key, _ in view.duration(key) },
      write: { duration, _ in .duration(duration) },
      literal: { quoted($0 > .seconds(60) ? durationText($0.nanoseconds) : $0.compactText) })
  }
}

extension ValueFormat where Value: RawRepresentable<String> & CaseIterable {
  /// Returns the format of an enumeration, of which a scenario can name `cases`.
  static func choice(_ cases: [Value] = Array(Value.allCases)) -> Self {
    Self(
      type: .choice(cases.map(\.rawValue)), read: { view, key, _ in view.choice(key) },
      write: { choice, _ in .string(choice.rawValue) }, literal: { quoted($0.rawValue) })
  }
}

// The formats of names that the plan stores as indexes.

extension ValueFormat<Int> {
  static let cluster = Self(
    type: .cluster, read: { $2.group($0.node($1)) }, write: { $1.cluster($0) })
  static let service = Self(
    type: .service, read: { $2.service($0.node($1)) }, write: { $1.service($0) })
}

extension ValueFormat<[Int]> {
  static let regions = Self(
    type: .list(.region, 1...256),
    read: { view, key, builder in view.elements(key).compactMap { builder.region($0) } },
    write: { .array($0.map($1.region)) })
}

extension ValueFormat<[Int: Int]> {
  /// Returns the format of an object that maps clusters to numbers in `range`.
  static func perCluster(_ range: ClosedRange<Int64>) -> Self {
    Self(
      type: .perCluster(.integer(range)), read: { $2.byGroup($0, $1) },
      write: { $1.objectKeyedByCluster($0) { .number($0) } })
  }
}

extension ValueFormat<[Int: SimDuration]> {
  static let instantPerCluster = Self(
    type: .perCluster(.duration(.instant)),
    read: { $2.byGroup($0, $1).mapValues { SimDuration(nanoseconds: Int64($0)) } },
    write: { $1.objectKeyedByCluster($0, JSONNode.duration) })
}
