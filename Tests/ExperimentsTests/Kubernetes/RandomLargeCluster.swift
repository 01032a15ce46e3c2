import FedsimSimKernel
import FedsimTestSupport

/// A random scenario with faults, whose clusters are large enough to skip Lease renewals.
struct RandomLargeCluster {
  private static let regions: [String] = ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1"]

  /// The length of the run in nanoseconds.
  static let duration: Int64 = 200_000_000_000

  let text: String

  init(_ draws: inout Draws) {
    let (home, size) = (Self.regions[0], draws.pick([105, 120, 150, 240, 450, 900]))
    func each(_ count: Int) -> String {
      "{\(Self.regions.map { "\"\($0)\": \(count)" }.joined(separator: ", "))}"
    }
    let options =
      "podsPerNode: \(draws.int(in: 1...2)), toleration: \(draws.pick([20, 60]))s"
      + draws.pick([
        "", "", ", nodeGrace: 20s", ", etcdServers: all", ", version: \"1.23\"",
        ", distribution: k3s", ", etcd: {preset: etcd-3.5}", ", etcd: {disk: aws-ssd-2020}",
        ", etcd: {snapshotCatchUpEntries: 200}",
      ])
    func cluster(_ name: String, _ machines: String, _ nodes: String) -> String {
      "- {name: \(name), controlPlane: \(machines), nodes: \(nodes), \(options)}"
    }
    var (lines, regions) = (["duration: \(Self.duration)ns", "kubernetes:"], Self.regions)
    switch draws.int(in: 0...4) {
    case 0:
      regions = [home]
      lines.append(cluster("a", "\"\(home)\"", "\(size)"))
    case 1: lines.append(cluster("a", "\"\(home)\"", each(size / 3)))
    case 2:
      regions.removeLast()
      lines += zip(["a", "b"], regions).map { cluster($0, "\"\($1)\"", "\(min(size, 240))") }
      lines.append(
        draws.pick(["gitops: {tool: flux}", "federation: {preset: karmada-push, hub: a}"]))
    default: lines.append(cluster("a", each(1), each(size / 3)))
    }
    if regions.count == 2 || draws.oneIn(3) {
      lines += [
        "services: [{name: web, replicas: 9}]",
        "load: [{from: \"\(home)\", arrivals: {poisson: 10/s}, mix: {call: 1}}]",
      ]
    }
    lines.append("faults:")
    for _ in 0..<draws.int(in: 1...2) {
      let times = "at: \(draws.int(in: 25_000...70_000))ms, for: \(draws.pick([3, 15, 45, 90]))s"
      lines.append("- {\(times), kind: \(Self.fault(in: regions, &draws))}")
    }
    text = lines.joined(separator: "\n")
  }

  private static func fault(in regions: [String], _ draws: inout Draws) -> String {
    let (region, leader) = ("\"\(draws.pick(regions))\"", "group: a, target: leader")
    let process = draws.pick(["etcd", "apiServer", "controllerManager", "machine"])
    var faults = [
      "crash, \(leader), process: \(process)",
      "pause, \(leader), process: \(draws.pick(["etcd", "apiServer", "controllerManager"]))",
      "slowDisk, \(leader), extra: \(draws.pick([20, 400, 3_000]))ms",
      "zoneLoss, region: \(region), zone: \(draws.int(in: 0...2))",
      "nodeLoss, group: a, count: \(draws.int(in: 1...60))",
      "nodePartition, group: a, count: \(draws.int(in: 1...60))",
    ]
    if regions.count > 1 {
      let link = "between: [\"\(regions[0])\", \"\(regions[1])\"]"
      faults += [
        "regionLoss, region: \(region)", "partition, isolate: \(region)",
        "linkDelay, \(link), rtt: \(draws.pick([300, 2_500]))ms",
        "linkLoss, \(link), loss: \(draws.pick([1, 20]))%",
      ]
    }
    return draws.pick(faults)
  }
}
