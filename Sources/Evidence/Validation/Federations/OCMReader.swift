import FedsimResults
import FedsimScenarioFormat

/// Reads the measurements of Open Cluster Management's work agent.
///
/// The file has `trials[]` with a `kind` and `rtt_ms`. These are the fields of each kind:
/// - `single`, `burst`: `objects`; in `summary`, `in_member_ms` of `create` and `update` and
///   `reported_ms` of `delete`, with `p50` for single changes and `max` for bursts; the first and
///   last of `steps.OPERATION.start_s`.
enum OCMReader {
  private struct Setup: Hashable, Sendable {
    var isBurst: Bool
    var roundTrip: Double
    var objects: Int
  }

  private static let start: Double = 5

  static func read(_ root: MeasuredValue) throws(MeasurementProblem) -> TrialList {
    var list = TrialList()
    let trials = try list.select(from: root, ofKinds: ["single", "burst"])
    let groups = try trials.grouped { trial throws(MeasurementProblem) in
      Setup(
        isBurst: try trial.required("kind").text() == "burst",
        roundTrip: try trial.number("rtt_ms", in: 0...2_000),
        objects: try trial.count("objects", in: 1...5_000))
    }
    for (setup, trials) in groups.sorted(by: { $0.setup.roundTrip < $1.setup.roundTrip }) {
      for trial in trials { _ = try trial.required("summary").members() }
      for operation in ["create", "update", "delete"] {
        try add(operation, setup, trials.filter { $0["summary"]?[operation] != nil }, to: &list)
      }
    }
    return list
  }

  private static func add(
    _ operation: String, _ setup: Setup, _ trials: [MeasuredValue], to list: inout TrialList
  ) throws(MeasurementProblem) {
    let (statistic, unit): (Statistic, Double) = setup.isBurst ? (.max, 1e3) : (.p50, 1)
    // A ManifestWork outlives its copy, so the copy's deletion has no replication lag.
    let isDeletion = operation == "delete"
    let measured = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      try trial.required("summary").required(operation)
        .required(isDeletion ? "reported_ms" : "in_member_ms")
        .number(statistic.rawValue, in: 0...3_600_000) / unit
    }
    guard let measured else { return }
    let spacing = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      let starts = try trial["steps"]?[operation]?["start_s"]?.elements() ?? []
      guard starts.count > 1, setup.objects > 1 else { return nil }
      let span =
        try starts[starts.count - 1].number(in: 0...3_600) - starts[0].number(in: 0...3_600)
      return max(0, span) / Double(setup.objects - 1)
    }
    let interval = spacing?.median ?? (setup.isBurst ? 0.005 : 0.9)
    let longest = measured.median * unit / 1e3
    let text = scenario(
      operation, setup, every: interval,
      seconds: start + interval * Double(setup.objects + 1) + 3 * longest + 30)
    let section = setup.isBurst ? "bursts, longest time in s" : "one object, p50 in ms"
    let change = setup.isBurst ? "\(setup.objects) \(operation)s" : operation
    let title = "\(change) at \(setup.roundTrip.plain) ms" + (isDeletion ? ", gone from hub" : "")
    try list.add(text, seeds: 3, for: trials[0]) { outcome in
      let simulated =
        setup.isBurst && !isDeletion
        ? outcome.largestLag
        : outcome.number(isDeletion ? .deletion : .syncLag, statistic, per: 1e6 * unit)
      return [measured.row(section, title, simulated: simulated, within: 0.25)]
    }
  }

  /// The ManifestWorks were written directly, so no rate limit of the hub applies.
  private static func scenario(
    _ operation: String, _ setup: Setup, every interval: Double, seconds: Double
  ) -> String {
    """
    { "duration": "\(seconds.plain)s", "warmup": "5s",
      \(twoClusters("hub", "member", members: 1, roundTrip: setup.roundTrip)),
      "federation": { "preset": "ocm", "hub": "hub", "controllers": {
        "writes": "unlimited", "agentWrites": "50/s", "reportEvery": "10s" } },
      "load": [{ "from": "hub", "operation": "\(operation == "delete" ? "delete" : "put")",
        \(evenArrivals(setup.objects, every: interval, from: start)),
        "keys": { "count": \(setup.objects), "choice": "sequential",
          "exist": \(operation != "create") } }] }
    """
  }
}
