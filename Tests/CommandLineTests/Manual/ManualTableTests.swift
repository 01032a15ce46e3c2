import ConsensusTesting
import FedsimControllers
import FedsimFederation
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimClusterImport
@testable import FedsimControlPlane
@testable import FedsimPlans
@testable import FedsimScorecards

/// Generates the pages whose tables repeat the code or the scenarios. `.ci/update` writes them.
final class ManualTableTests: XCTestCase {
  func testTheDefaultsAreCurrent() throws {
    try check(
      "Sources/Documentation/defaults.md", title: "Defaults of real systems",
      [
        pageExample("explain kubernetes.nodeGrace"), distributions, try versions(), balancers,
        IstioTables.section, importedFlags, scorecardRows,
      ])
  }

  func testTheGalleryIsCurrent() throws {
    // Its examples are too slow for a debug build.
    _ = try Programs.release()
    var rows: [String: [[String]]] = [:]
    for path in Repository.files(below: "scenarios", withExtension: "json").sorted() {
      let bytes = Array(try Repository.text(of: path).utf8)
      guard let plan = ScenarioReader.read(bytes: bytes, name: path).plan else {
        return XCTFail("\(path) is not a scenario")
      }
      let name = URL(filePath: path).deletingPathExtension().lastPathComponent
      rows[Self.topic(of: plan, at: path), default: []].append([
        "[\(name)](../../\(path))", plan.question.isEmpty ? plan.title : plan.question,
      ])
    }
    XCTAssertEqual(Set(rows.keys), Set(Self.topics + Self.validationTopics))
    func section(_ topic: String) -> String {
      "## \(topic)\n\n" + table(["Scenario", "Question"], rows[topic] ?? [])
    }
    let starters = Self.starters.map { ["[\($0)](../../scenarios/\($0).json)", $1] }
    try check(
      "Sources/Documentation/gallery.md", title: "Scenario gallery",
      [
        "## Start here\n\n" + table(["Scenario", "Copy it to study"], starters),
        pageExample("run scenarios/three-zones.json"),
        "[This page](../../scenarios/README.md) says how to compare the others. The measured and "
          + "published\ncases are [listed under Validation](validation-cases.md).\n",
      ] + Self.topics.map(section))
    try check(
      "Sources/Documentation/validation-cases.md",
      title: "Validation: measured and published cases",
      [
        "Each of these scenarios repeats a measurement or a public report, whose results are its\n"
          + "expectations. [Validation](validation.md) summarizes how far they agree.\n",
        pageExample("run scenarios/measured/patroni-killed.json"),
      ] + Self.validationTopics.map(section))
  }

  func testTheSettingsOfConsensusTestsAreCurrent() throws {
    func settings(of value: Any, in file: String, prefix: String = "") throws -> [[String]] {
      let source = try Repository.text(of: "Sources/Testing/\(file).swift")
      // A wrapped property, whose label begins with an underscore, is internal.
      let names = Mirror(reflecting: value).children.compactMap(\.label)
      return try names.filter { !$0.hasPrefix("_") }.map { name in
        let (comment, line) = try declaration(of: "public var \(name)", in: source)
        let value = line.firstRange(of: " = ").map {
          "`\(line[$0.upperBound...].prefix { $0 != " " })`"
        }
        return ["`\(prefix)\(name)`", value ?? "", comment]
      }
    }
    let faults = FaultKind.allCases.map { kind in
      let isDefault = FaultKind.defaults.contains(kind) ? "Yes" : "No"
      return [
        "`\(kind.rawValue)`",
        FaultKind.diskErrors.contains(kind) ? "With `handlesDiskErrors`" : isDefault,
        kind.rule.summary.prefix(1).uppercased() + kind.rule.summary.dropFirst() + ".",
        numbers(of: kind),
      ]
    }
    var configuration = SimulationConfiguration()
    configuration.faultKinds = [.crash, .cut]
    configuration.handlesDiskErrors = true
    let example = """
      This limits the faults to crashes and partitions, and then adds disk errors:

      ```swift
      var configuration = SimulationConfiguration()
      configuration.faultKinds = [.crash, .cut]
      configuration.handlesDiskErrors = true
      print(configuration.faultKinds.map(\\.rawValue))
      ```

      ```text
      \(configuration.faultKinds.map(\.rawValue))
      ```

      """
    try check(
      "Sources/Testing/Guide/settings.md", title: "Settings and faults of ConsensusTesting",
      [
        example,
        "## Settings\n\nThe closure of `simulate` changes these. Its argument `runs` is 4,000 "
          + "by default, and 300 in a debug build. [etcd and a federation](clusters.md) have "
          + "defaults of their own.\n\n"
          + table(
            ["Setting", "Default", "Meaning"],
            try settings(
              of: SimulationConfiguration(), in: "ConsensusTesting/SimulationConfiguration")
              + settings(of: ClientLoad(), in: "HostileWorld/Plan/ClientLoad", prefix: "load.")),
        "## Time limits\n\n"
          + table(
            ["`SteadyStateLimits`", "Default", "Meaning"],
            try settings(of: SteadyStateLimits(), in: "Invariants/Timely/SteadyStateLimits")),
        "## Faults\n\n"
          + table(["`FaultKind`", "Default", "Effect", "`numbers` and their defaults"], faults),
        Self.faultArguments,
      ])
  }

  private static let faultArguments: String = """
    ### Targets, numbers and words

    A target is `.all`, `.nodes([n1])`, `.links([Link(from: n1, to: n2)])`, `.regions([0])` for
    the first region, `.groups([[n1], [n2, n3]])` for the links between groups, `.trigger` for the
    node at which a trigger fired, or `.leader`. Without a probe, as in a federation, the leader is
    the node that last served a client.

    A number that ends in `Ns` is in nanoseconds, and one that ends in `PPM` in parts per million.
    For example, `numbers: [.stepNs: -2_000_000_000]` steps a wall clock back by two seconds.
    `scalePPM` multiplies a latency, `addNs` adds a fixed time, and `meanNs` a random one. `delay`,
    `clockDrift`, `clockStep` and `clockJump` do nothing without an amount. With `[.power: 0]`,
    only the process crashes. A fault of links also takes `direction`, which on nodes is 1 for
    inbound and 2 for outbound messages only.

    The `words` of a `filter` are kinds of messages, as diagrams name them. etcd's are those of its
    Raft library, such as `MsgApp` and `MsgVote`. The words of `crashAtStep` are `before` or
    `after`; then `send`, `write`, `sync`, `reply` or `timer`; and optionally the handler, which is
    `message`, `timer`, `disk`, `client` or `start`.

    Timers follow a clock's drift, jump and freeze, but not its step. `bandwidth` counts each
    message's `wireBytes`. `diskFull` loses writes that grow a file and fails the next sync; with a
    `count`, it fails that many syncs on a disk with room (`syncFailure`). `diskReadError` does not
    affect the `image`.

    In generated trials, `restart` never occurs, and `admin` needs `commands`. `filter` needs a
    profile's `messageKinds`, `upgrade` its `options` and `SimulatedNode.set`, and `diskLies` the
    budget `.beyond`.

    """

  /// Returns the numbers that faults of `kind` take, except those that all faults of links share.
  private func numbers(of kind: FaultKind) -> String {
    let own = kind.rule.numbers.filter { $0.parameter != .moment && $0.parameter != .direction }
    return own.map { "`\($0.parameter.rawValue)` \($0.byDefault)" }.joined(separator: ", ")
  }

  // MARK: Defaults

  private var distributions: String {
    typealias Column = (Distribution, KubernetesSettings) -> String
    func timers(_ election: KubernetesSettings.Election) -> String {
      [election.leaseDuration, election.renewDeadline, election.retryPeriod].map(\.text)
        .joined(separator: ", ")
    }
    func keys(_ pairs: KeyValuePairs<String, String>) -> String {
      pairs.isEmpty ? "as upstream" : pairs.map { "`\($0): \($1)`" }.joined(separator: ", ")
    }
    let rows: KeyValuePairs<String, Column> = [
      "Managed control plane": { "\($1.isManaged)" },
      "Pods on the control plane": { "\($1.hasPodsOnControlPlane)" },
      "Its kubelets use the local API server": { "\($1.usesLocalAPIServer)" },
      "API servers use all etcd members": { own, _ in "\(own.usesAllEtcdMembers)" },
      "Restarted by": { "\($1.supervisor)" },
      "Failed probes before a restart": { $1.livenessThreshold.map { "\($0)" } ?? "never" },
      "Seats": { "\($1.seats)" },
      "A controller's calls": { Self.text(of: $1.callLimit) },
      "Lease, renew deadline and retry": { timers($1.election) },
      "The same for the scheduler": { timers($1.schedulerElection ?? $1.election) },
      "Pods per node": { "\($1.maxPods)" },
      "Nodes above which a zone is large": { "\($1.largeZoneThreshold)" },
      "etcd": { own, _ in keys(own.etcdSettings) },
      "etcd on Azure and IBM Cloud": { own, _ in keys(own.etcdSettingsOnSlowDisks) },
    ]
    return """
      ## Distributions

      `distribution` sets these defaults in Kubernetes \(KubernetesVersion.measured), and a key that
      you set wins. Everything else is assumed to be as upstream, because providers do not publish
      their flags. A managed control plane is assumed to have three machines in three zones.
      OpenShift runs pods on its control plane if it has no workers.
      [The code](../Kubernetes/ControlPlane/Setup/Distribution.swift) has the source of each value,
      and the values of earlier versions.


      """
        + table(
          ["Setting"] + Distribution.allCases.map { "`\($0.rawValue)`" },
          rows.map { title, value in
            [title] + Distribution.allCases.map { value($0, $0.settings(version: .measured)) }
          })
  }

  private static func text(of limit: RateLimit) -> String {
    "\(limit.rate / RateLimit(perSecond: 1).rate) per second"
  }

  private func versions() throws -> String {
    let source = try Repository.text(
      of: "Sources/Kubernetes/ControlPlane/Setup/KubernetesVersion.swift")
    let values: KeyValuePairs<String, (KubernetesVersion) -> String> = [
      "nodeGrace": { $0.nodeGrace.text }, "connectionTimeout": { $0.connectionTimeout.text },
      "watchRetryPeriod": { "\($0.watchRetryPeriod.nanoseconds / 1_000_000_000) s" },
      "nodeWorkers": { "\($0.nodeWorkers)" },
      "taintsInSamePass": { "\($0.taintsInSamePass)" },
      "renewsWithoutReading": { "\($0.renewsWithoutReading)" },
      "kubeletCallLimit": { Self.text(of: $0.kubeletCallLimit) },
      "closesConnectionAfterFailedHeartbeats": { "\($0.closesConnectionAfterFailedHeartbeats)" },
      "marksDisruptionTargets": { "\($0.marksDisruptionTargets)" },
      "hasSeparateTaintEviction": { "\($0.hasSeparateTaintEviction)" },
      "seatWaitLimit": {
        $0.seatWaitLimit(forTimeout: .seconds(20)).text + " of a timeout of 20 s"
      },
      "hasResilientWatchCache": { "\($0.hasResilientWatchCache)" },
    ]
    XCTAssertEqual(source.matches(of: /minor >= |contains\(minor\)/).count, values.count)
    let all = KubernetesVersion.knownMinors.map(KubernetesVersion.init(minor:))
    let rows = try values.map { name, value in
      let changes = zip(all, all.dropFirst()).filter { value($0) != value($1) }
      return [
        try declaration(of: " \(name)", in: source).comment.replacing("Returns how", with: "How"),
        ([value(all[0])] + changes.map { "\(value($1)) from \($1)" }).joined(separator: "; "),
      ]
    }
    return "## Versions\n\nThe mechanisms follow the source of Kubernetes \(all[all.count - 1]). "
      + "Earlier versions differ only in these points.\n\n" + table(["Behavior", "Value"], rows)
  }

  private var balancers: String {
    let rows = GlobalBalancerPlan.Preset.allCases.map { preset in
      let plan = GlobalBalancerPlan(preset)
      return [
        "`\(preset.rawValue)`",
        plan.check.interval.text + (plan.pausesBetweenProbes ? " after each result" : ""),
        plan.check.timeout.text, "\(plan.check.threshold)", "\(plan.recoveryThreshold)",
        plan.isProxy ? "None" : plan.timeToLive.text, preset.source,
      ]
    }
    return "## Global load balancers\n\n"
      + table(["Preset", "Interval", "Timeout", "Failures", "Successes", "TTL", "Source"], rows)
  }

  private var importedFlags: String {
    "## Imported flags\n\n`fedsim import` recognizes only these flags. It applies "
      + "[some of them](starting.md#flags), and warns of the others.\n\n"
      + table(
        ["Program", "Flags"],
        Component.allCases.map {
          [$0.rawValue, $0.flags.map { "`\($0)`" }.joined(separator: ", ")]
        })
  }

  private var scorecardRows: String {
    let rows = ScoreRow.allCases.map { row in
      let weight = ScoreRow.weights.first { $0.row == row }.map { "\($0.weight)" } ?? ""
      return [row.title, "`\(row.rawValue)`", row.subject, weight]
    }
    return "## Scorecard rows\n\nThe [weight](ranking.md#which-harm-comes-first) applies to "
      + "a figure "
      + "in seconds, in dollars, as a fraction, or to the base-2 logarithm of a count.\n\n"
      + table(["Row", "In JSON", "Meaning", "Weight"], rows)
  }

  // MARK: Gallery

  private static let folders: KeyValuePairs<String, String> = [
    "objects": "Objects of your own",
    "designs": "Designs under the same faults", "kubernetes": "Kubernetes and its users",
    "same-outage": "Federation systems under the same outages",
    "meshes": "Service meshes that lose a cluster", "measured": "Measured cases",
    "published": "Published figures",
  ]
  private static let topics: [String] =
    ["etcd", "Federations without a hub", "Hubs", "Services"] + folders.dropLast(2).map(\.value)
  private static let validationTopics: [String] = folders.suffix(2).map(\.value)
  private static let starters: KeyValuePairs<String, String> = [
    "three-zones": "Plain etcd in one region, whose leader crashes",
    "etcd-stretched": "One etcd cluster over three continents, in a partition",
    "etcd-federated": "Local clusters that synchronize, in the same partition",
    "service-failover": "The discovery of a service that loses a cluster",
    "designs/stretched": "A stretched Kubernetes cluster with users",
    "designs/federated": "The same application in several clusters under Flux",
  ]

  private static func topic(of plan: Plan, at path: String) -> String {
    if let folder = folders.first(where: { path.hasPrefix("scenarios/\($0.key)/") }) {
      return folder.value
    }
    guard let federation = plan.federation else { return "etcd" }
    guard federation.services.isEmpty else { return "Services" }
    return federation.strategy.hasHub ? "Hubs" : "Federations without a hub"
  }

  // MARK: Pages

  /// Returns the line of `source` that declares `name`, and the comment above it.
  private func declaration(of name: String, in source: String) throws -> (
    comment: String, line: String
  ) {
    let lines = source.components(separatedBy: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
    let index = try XCTUnwrap(
      lines.firstIndex { line in
        !line.hasPrefix("//") && [":", " =", "("].contains { line.contains(name + $0) }
      }, name)
    let comment = lines[..<index].reversed().prefix { $0.hasPrefix("/// ") }.reversed()
    XCTAssertFalse(comment.isEmpty, "\(name) has no comment")
    return (comment.map { $0.dropFirst(4) }.joined(separator: " "), lines[index])
  }

  private func table(_ titles: [String], _ rows: [[String]]) -> String {
    ([titles, titles.map { _ in "---" }] + rows).map { row in
      "| \(row.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ")) |\n"
    }.joined()
  }

  private func check(_ path: String, title: String, _ sections: [String]) throws {
    let text =
      "# \(title)\n\n<!-- Generated by ManualTableTests. Do not edit. -->\n\n"
      + sections.joined(separator: "\n")
    if Pinned.isUpdating { try Pinned.write(text, to: path) }
    XCTAssertTrue(try Repository.text(of: path) == text, "\(path) is out of date. Run .ci/update.")
  }
}
