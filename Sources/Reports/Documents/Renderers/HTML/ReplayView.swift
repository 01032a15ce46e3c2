/// An interactive view of a run: a map of its members at a chosen time, above charts and lanes that
/// share the time axis. All times are fractions of `length`.
package struct ReplayView {
  /// The state of the run from a group of events until the next one.
  package struct Snapshot {
    package var time: Double
    /// A description of the events that led to this state.
    package var events: String
    /// A description of the state in a sentence or two.
    package var status: String
    package var state: MemberMap.State

    package init(time: Double, events: String, status: String, state: MemberMap.State) {
      self.time = time
      self.events = events
      self.status = status
      self.state = state
    }
  }

  /// A labeled period of the run.
  package struct Interval {
    /// The meaning of an interval. The raw value is its CSS class.
    package enum Kind: String {
      case fault, step, warmup
      case leader = "reign"
      case noLeader = "gap"
      /// What a place holds of a named object.
      case value = "holds"
      case stale, unavailable
    }

    package var from: Double
    package var to: Double
    package var label: String
    package var kind: Kind

    package init(from: Double, to: Double, label: String, kind: Kind) {
      self.from = from
      self.to = to
      self.label = label
      self.kind = kind
    }
  }

  /// A row of intervals below the charts, such as the faults or the leaders.
  package struct Lane {
    package var title: String
    /// The intervals in order of time, without overlaps.
    var intervals: [Interval]

    package init(title: String, intervals: [Interval]) {
      self.title = title
      self.intervals = intervals
    }
  }

  package var name: BadgedName
  package var sites: [MemberMap.Site]
  package var links: [MemberMap.Link]
  var snapshots: [Snapshot]
  /// The time that is shown first. Without JavaScript it is the only one.
  package var start: Double
  package var lanes: [Lane]
  package var charts: [LineChart]
  var timeTicks: [AxisTick]
  /// The numbers that are shown for the chosen time, each with a value for every step of the run.
  var readouts: [(name: String, values: [String])]
  /// The time between two values of a readout.
  package var step: Double
  /// The length of the time axis in `unit`. It is the same for all replays of a page.
  package var length: Double
  package var unit: String

  package init(
    name: BadgedName, sites: [MemberMap.Site], links: [MemberMap.Link], snapshots: [Snapshot],
    start: Double, lanes: [Lane], charts: [LineChart], timeTicks: [AxisTick],
    readouts: [(name: String, values: [String])], step: Double, length: Double, unit: String
  ) {
    self.name = name
    self.sites = sites
    self.links = links
    self.snapshots = snapshots
    self.start = start
    self.lanes = lanes
    self.charts = charts
    self.timeTicks = timeTicks
    self.readouts = readouts
    self.step = step
    self.length = length
    self.unit = unit
  }
}
