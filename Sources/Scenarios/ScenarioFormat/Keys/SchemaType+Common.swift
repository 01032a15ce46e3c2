/// The limits of a duration, in nanoseconds.
typealias DurationRange = ClosedRange<Int64>

extension DurationRange {
  static let roundTrip = between("0s", "60s")
  static let cost = between("0s", "1s")
  static let disk = between("0s", "60s")
  static let wait = between("1ms", "24h")
  static let run = between("1ms", "1000h")
  static let instant = between("0s", "1000h")
  static let electionTimeout = between("2ms", "100s")

  /// Returns the range between two durations, written as in a scenario.
  static func between(_ lower: String, _ upper: String) -> DurationRange {
    guard let from = QuantityRange.duration(lower), let to = QuantityRange.duration(upper) else {
      preconditionFailure("\(lower) or \(upper) is not a duration")
    }
    return from...to
  }
}

// The types that several keys share.
extension SchemaType {
  static let region = reference("a region")
  static let cluster = reference("a cluster")
  static let service = reference("a service")
  static let roundTrip = duration(.roundTrip)
  /// A [start, end] interval of the run.
  static let interval = pair(.duration(.instant), .duration(.instant))
  static let probability = either([.decimal(0...1_000_000), .percentage])
  /// A multiple of the median of a distribution.
  static let multiplier = decimal(0...100_000_000)
  static let memberCount = integer(1...51)
  static let memberOrRegion = reference(
    "\"leader\", a member such as \"etcd/us-east-1a\", or a region")

  /// Returns the type of a distribution given as [cumulative probability, value] points.
  static func points(_ value: SchemaType) -> SchemaType { list(.pair(probability, value), 2...64) }

  /// Returns the type of an object that maps clusters to values.
  static func perCluster(_ value: SchemaType) -> SchemaType {
    map(keys: "clusters or regions", value)
  }
}
