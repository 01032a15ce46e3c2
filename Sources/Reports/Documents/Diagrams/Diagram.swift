import FedsimText

/// A space-time diagram: a lane for each participant, and the steps that pass between them. All
/// times are nanoseconds since the start of the run.
package struct Diagram: Sendable {
  package struct Lane: Sendable {
    /// The number by which steps refer to the lane.
    package var id: Int
    package var name: String
    /// The name in scenarios and in JSON, if it is another than the one that is shown.
    package var key: String?
    /// A second line under the name, such as "leader"; empty for none.
    package var role: String
    /// The order in which lanes get room if not all fit, lowest first.
    package var rank: Int
    /// The periods in which the participant is down or paused.
    package var outages: [Range<Int64>]

    package init(id: Int, name: String, role: String, rank: Int, outages: [Range<Int64>] = []) {
      (self.id, self.name, self.role, self.rank, self.outages) = (id, name, role, rank, outages)
    }
  }

  package enum Shape: Equatable, Sendable {
    /// Something that belongs to no lane, such as the start of a fault.
    case banner
    case event(Int)
    case message(from: Int, to: Int)
    /// A message that never reaches its receiver.
    case lost(from: Int, to: Int)

    /// The IDs of the lanes that take part, beginning with the sender.
    package var lanes: [Int] {
      switch self {
      case .banner: []
      case .event(let lane): [lane]
      case .message(let from, let to), .lost(let from, let to): [from, to]
      }
    }
  }

  /// A minor step is listed only in JSON, and a supporting one is drawn if there is room. A key
  /// step is always drawn, except in a repetition, of which only the last landmarks remain.
  package enum Importance: Comparable, Sendable { case minor, supporting, key, landmark }

  package struct Step: Sendable {
    package var kind: StepKind
    package var label: String
    package var shape: Shape
    /// When the message left or the wait began, and when it arrived or ended.
    package var start: Int64
    package var end: Int64
    package var importance: Importance = .supporting
    /// Whether the result waited for this step. Such steps follow each other without a gap.
    package var isAwaited: Bool = false
    /// Whether the step is a failure, such as a crash or an error.
    package var isHarm: Bool = false

    package init(_ kind: StepKind, _ label: String, _ shape: Shape, start: Int64, end: Int64) {
      (self.kind, self.label, self.shape, self.start, self.end) = (kind, label, shape, start, end)
    }

    package var isLost: Bool { if case .lost = shape { true } else { false } }
  }

  /// The lanes from left to right.
  package var lanes: [Lane]
  /// The steps in the order of their ends.
  package var steps: [Step]
  /// The time from which the diagram counts, such as the start of a request; nil if it shows the
  /// run's own times.
  package var origin: Int64?
  /// The period whose steps repeat earlier ones and are left out, with the words that stand for
  /// them. A diagram that is still too long leaves out the steps just before that period too.
  package var repetition: (period: Range<Int64>, label: String)?

  /// Whether the steps are sentences, which a terminal lists without their lanes.
  package var isStory: Bool = false

  package init(lanes: [Lane], steps: [Step], origin: Int64? = nil) {
    (self.lanes, self.steps, self.origin) = (lanes, steps, origin)
  }

  /// The time from the start of the first step to the end of the last.
  package var span: Int64 { (steps.last?.end ?? 0) - (steps.map(\.start).min() ?? 0) }

  package func name(ofLane id: Int) -> String { lanes.first { $0.id == id }?.name ?? "" }

  /// Returns the lanes of `step` in words, such as "us-east-1a to eu-west-1a".
  func participants(of step: Step) -> String {
    step.shape.lanes.map(name).joined(separator: " to ")
  }

  /// Returns the label of `step` with its fate: that it is lost, or how long it takes.
  package func text(of step: Step) -> String {
    step.label + ((step.isLost ? "lost" : flightTime(of: step)).map { ", " + $0 } ?? "")
  }

  /// Returns the time in flight of an awaited message that takes a notable share; otherwise nil.
  func flightTime(of step: Step) -> String? {
    guard case .message = step.shape, step.isAwaited, (step.end - step.start) * 50 >= awaitedTime
    else { return nil }
    return PlainNumber.duration(step.end - step.start)
  }

  private var awaitedTime: Int64 {
    steps.reduce(0) { $0 + ($1.isAwaited ? $1.end - $1.start : 0) }
  }
}

/// How a diagram writes its times: in one unit, with enough decimals to tell the steps apart.
struct DiagramClock {
  let unit: Quantity.Scale
  let origin: Int64
  private let decimals: Int

  init(_ diagram: Diagram, unit chosen: DisplayOptions.TimeUnit) {
    let scales = Quantity.duration.scales
    let isShort = !diagram.isStory && diagram.origin != nil && diagram.span < 10_000_000_000
    unit = scales.first { $0.name == chosen.rawValue } ?? scales[isShort ? 2 : 3]
    origin = diagram.origin ?? 0
    var (step, decimals) = (unit.size, 0)
    let finest: Int64 = diagram.isStory ? 100_000_000 : min(diagram.span / 500, 1_000_000)
    while step > max(10_000, finest) {
      (step, decimals) = (step / 10, decimals + 1)
    }
    self.decimals = decimals
  }

  func text(_ time: Int64) -> String {
    NumberText.fixed(time - origin, per: unit.size, decimals: decimals)
  }
}
