import FedsimResults
import FedsimScenarioFormat

extension KarmadaReader {
  /// The set-up of a trial in which members or the hub are cut off.
  fileprivate struct Cut: Hashable, Sendable {
    /// The names of the members that cannot reach the hub.
    var members: [String]
    var isOfHub: Bool
    var seconds: Double
    /// The toleration in seconds; nil without failover.
    var evictAfter: Double?
    /// The number of Deployments that can fail over.
    var deployments: Int
    /// The seconds between updates of ConfigMaps; nil without updates.
    var updateInterval: Double?
    var controllers: [String]

    var title: String {
      let failover = evictAfter.map { $0 == 0 ? ", failover" : ", failover at \($0.plain) s" }
      let isElecting = !controllers.contains { $0.contains("electAtHub") }
      return "\(isOfHub ? "hub" : members.joined(separator: "+")) cut \(seconds.plain) s"
        + (failover ?? "") + (isElecting ? "" : ", no election")
    }
  }

  private static let cutStart: Double = 60

  /// Reads a list of trials in which members or the hub are cut off.
  mutating func readCuts(_ section: MeasuredValue) throws(MeasurementProblem) {
    let groups = try section.elements().grouped { trial throws(MeasurementProblem) in
      try cut(of: trial, in: section)
    }
    for (cut, trials) in groups {
      let measured = try CutResults(of: trials, cut, members: members)
      let (heading, hasAgents) = ("\(mode), \(cut.title)", mode == "pull")
      try list.add(scenario(of: cut), seeds: TrialList.faultSeeds, for: trials[0]) {
        measured.rows(heading, hasAgents: hasAgents, $0)
      }
    }
  }

  private mutating func cut(of trial: MeasuredValue, in section: MeasuredValue)
    throws(MeasurementProblem) -> Cut
  {
    let names = try trial.required("cut_members")
    var isolated: [String] = []
    for name in try names.elements() { isolated.append(try member(name.text(), at: name).name) }
    guard !isolated.isEmpty else { throw names.problem("at least one member must be cut off") }
    let hasFailover = try trial["failover_enabled"]?.isTrue() ?? false
    let toleration = try trial["toleration_seconds"]?.number(in: Self.seconds) ?? 0
    var interval: Double?
    if let stream = trial["update_stream"] {
      let times = try stream["sent_after_cut_s"]?.elements() ?? []
      interval = 2
      if times.count > 1 {
        let range = -Self.seconds.upperBound...Self.seconds.upperBound
        let span = try times[times.count - 1].number(in: range) - times[0].number(in: range)
        interval = max(0.1, (span / Double(times.count - 1) * 10).rounded() / 10)
      }
    }
    let sorted = members.map(\.name).filter(isolated.contains)
    return Cut(
      members: sorted, isOfHub: section.key.hasPrefix("hub") && sorted.count == members.count,
      seconds: try trial.number("cut_seconds", in: 1...1_800).rounded(),
      evictAfter: hasFailover ? toleration : nil,
      deployments: hasFailover ? try trial.count("deployments", in: 1...100) : 0,
      updateInterval: interval, controllers: try controllers(of: trial, in: section))
  }

  private func scenario(of cut: Cut) -> String {
    var (federation, loads): ([String], [String]) = ([], [])
    if let evictAfter = cut.evictAfter {
      let services = (0..<cut.deployments).map {
        #"{ "name": "app\#($0)", "replicas": \#(2 * members.count), "startTime": "100ms" }"#
      }
      federation = [
        #""evictAfter": "\#(evictAfter.plain)s", "staleEndpoints": "keep""#,
        #""placement": { "division": "divided" }, "services": [\#(services.commaSeparated)]"#,
      ]
      loads.append(#""from": "m01", "arrivals": { "every": "10s" }, "operation": "resolve""#)
    }
    if let interval = cut.updateInterval {
      // The updates begin 5 s before the cut and end with it.
      let count = max(1, Int(((cut.seconds + 5) / interval).rounded(.up)))
      let arrivals = evenArrivals(
        count, every: interval, from: max(5, Self.cutStart - 5 - interval))
      loads.append(Self.load("update", 20, of: "ConfigMap", arrivals: arrivals))
    }
    let isolated = members.filter { cut.members.contains($0.name) }.map { #""\#($0.region)""# }
    return scenario(
      seconds: Self.cutStart + cut.seconds + max(390, 2 * cut.seconds + 90),
      controllers: cut.controllers, federation: federation, loads: loads,
      fault: """
        "at": "\(Self.cutStart.plain)s", "for": "\(cut.seconds.plain)s", "kind": "partition",
        "isolate": [\(cut.isOfHub ? #""hub""# : isolated.commaSeparated)]
        """)
  }
}

/// What the trials of one cut measured. A quantity that no trial has is nil.
private struct CutResults: Sendable {
  private let healthyRegions: [String]
  private let marks: MeasuredSample?
  private let exits: MeasuredSample?
  private let detection: MeasuredSample?
  private let healthyLag: MeasuredSample?
  private let catchingUp: MeasuredSample?
  private let replacement: MeasuredSample?
  private let doubleRun: MeasuredSample?

  init(of trials: [MeasuredValue], _ cut: KarmadaReader.Cut, members: [KarmadaReader.Member])
    throws(MeasurementProblem)
  {
    let healthy = members.filter { !cut.members.contains($0.name) }
    healthyRegions = healthy.map(\.region)
    /// Returns the times that a trial has at `path` for each of `names`, in ascending order.
    func times(_ parent: MeasuredValue?, _ names: [String], _ path: String...)
      throws(MeasurementProblem) -> [Double]
    {
      try names.compactMap { path.reduce(parent?[$0]) { $0?[$1] } }
        .map { value throws(MeasurementProblem) in max(0, try value.number(in: -3_600...36_000)) }
        .sorted()
    }
    func detections(_ trial: MeasuredValue) throws(MeasurementProblem) -> [Double] {
      try times(trial.required("clusters"), cut.members, "not_ready_after_cut_s")
    }
    marks = try MeasuredSample(outcomesOf: trials) { trial throws(MeasurementProblem) in
      try !detections(trial).isEmpty
    }
    let observed = trials.filter { $0["process_events"] != nil }
    exits = try MeasuredSample(outcomesOf: observed, Self.hasAgentExit)
    detection = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      let all = try detections(trial)
      return all.isEmpty ? nil : all[(all.count - 1) / 2]
    }
    healthyLag = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      try times(trial["update_stream"], healthy.map(\.name), "lag_s", "max").last
    }
    catchingUp = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      try times(trial["update_stream"], cut.members, "caught_up_after_heal_s").last
    }
    replacement = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      try times(trial["failover"], ["ready_elsewhere_after_cut_s"], "max").last
    }
    doubleRun = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      try times(trial["failover"], ["ran_twice_s"], "p50").last
    }
  }

  private static func hasAgentExit(_ trial: MeasuredValue) throws(MeasurementProblem) -> Bool {
    for event in try trial.required("process_events").elements() {
      let isAgent = try event.required("process").text().hasPrefix("karmada-agent")
      if try event.required("event").text().hasPrefix("exit"), isAgent { return true }
    }
    return false
  }

  func rows(_ section: String, hasAgents: Bool, _ outcome: Outcome) -> [ComparisonRow] {
    func time(_ title: String, _ measured: MeasuredSample?, _ simulated: Double?) -> ComparisonRow?
    {
      guard var measured else { return nil }
      // Timers set these times, so they are judged even if all trials were limited by CPU.
      measured.exemption = measured.exemption?.forCounts
      return measured.row(section, title + ", in s", simulated: simulated, within: 0.15, or: 10)
    }
    func timeToMark(_ run: Outcome) -> Double? {
      run.number(.failover, .p50, [.kind: "detected"], per: 1e9)
        ?? run.number(.failover, .p50, [.kind: "mistaken"], per: 1e9)
    }
    let lag = outcome.median { run in
      healthyRegions.compactMap { run.number(.syncLag, .max, [.from: "hub", .to: $0], per: 1e9) }
        .max()
    }
    let rows: [ComparisonRow?] = [
      marks?.outcomeRow(
        section, "a member is marked not ready",
        simulated: outcome.mostly { timeToMark($0) != nil }),
      (hasAgents ? exits : nil)?.outcomeRow(
        section, "an agent exits",
        simulated: outcome.mostly { $0.number(.agentExits, .value) ?? 0 > 0 }),
      time("until it is marked", detection, outcome.median(of: timeToMark)),
      time("largest lag of healthy members", healthyLag, lag),
      time("catching up after the heal", catchingUp, outcome.catchingUp),
      time(
        "last replacement ready", replacement,
        outcome.number(.failover, .max, [.kind: "started"], per: 1e9)),
      time("median time run twice", doubleRun, outcome.number(.doubleRun, .p50, per: 1e9)),
    ]
    return rows.compactMap(\.self)
  }
}
