import FedsimSimKernel
import FedsimTestSupport

// The faults and steps of a combined scenario.
extension CombinedScenario {
  /// Returns the key `at`. One in four times is at the very start or end of the run.
  private mutating func drawStart() -> String {
    let end = duration * 1_000
    if draws.oneIn(4) { return "at: \(draws.pick([0, 0, 1, end - 2_000, end - 1, end]))ms" }
    let latest = draws.pick([end, min(end * 3 / 5, 30_000)])
    return "at: \(draws.int(in: 0...latest))ms"
  }

  mutating func addFaults() {
    for number in 0..<draws.pick([0, 1, 1, 2, 3]) {
      let kind = drawKindOfFault()
      var keys = ["id: fault\(number)", drawStart(), "kind: \(kind)"]
      if !kind.hasPrefix("transferLeader"), hasQuietEnding || !draws.oneIn(5) {
        let repeated = "2s, every: 5s" + (hasQuietEnding ? ", times: 3" : "")
        keys.append("for: \(draws.pick(["20ms", "2s", repeated, "6s", "15s"]))")
      }
      faults.append(keys)
    }
  }

  /// Returns the name of a kind of fault, followed by its keys.
  private mutating func drawKindOfFault() -> String {
    let region = drawRegion()
    let other = draws.pick(regions.filter { $0 != region })
    let group = "group: \(cluster(in: region))"
    let target = "target: \(draws.pick(["leader", region])), \(group)"
    let link = "between: [\(region), \(other)]"
    var kinds = [
      "crash, \(target)", "pause, \(target)", "transferLeader, target: \(region), \(group)",
      "slowDisk, \(target), extra: \(draws.pick(["50ms", "2s"]))",
      "regionLoss, region: \(region)", "zoneLoss, region: \(region), zone: 0",
      "partition, isolate: \(region)", "partition, isolate: \(cluster(in: region))/\(region)a",
      "partition, from: \(region), to: \(other), oneWay: \(draws.oneIn(2))",
      "linkDelay, \(link), rtt: \(draws.pick(["1ms", "600ms", "4s"]))",
      "linkLoss, \(link), loss: \(draws.pick(["20%", "100%"]))",
    ]
    if topology != .single { kinds.append("partition, isolate: \(region), refuse: true") }
    if topology == .hub { kinds.append("crash, process: agent, target: \(region)") }
    if hasSharingRule { kinds += regions.dropFirst().map { "unauthorized, group: \($0)" } }
    if hasService {
      kinds += [0, 4].map { "endpoints, service: shop, group: \(regions[1]), ready: \($0)" }
    }
    return draws.pick(kinds)
  }

  mutating func addOperatorSteps() {
    for _ in 0..<draws.pick([0, 0, 1, 2]) { addProcedure(drawEtcdProcedure()) }
    guard topology == .hub else { return }
    for _ in 0..<draws.pick([0, 1, 1, 2]) { addProcedure(drawHubProcedure()) }
  }

  /// Adds steps that follow each other. Each action is the name of a step, followed by its keys.
  private mutating func addProcedure(_ actions: [String]) {
    var start = drawStart()
    for action in actions {
      let id = "step\(steps.count)"
      steps.append(["id: \(id)", start, "do: \(action)"])
      start = "when: { afterStep: \(id), delay: \(draws.pick(["0s", "3s"])) }"
    }
  }

  private mutating func drawEtcdProcedure() -> [String] {
    let region = drawRegion()
    let member = "target: \(cluster(in: region))/\(region)a"
    let addLearner = "addLearner, region: \(region)"
    var procedures: [[String]] = [
      ["restart"], ["upgrade, version: '3.6'"], ["saveSnapshot"], ["disarmAlarm"],
      ["defragment, takes: \(draws.pick(["2s", "20s"]))"], ["transferLeader, target: \(region)"],
      [addLearner], [addLearner, "promoteMember, target: \(nextMember(in: region))"],
      ["addMember, region: \(drawRegion())"], ["removeMember, target: leader"],
      ["removeMember, \(member)"], ["replaceMember, \(member)"], ["destroy, \(member)"],
    ]
    if topology == .single {
      procedures.append(["restoreSnapshot, savedEvery: 4s, takes: 2s"])
      procedures.append(["forceNewCluster, \(member), takes: 2s"])
    }
    return draws.pick(procedures).map { "\($0), group: \(cluster(in: region))" }
  }

  /// Returns the name of the first member that a step adds in `region`.
  private func nextMember(in region: String) -> String {
    let letter = ["a", "b", "c", "d"][memberCounts[region, default: 0]]
    return "\(cluster(in: region))/\(region)\(letter)"
  }

  private mutating func drawHubProcedure() -> [String] {
    let member = "group: \(regions[regions.count - 1])"
    var procedures: [[String]] = [
      ["drainCluster, \(member)"], ["drainCluster, \(member)", "uncordonCluster, \(member)"],
      ["changePlacement, clusters: 1"],
    ]
    if hasService {
      let scale = "scaleDeployment, replicas: \(draws.pick([0, 5]))"
      procedures += [
        ["updateDeployment", scale], [scale],
        ["deleteDeployment"], ["createDeployment, name: cart, replicas: 2"],
      ]
    }
    return draws.pick(procedures)
  }

  mutating func addObjectSteps() {
    var unused = ["flags", "Secret/db", "Deployment/web", "Service/api", "Namespace/team"]
    for _ in 0..<(loads.isEmpty ? 1 : draws.pick([0, 1, 1, 2])) {
      addSteps(on: unused.remove(at: draws.int(in: 0...unused.count - 1)))
    }
  }

  private var acceptsServiceSteps: Bool {
    topology != .single && !["strategy: none", "consul-wan"].contains(where: yaml.contains)
  }

  /// Adds an outage during which one object and one export come and go several times, and a load
  /// that puts and deletes a few keys. A federation may copy any subset of those versions.
  mutating func addChangesDuringOutage() {
    let length = draws.pick([8, 20, 70])
    let cut = "kind: partition, isolate: \(drawRegion())"
    faults.append(["id: outage", "at: 10s", "for: \(length)s", cut])
    let origin = draws.pick(Array(regions.dropFirst(topology == .hub ? 1 : 0)))
    addAlternating("put", "delete", on: "object: reused, from: \(origin)", until: 10 + length)
    if acceptsServiceSteps {
      addAlternating(
        "export", "withdraw", on: "service: again, from: \(origin)", until: 10 + length)
    }
    guard draws.oneIn(2) else { return }
    loads.append([
      "name: churn", "from: \(drawRegion())", "mix: { put: 1, delete: 1 }", "keys: { count: 3 }",
      "arrivals: { poisson: 2/s }", "during: [5s, \(draws.pick([15, 40]))s]",
    ])
  }

  /// Adds steps that create and remove `subject` in turn, up to shortly after `end` seconds.
  private mutating func addAlternating(
    _ creation: String, _ removal: String, on subject: String, until end: Int
  ) {
    let times = (0..<draws.int(in: 2...7)).map { _ in draws.int(in: 8_000...(end + 2) * 1_000) }
    for (number, time) in times.sorted().enumerated() {
      steps.append([
        "at: \(time)ms", "do: \(number.isMultiple(of: 2) ? creation : removal)", subject,
      ])
    }
  }

  mutating func addServiceSteps() {
    guard acceptsServiceSteps, draws.oneIn(2) else { return }
    let service = topology == .hub ? "pay" : draws.pick(["shop", "shop", "pay"])
    let members = Array(regions.dropFirst(topology == .hub ? 1 : 0))
    let exporter = draws.pick(members)
    for number in 0..<draws.int(in: 1...6) {
      let action = number == 0 ? "export" : draws.pick(["export", "withdraw", "resolve"])
      let origin = number == 0 || action == "withdraw" ? exporter : draws.pick(members)
      steps.append([drawStart(), "do: \(action)", "service: \(service)", "from: \(origin)"])
    }
  }

  private mutating func addSteps(on object: String) {
    let owner = drawRegion()
    let mayWriteAnywhere = topology == .single || topology == .hub || hasConflictRule
    for number in 0..<draws.int(in: 1...8) {
      let action = number == 0 ? "put" : draws.pick(["put", "put", "get", "get", "get", "delete"])
      let origin = mayWriteAnywhere || action == "get" ? drawRegion() : owner
      let followsFault = number > 0 && !faults.isEmpty && draws.oneIn(5)
      let trigger = "when: { afterFault: fault0, delay: \(draws.pick(["0s", "1s"])) }"
      var keys = [followsFault ? trigger : drawStart()]
      keys += ["do: \(action)", "object: \(object)", "from: \(origin)"]
      if action == "put" { keys.append("value: \(draws.pick(["x", "1."]))\(number)") }
      keys += sometimes("timeout", ["2ms", "100ms", "60s"], oneIn: 10)
      steps.append(keys)
    }
  }
}
