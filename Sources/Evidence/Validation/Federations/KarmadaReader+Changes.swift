import FedsimResults
import FedsimScenarioFormat

extension KarmadaReader {
  private static let operations: [String] = ["create", "update", "delete"]

  /// The time between single changes, in seconds. It lets one change finish before the next.
  private var pause: Double {
    max(3, Double(members.count), (members.map(\.roundTrip).max() ?? 0) / 100).rounded(.up)
  }

  /// Returns the median of a stage of single changes. Whether it is judged depends on the machine,
  /// and not on `cpu_limited`, which is set for most changes even on an idle machine.
  private func median(of stage: MeasuredValue) throws(MeasurementProblem) -> MeasuredSample {
    MeasuredSample(
      try stage.number("p50", in: Self.milliseconds),
      exemption: try stage.exemption()?.forCounts ?? busyMachine)
  }

  /// Returns the median for each member that has a stage named `prefix` and the member's name.
  private func medians(in stages: MeasuredValue, prefix: String) throws(MeasurementProblem)
    -> [(member: Member, time: MeasuredSample)]
  {
    let found = try stages.members().filter { $0.key.hasPrefix(prefix) && $0.key != "not_judged" }
    guard !found.isEmpty else { throw stages.problem("there is no \"\(prefix)<member>\" here") }
    return try found.map { stage throws(MeasurementProblem) in
      (try member(String(stage.key.dropFirst(prefix.count)), at: stage), try median(of: stage))
    }
  }

  /// Reads a series in which objects are created, updated or deleted one at a time.
  mutating func readSeries(_ series: MeasuredValue, of kind: String, in section: MeasuredValue)
    throws(MeasurementProblem)
  {
    guard Self.operations.contains(series.key) else {
      return list.omit("\(mode).\(section.key).\(series.key)")
    }
    let objects = min(50, try series.count("objects", in: 1...100_000))
    let stages = try series.required("stages_ms")
    let arrivals = try medians(in: stages, prefix: "applied.")
    // The measured times start with the request, and the simulated ones with its commit.
    let request = try stages.required("acknowledged").number("p50", in: Self.milliseconds)
    let isPlaced = section.key.hasSuffix("_to_one_member")
    let targets = arrivals.map { #""\#($0.member.region)""# }.commaSeparated
    let text = scenario(
      seconds: Self.start + pause * Double(objects + 1) + 10,
      controllers: try controllers(of: series, in: section),
      federation: isPlaced ? [#""placement": { "only": [\#(targets)] }"#] : [],
      loads: [
        Self.load(
          series.key, objects, of: kind,
          arrivals: evenArrivals(objects, every: pause, from: Self.start))
      ])
    let ready = try stages["template_status_complete"].map(median)
    let calls = kind == "ConfigMap" ? try hubCalls(in: series) : nil
    let (mode, change, suffix) = (mode, "\(kind) \(series.key)", isPlaced ? " alone" : "")
    let title = change + (isPlaced ? " in \(arrivals.map(\.member.name).commaSeparated) alone" : "")
    try list.add(text, for: series) { outcome in
      let lags = arrivals.map { member, time in
        let lag = outcome.number(.syncLag, .p50, [.from: "hub", .to: member.region], per: 1e6)
        return time.row(
          "\(mode), one object, p50 in ms", "\(change) in \(member.name)\(suffix)",
          simulated: lag.map { $0 + request }, within: 0.15, or: 20)
      }
      let status = ready?.row(
        "\(mode), ready on the hub, p50 in ms", title,
        simulated: outcome.number(.statusLag, .p50, per: 1e6).map { $0 + request }, within: 0.3)
      let total = outcome.number(.apiCalls, .value, [.region: "hub", .kind: "local"]).map {
        $0 + (outcome.number(.apiCalls, .value, [.region: "hub", .kind: "event"]) ?? 0)
      }
      let count = calls?.row(
        "\(mode), calls to the hub per object", title,
        simulated: total.map { $0 / Double(objects) }, within: 0.2)
      return lags + [status, count].compactMap(\.self)
    }
  }

  /// Returns the controller manager's calls to the hub for each object, including Events.
  private func hubCalls(in series: MeasuredValue) throws(MeasurementProblem) -> MeasuredSample? {
    guard let entries = try series["calls_per_object"]?.elements() else { return nil }
    var total = 0.0
    for entry in entries {
      let server = try entry.required("server").text()
      if try entry.required("component").text() == Self.manager, server == "hub" {
        total += try entry.number("calls", in: 0...1e6)
      }
    }
    return MeasuredSample(total, exemption: try series.exemption()?.forCounts)
  }

  /// Reads a burst of changes.
  mutating func readBurst(_ burst: MeasuredValue, of kind: String, in section: MeasuredValue)
    throws(MeasurementProblem)
  {
    let operation = try burst.required("operation").text(among: Self.operations)
    let objects = try burst.count("objects", in: 1...5_000)
    let last = MeasuredSample(
      try burst.number("last_arrival_s", in: Self.seconds), exemption: try burst.exemption())
    let sending = try burst["submitted_in_s"]?.number(in: Self.seconds) ?? 0.005 * Double(objects)
    let arrivals = evenArrivals(objects, every: sending / Double(objects), from: Self.start)
    let text = scenario(
      seconds: Self.start + sending + 3 * last.median + 30,
      controllers: try controllers(of: burst, in: section),
      loads: [Self.load(operation, objects, of: kind, arrivals: arrivals)])
    let (heading, title) = ("\(mode), last arrival of a burst, in s", "\(kind) \(burst.key)")
    try list.add(text, seeds: 3, for: burst) { outcome in
      // The object that is sent last waits longest.
      [last.row(heading, title, simulated: outcome.largestLag.map { $0 + sending }, within: 0.2)]
    }
  }

  /// Reads a series of changes to the endpoints that one member exports.
  mutating func readEndpoints(_ series: MeasuredValue, in section: MeasuredValue)
    throws(MeasurementProblem)
  {
    guard series.key.hasPrefix("from ") else {
      return list.omit("\(mode).\(section.key).\(series.key)")
    }
    let source = try member(String(series.key.dropFirst(5)), at: series)
    let arrivals = try medians(in: series.required("stages_ms"), prefix: "slice_in.")
    let text = scenario(
      seconds: Self.start + 21 * pause, controllers: try controllers(of: series, in: section),
      federation: [#""services": [{ "name": "web", "endpoints": { "\#(source.region)": 1 } }]"#],
      loads: [
        #""from": "\#(source.region)", "arrivals": { "every": "5s" }, "operation": "resolve""#
      ],
      fault: """
        "at": "\(Self.start.plain)s", "for": "\(pause.plain)s", "every": "\((2 * pause).plain)s",
        "times": 10, "kind": "endpoints", "service": "web", "group": "\(source.region)", "ready": 2
        """)
    let heading = "\(mode), exported endpoints, p50 in ms"
    try list.add(text, for: series) { outcome in
      arrivals.map { member, time in
        time.row(
          heading, "from \(source.name) to \(member.name)",
          simulated: outcome.number(
            .syncLag, .p50, [.from: source.region, .to: member.region], per: 1e6),
          within: 0.15, or: 20)
      }
    }
  }

  /// Reads a series in which the copies in the members are edited or deleted by hand.
  mutating func readManualEdits(_ series: MeasuredValue, in section: MeasuredValue)
    throws(MeasurementProblem)
  {
    let words = series.key.split(separator: " ").map(String.init)
    guard words.count == 2, ["ConfigMap", "Deployment"].contains(words[0]),
      ["edit", "delete"].contains(words[1])
    else { return list.omit("\(mode).\(section.key).\(series.key)") }
    let repairs = try medians(in: series.required("restored_ms"), prefix: "")
    let edits = """
      "name": "by-hand", "from": [\(repairs.map { #""\#($0.member.region)""# }.commaSeparated)],
      \(evenArrivals(10, every: pause, from: Self.start)), "manualEdit": true, "valueSize": 1000,
      "operation": "\(words[1] == "edit" ? "put" : "delete")", "resource": "\(words[0])",
      "keys": { "count": 1, "exist": true }
      """
    let original = Self.load(
      "update", 1, of: words[0], arrivals: evenArrivals(1, every: 1, from: 5))
    let text = scenario(
      seconds: Self.start + 12 * pause, controllers: try controllers(of: series, in: section),
      loads: [original, edits])
    let (heading, change) = ("\(mode), repair of a copy, p50 in ms", series.key)
    try list.add(text, for: series) { outcome in
      repairs.map { member, time in
        time.row(
          heading, "\(change) in \(member.name)",
          simulated: outcome.number(.drift, .p50, [.region: member.region], per: 1e6),
          within: 0.15, or: 20)
      }
    }
  }
}
