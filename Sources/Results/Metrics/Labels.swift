/// The labels of a sample: names in ascending order, each once.
public struct Labels: Hashable, Sendable, Comparable {
  public let pairs: [Pair]

  public struct Pair: Hashable, Sendable, Comparable {
    /// The rank of the name, which is faster to compare and to hash than the name.
    private let rank: Int
    public var name: LabelName { LabelName.alphabetical[rank] }
    public let value: String
    public init(_ name: LabelName, _ value: String) {
      rank = name.rank
      self.value = value
    }
    public static func < (a: Pair, b: Pair) -> Bool {
      a.rank != b.rank ? a.rank < b.rank : a.value < b.value
    }
  }

  public init(_ pairs: [Pair] = []) { self.pairs = pairs.sorted() }

  /// No label: the sum over everything.
  public static let none = Labels()

  /// The value of `name`, if it is there.
  public subscript(name: LabelName) -> String? { pairs.first { $0.name == name }?.value }

  /// Returns these labels, which must not have a `kind`, with that label added.
  public func with(kind: String) -> Labels { Labels(pairs + [Pair(.kind, kind)]) }

  /// Returns these labels, which must not have one called `name`, with that label added.
  package func adding(_ name: LabelName, _ value: String) -> Labels {
    Labels(pairs + [Pair(name, value)])
  }

  /// Returns these labels with the one by which `Metric.stillBlockedBy` refers to the outage whose
  /// parts the metric `outage` has.
  package func with(outage: Metric) -> Labels { adding(.from, outage.rawValue) }

  /// Whether every pair of `filter` is among these.
  public func matches(_ filter: Labels) -> Bool {
    filter.pairs.isEmpty || filter.pairs.allSatisfy { pairs.contains($0) }
  }

  public static func < (a: Labels, b: Labels) -> Bool {
    a.pairs.lexicographicallyPrecedes(b.pairs)
  }
}

/// A label by which a metric can be split.
public enum LabelName: String, CaseIterable, Sendable, Comparable {
  case cluster, region, load, operation, from, to, kind, service

  fileprivate static let alphabetical: [LabelName] = allCases.sorted()

  /// The position of the name in alphabetical order.
  fileprivate var rank: Int {
    switch self {
    case .cluster: 0
    case .from: 1
    case .kind: 2
    case .load: 3
    case .operation: 4
    case .region: 5
    case .service: 6
    case .to: 7
    }
  }

  public static func < (a: LabelName, b: LabelName) -> Bool { a.rank < b.rank }
}
