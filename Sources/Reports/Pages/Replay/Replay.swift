/// A run over time: a map of its members at a chosen moment, above charts and lanes that share the
/// time axis. All times are shares of `length`.
public struct Replay: Sendable {
  /// A state that lasts until the next moment.
  public struct Moment: Sendable {
    public var place: Double
    /// What has just happened.
    public var news: String
    /// The state in a sentence or two.
    public var words: String
    public var state: MemberMap.State

    public init(place: Double, news: String, words: String, state: MemberMap.State) {
      (self.place, self.news, self.words, self.state) = (place, news, words, state)
    }
  }

  /// A labeled interval.
  public struct Span: Sendable {
    public enum Kind: String, Sendable { case fault, step, reign, gap, warmup }
    public var from: Double
    public var to: Double
    public var label: String
    public var kind: Kind

    public init(from: Double, to: Double, _ label: String, _ kind: Kind) {
      (self.from, self.to, self.label, self.kind) = (from, to, label, kind)
    }
  }

  public struct Lane: Sendable {
    public var title: String
    /// In order, without overlaps.
    public var spans: [Span]

    public init(_ title: String, spans: [Span]) { (self.title, self.spans) = (title, spans) }
  }

  /// A value for each step of the run.
  public struct Reading: Sendable {
    public var name: String
    public var values: [String]

    public init(_ name: String, values: [String]) { (self.name, self.values) = (name, values) }
  }

  public var name: Name
  public var sites: [MemberMap.Site]
  public var links: [MemberMap.Link]
  public var moments: [Moment]
  /// The time that is shown first, and the only one without scripts.
  public var start: Double
  public var lanes: [Lane]
  public var charts: [LineChart]
  public var axis: [Tick]
  public var readings: [Reading]
  /// The time between two values of a reading.
  public var step: Double
  /// The length of the time axis in `unit`. It is the same for all replays of a page.
  public var length: Double
  public var unit: String

  public init(
    name: Name, sites: [MemberMap.Site], links: [MemberMap.Link], moments: [Moment], start: Double,
    lanes: [Lane], charts: [LineChart], axis: [Tick], readings: [Reading], step: Double,
    length: Double, unit: String
  ) {
    (self.name, self.sites, self.links) = (name, sites, links)
    (self.moments, self.start, self.lanes) = (moments, start, lanes)
    (self.charts, self.axis, self.readings) = (charts, axis, readings)
    (self.step, self.length, self.unit) = (step, length, unit)
  }
}
