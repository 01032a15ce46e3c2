import FedsimResults
import FedsimScenarioFormat

/// Reads the measurements of one mode of Karmada, push or pull.
///
/// A file has `round_trip_to_hub_ms.MEMBER`, and these sections under `push` and `pull`:
/// - `configmap`, `deployment`, and both with `_to_one_member`: Under `create`, `update` and
///   `delete`: the number of `objects`, and in `stages_ms` the `p50` of `acknowledged`,
///   `applied.MEMBER` and `template_status_complete`. The time of `acknowledged` is added to the
///   simulated times, which start at the commit. For ConfigMaps, `calls_per_object[]` has `server`,
///   `component` and `calls`.
/// - `bursts.NAME`, `deployment_bursts.NAME`: `operation`, `objects`, `submitted_in_s` and
///   `last_arrival_s`. The simulated value is the largest lag plus the time of submission.
/// - `endpoint_slice."from MEMBER"`: The `p50` of `slice_in.MEMBER` in `stages_ms`.
/// - `changed_by_hand."KIND edit"`, or `delete`: `restored_ms.MEMBER.p50`.
/// - Lists whose names begin with `member_cut` or `hub_cut`: The set-up is `cut_members`,
///   `cut_seconds`, `failover_enabled`, `toleration_seconds`, `deployments` and
///   `update_stream.sent_after_cut_s`. The results are `clusters.MEMBER.not_ready_after_cut_s`, the
///   exits in `process_events[]`, `lag_s.max` and `caught_up_after_heal_s` in
///   `update_stream.MEMBER`, and `ready_elsewhere_after_cut_s.max` and `ran_twice_s.p50` in
///   `failover`.
///
/// Changed flags are listed by process, in a trial's `flags`, in `setup.flags_changed` or in
/// `setup.flags_changed.SECTION`. The controller manager's `--kube-api-qps` and `--cluster-api-qps`
/// and the agent's `--leader-elect` have an effect.
struct KarmadaReader {
  /// A member cluster.
  struct Member: Sendable {
    /// The name in the file.
    let name: String
    /// The name in scenarios, which sorts as the names in the file do.
    let region: String
    /// The round trip to the hub, in milliseconds.
    let roundTrip: Double
  }

  /// The time at which loads start, in seconds.
  static let start: Double = 10
  static let manager: String = "karmada-controller-manager"
  /// The accepted range of a measured time, in seconds and in milliseconds.
  static let seconds: ClosedRange<Double> = 0...3_600
  static let milliseconds: ClosedRange<Double> = 0...3_600_000

  let members: [Member]
  let setup: MeasuredValue?
  /// The exemption of the times of single changes if the machine also ran other work.
  let busyMachine: Exemption?
  var mode: String = ""
  var list: TrialList = TrialList()

  static func read(_ root: MeasuredValue) throws(MeasurementProblem) -> TrialList {
    var reader = try KarmadaReader(root)
    let descriptive = ["topology", "round_trip_to_hub_ms", "setup", "known_misses", "not_judged"]
    for mode in try root.members() where !descriptive.contains(mode.key) {
      guard ["push", "pull"].contains(mode.key) else {
        reader.list.omit(mode.key)
        continue
      }
      reader.mode = mode.key
      for section in try mode.members() { try reader.read(section: section) }
    }
    return reader.list
  }

  private init(_ root: MeasuredValue) throws(MeasurementProblem) {
    let trips = try root.required("round_trip_to_hub_ms")
    let sorted = try trips.members().sorted { $0.key < $1.key }
    guard (1...30).contains(sorted.count) else {
      throw trips.problem("there must be 1 to 30 member clusters")
    }
    members = try sorted.indices.map { index throws(MeasurementProblem) in
      Member(
        name: sorted[index].key, region: (index < 9 ? "m0" : "m") + "\(index + 1)",
        roundTrip: max(0.01, try sorted[index].number(in: 0...2_000)))
    }
    setup = root["setup"]
    let machine = try setup?["machine"]?.text() ?? ""
    let isBusy = machine.contains("other work") && !machine.contains("no other work")
    busyMachine = isBusy ? .notJudged(reason: "busy machine") : nil
  }

  private mutating func read(section: MeasuredValue) throws(MeasurementProblem) {
    let kind = section.key.hasPrefix("deployment") ? "Deployment" : "ConfigMap"
    switch section.key {
    case "configmap", "deployment", "configmap_to_one_member", "deployment_to_one_member":
      for series in try entries(of: section) { try readSeries(series, of: kind, in: section) }
    case "bursts", "deployment_bursts":
      for burst in try entries(of: section) { try readBurst(burst, of: kind, in: section) }
    case "endpoint_slice":
      for series in try entries(of: section) { try readEndpoints(series, in: section) }
    case "changed_by_hand":
      for series in try entries(of: section) { try readManualEdits(series, in: section) }
    case let key where key.hasPrefix("member_cut") || key.hasPrefix("hub_cut"):
      try readCuts(section)
    case let key where key == "measured_tcp_connect_ms" || key.hasPrefix("fedsim_"): break
    case "not_judged": break
    default: list.omit("\(mode).\(section.key)")
    }
  }

  private func entries(of section: MeasuredValue) throws(MeasurementProblem) -> [MeasuredValue] {
    try section.members().filter { $0.key != "not_judged" }
  }

  /// Returns the member called `name`, which `value` refers to.
  func member(_ name: String, at value: MeasuredValue) throws(MeasurementProblem) -> Member {
    guard let member = members.first(where: { $0.name == name }) else {
      throw value.problem("this refers to a member that is not in \"round_trip_to_hub_ms\"")
    }
    return member
  }

  /// Returns the keys of `federation.controllers` that stand for the changed flags of a trial.
  mutating func controllers(of trial: MeasuredValue, in section: MeasuredValue)
    throws(MeasurementProblem) -> [String]
  {
    let changed = setup?["flags_changed"]
    var settings: [String: String] = [:]
    for place in [changed, changed?[section.key], trial["flags"]] {
      for process in [Self.manager, "karmada-agent", "karmada-scheduler"] {
        for flag in try place?[process]?.elements() ?? [] {
          let parts = try flag.text().split(separator: "=", maxSplits: 1).map(String.init)
          switch (process, parts.first ?? "") {
          case (Self.manager, "--kube-api-qps"), (Self.manager, "--cluster-api-qps"):
            guard let rate = Double(parts[parts.count - 1]), (1...100_000).contains(rate) else {
              throw flag.problem("the flag needs a rate from 1 to 100000, as in \(parts[0])=80")
            }
            settings[parts[0] == "--kube-api-qps" ? "writes" : "calls"] = #""\#(rate.plain)/s""#
          case ("karmada-agent", "--leader-elect"):
            settings["electAtHub"] = mode == "pull" && parts.last == "false" ? "false" : nil
          default: list.omit("the flag \(try flag.text()) of \(process)")
          }
        }
      }
    }
    return settings.sorted { $0.key < $1.key }.map { #""\#($0.key)": \#($0.value)"# }
  }

  /// Returns a scenario of this mode. The parameters are the contents of JSON objects.
  func scenario(
    seconds: Double, controllers: [String], federation: [String] = [], loads: [String],
    fault: String? = nil
  ) -> String {
    // All traffic between members passes the hub's router.
    let regions = members.enumerated().map { index, member in
      let trips =
        [#""hub": "\#(member.roundTrip.plain)ms""#]
        + members[..<index].map {
          #""\#($0.region)": "\#(($0.roundTrip + member.roundTrip).plain)ms""#
        }
      return #"{ "name": "\#(member.region)", "zones": 1, "rtt": { \#(trips.commaSeparated) } }"#
    }
    let keys =
      [#""preset": "karmada-\#(mode)", "hub": "hub""#] + federation
      + (controllers.isEmpty ? [] : [#""controllers": { \#(controllers.commaSeparated) }"#])
    return """
      { "duration": "\(seconds.plain)s", "warmup": "5s", "network": { "jitter": "none" },
        "regions": [{ "name": "hub", "zones": 1 }, \(regions.commaSeparated)],
        "groups": [{ "name": "local", "perRegion": 1, "preset": "etcd-3.5", "disk": "0.05ms" }],
        "federation": { \(keys.commaSeparated) },
        "load": [\(loads.map { "{ \($0) }" }.commaSeparated)],
        "faults": [\(fault.map { "{ \($0) }" } ?? "")] }
      """
  }

  /// Returns a load at the hub that creates, updates or deletes `objects` objects in turn.
  static func load(_ operation: String, _ objects: Int, of kind: String, arrivals: String)
    -> String
  {
    """
    "name": "user", "from": "hub", "resource": "\(kind)", "valueSize": 1000, \(arrivals),
    "operation": "\(operation == "delete" ? "delete" : "put")",
    "keys": { "count": \(objects), "choice": "sequential", "exist": \(operation != "create") }
    """
  }
}
