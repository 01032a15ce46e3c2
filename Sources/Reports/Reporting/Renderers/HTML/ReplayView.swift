/// An interactive view of a run: a map of its members at a chosen time, above charts and lanes that
/// share the time axis. All times are fractions of `length`.
package struct ReplayView {
  /// The state of the run from a group of events until the next one.
  struct Snapshot {
    var time: Double
    /// A description of the events that led to this state.
    var events: String
    /// A description of the state in a sentence or two.
    var status: String
    var state: MemberMap.State
  }

  /// A labeled period of the run.
  package struct Interval {
    /// The meaning of an interval. The raw value is its CSS class.
    enum Kind: String {
      case fault, step, warmup
      case leader = "reign"
      case noLeader = "gap"
      /// What a place holds of a named object.
      case value = "holds"
      case stale, unavailable
    }

    var from: Double
    var to: Double
    var label: String
    var kind: Kind
  }

  /// A row of intervals below the charts, such as the faults or the leaders.
  package struct Lane {
    var title: String
    /// The intervals in order of time, without overlaps.
    var intervals: [Interval]
  }

  var name: BadgedName
  var sites: [MemberMap.Site]
  var links: [MemberMap.Link]
  var snapshots: [Snapshot]
  /// The time that is shown first. Without JavaScript it is the only one.
  var start: Double
  var lanes: [Lane]
  var charts: [LineChart]
  var timeTicks: [AxisTick]
  /// The numbers that are shown for the chosen time, each with a value for every step of the run.
  var readouts: [(name: String, values: [String])]
  /// The time between two values of a readout.
  var step: Double
  /// The length of the time axis in `unit`. It is the same for all replays of a page.
  var length: Double
  var unit: String
}
