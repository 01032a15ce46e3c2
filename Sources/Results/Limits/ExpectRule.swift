/// An expectation of a scenario's author about its result, or about its result against another's.
public struct ExpectRule: Equatable, Sendable {
  public enum Subject: Hashable, Sendable {
    case metric(Metric, Statistic)
    /// A safety property by name; it must not be violated.
    case invariant(String)
    /// What a step's `get` returns. The rule's value is the number of seeds with another result.
    case answer(Answer)
  }
  public struct Answer: Hashable, Sendable {
    /// The index of the step, and its request in words.
    public var step: Int
    public var request: String
    /// The expected value, or `ObjectHistory.absent`.
    public var value: String

    public init(step: Int, request: String, value: String) {
      (self.step, self.request, self.value) = (step, request, value)
    }
  }
  public enum Comparison: String, CaseIterable, Sendable { case below, above, atMost, atLeast }
  public enum Level: String, CaseIterable, Sendable { case error, warn }
  public enum Hold: Hashable, Sendable {
    case everySeed
    /// The median over the seeds.
    case median
    /// At least so many per cent of the seeds.
    case percent(Int)
  }

  public var subject: Subject
  /// Only samples that carry all of these labels; merged where several do.
  public var filter: Labels
  public var comparison: Comparison
  /// In the metric's unit; for a rule against another scenario, a ratio in parts per million.
  public var limit: Int64
  /// Nanoseconds of simulated time; only operations intended to start inside count.
  public var window: Window?
  /// Fewer samples leave the rule undecided.
  public var minSamples: Int64
  public var level: Level
  public var hold: Hold
  /// Name of the scenario to divide by; judged by `compare` only.
  public var versus: String?
  /// Another number of the same run to set this one against.
  public var against: Operand?
  /// The position of the rule in its file, counted from 1; 0 for a rule of the command line.
  public var line: Int
  public var column: Int

  /// A number of a run that another is divided by, or less.
  public struct Operand: Equatable, Sendable {
    public enum Relation: String, CaseIterable, Sendable { case ratio, difference }
    public var metric: Metric
    public var statistic: Statistic
    public var filter: Labels
    public var window: Window?
    public var relation: Relation

    public init(
      metric: Metric, statistic: Statistic, filter: Labels = .none, window: Window? = nil,
      relation: Relation
    ) {
      self.metric = metric
      self.statistic = statistic
      self.filter = filter
      self.window = window
      self.relation = relation
    }

    /// Creates a number that is set against a limit, and not against another number.
    package init(
      _ metric: Metric, _ statistic: Statistic, filter: Labels = .none, window: Window? = nil
    ) {
      self.init(
        metric: metric, statistic: statistic, filter: filter, window: window, relation: .ratio)
    }
  }

  /// Whether the limit is a ratio, in parts per million.
  public var isRatio: Bool { versus != nil || against?.relation == .ratio }

  /// The unit of the limit and of the actual value.
  package var unit: Metric.Unit {
    guard case .metric(let metric, let statistic) = subject else { return .count }
    return isRatio ? .ratio : statistic == .count ? .count : metric.entry.unit
  }

  /// A half-open stretch of simulated time in nanoseconds.
  public struct Window: Hashable, Sendable, Comparable {
    public var from: Int64
    public var to: Int64
    public init(from: Int64, to: Int64) {
      self.from = from
      self.to = to
    }
    public func contains(_ time: Int64) -> Bool { from <= time && time < to }
    public static func < (a: Window, b: Window) -> Bool {
      a.from != b.from ? a.from < b.from : a.to < b.to
    }
  }

  public init(
    subject: Subject, filter: Labels = .none, comparison: Comparison = .atMost, limit: Int64 = 0,
    window: Window? = nil, minSamples: Int64 = 1, level: Level = .error, hold: Hold = .everySeed,
    versus: String? = nil, line: Int = 0, column: Int = 0
  ) {
    self.subject = subject
    self.filter = filter
    self.comparison = comparison
    self.limit = limit
    self.window = window
    self.minSamples = minSamples
    self.level = level
    self.hold = hold
    self.versus = versus
    self.line = line
    self.column = column
  }
}

extension ExpectRule.Comparison {
  /// Whether `actual` meets `limit`; `below` and `above` are strict.
  public func holds(_ actual: Int64, _ limit: Int64) -> Bool {
    switch self {
    case .below: actual < limit
    case .above: actual > limit
    case .atMost: actual <= limit
    case .atLeast: actual >= limit
    }
  }
}

extension ExpectRule.Hold {
  /// The spelling in `expect`: "every seed", "median" or "90% of seeds".
  public var text: String {
    switch self {
    case .everySeed: "every seed"
    case .median: "median"
    case .percent(let share): "\(share)% of seeds"
    }
  }

  /// Creates the value that `text` spells, or returns nil.
  init?(text: String) {
    let suffix = "% of seeds"
    let share = text.hasSuffix(suffix) ? Int(text.dropLast(suffix.count)) : nil
    guard
      let hold = share.map(Self.percent) ?? [.everySeed, .median].first(where: { $0.text == text })
    else { return nil }
    self = hold
  }
}
