import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimJSON
import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimPlans
@testable import FedsimScenarioFormat

/// Checks that the resolved scenario and the digest cover every stored property of a plan.
final class ResolvedPlanTests: XCTestCase {
  private struct Change<Root> {
    var label: String
    var apply: (inout Root) -> Void
  }

  private func to<Root, Value>(
    _ label: String, _ path: WritableKeyPath<Root, Value>, _ value: Value
  ) -> Change<Root> {
    Change(label: label) { $0[keyPath: path] = value }
  }

  /// The properties that only describe a scenario, and so must not change its digest.
  private static let descriptions: Set<String> = [
    "Plan.name", "Plan.title", "Plan.question", "Plan.published", "Plan.seed", "Plan.rules",
    "LinkPlan.isEstimated", "LinkPlan.source", "GroupPlan.preset", "ScenarioFault.text",
    "StepPlan.text",
  ]

  /// Asserts that a change of each stored property at `path` shows in the resolved scenario and in
  /// the digest. `unseen` are the properties that no scenario can set. A property needs no entry in
  /// `changes` if a key is declared for it.
  private func check<Root>(
    _ path: WritableKeyPath<Plan, Root>, _ changes: [Change<Root>], unseen: Set<String> = [],
    line: UInt = #line
  ) {
    let (resolved, digest) = (ResolvedPlan(plan: plan).text, plan.scenarioDigest)
    var uncovered = Set(properties(of: plan[keyPath: path]).keys).subtracting(unseen)
    for change in changes {
      var changed = plan
      change.apply(&changed[keyPath: path])
      let name = "\(Root.self).\(change.label)"
      XCTAssertNotEqual(ResolvedPlan(plan: changed).text, resolved, name, line: line)
      XCTAssertEqual(
        changed.scenarioDigest == digest, Self.descriptions.contains(name), name, line: line)
      uncovered.remove(change.label)
    }
    let before = properties(of: plan[keyPath: path])
    for changed in uncovered.isEmpty ? [] : plansWithOneKeySet
    where changed.scenarioDigest != digest && ResolvedPlan(plan: changed).text != resolved {
      let labels = properties(of: changed[keyPath: path]).filter { before[$0] != $1 }.keys
      if labels.count == 1 { uncovered.subtract(labels) }
    }
    XCTAssertEqual(uncovered, [], "the digest does not cover these of \(Root.self)", line: line)
  }

  private func properties(of value: Any) -> [String: String] {
    Dictionary(
      uniqueKeysWithValues: Mirror(reflecting: value).children.map {
        (String(($0.label ?? "").trimmingPrefix("_")), "\($0.value)")
      })
  }

  /// For each stored key and each sample of its type, `plan` after that key has been read.
  private var plansWithOneKeySet: [Plan] {
    typealias Keys = ScenarioSchema
    let lists: [[Plan]] = [
      plans(\.self, Keys.rootKeys), plans(\.regions[0], Keys.regionKeys),
      plans(\.links[1], Keys.linkKeys), plans(\.groups[0], Keys.groupKeys),
      plans(\.groups[0].members[0], Keys.memberKeys), plans(\.loads[0], Keys.loadKeys),
      plans(\.federation!, Keys.federationKeys), plans(\.federation!.shares[0], Keys.shareKeys),
      plans(\.federation!.services[0], Keys.serviceKeys), plans(\.faults[0], Keys.faultKeys),
      plans(\.steps[0], Keys.stepKeys),
    ]
    return lists.flatMap(\.self)
  }

  private func plans<Root>(_ path: WritableKeyPath<Plan, Root>, _ table: KeyTable<Root>) -> [Plan] {
    var builder = PlanBuilder([:], findings: Findings(), matrixFile: .success([])) { _ in (0, 0) }
    return (table.keys + table.variants.flatMap(\.keys)).flatMap { key in
      guard let storage = key.storage else { return [Plan]() }
      return samples(of: key.field.type).map { value in
        var changed = plan
        let view = ObjectView([key.field.key: value], SchemaObject("", "", "", [key.field]))
        storage.read(view, &changed[keyPath: path], &builder)
        return changed
      }
    }
  }

  private func samples(of type: SchemaType) -> [JSONNode] {
    switch type {
    case .boolean: [.bool(true), .bool(false)]
    case .integer(let range), .size(let range): [.number(range.upperBound)]
    case .duration(let range): [.string("\(range.upperBound)ns")]
    case .text, .name, .rate, .percentage, .bandwidth: ["7/s", "7%", "7MB/s"]
    case .choice(let names): names.prefix(2).map { .string($0) }
    case .either(let types): types.flatMap(samples)
    case .object(let object):
      object.fields.flatMap { field in samples(of: field.type).map { [field.key: $0] } }
    default: []
    }
  }

  // MARK: A plan with one of everything

  private static let points = DistributionPlan(name: "own points", points: [.init(0, 5)])
  private static let others = DistributionPlan(name: "own points", points: [.init(0, 6)])

  private var plan: Plan {
    let link = LinkPlan(
      oneWay: .milliseconds(40), jitter: Self.points, lossPartsPerMillion: 0, isReliable: true,
      bytesPerSecond: nil, isEstimated: false, source: "the test")
    let groups = ["a", "b"].enumerated().map { region, name in
      GroupPlan(
        name: name,
        members: [
          MemberPlan(
            name: "\(name)1", region: region, zone: 0, isLearner: false, disk: Self.points),
          MemberPlan(
            name: "\(name)2", region: region, zone: 1, isLearner: false, disk: Self.points),
        ], preferredLeaderRegion: nil, heartbeat: .milliseconds(100), electionTicks: 10,
        preVote: true, checkQuorum: true, snapshotEvery: 100, snapshotKeep: 50, compactEvery: nil,
        machine: MachinePlan(hopSpread: Self.points), requestTimeout: .seconds(7), preset: "test")
    }
    let load = LoadPlan(
      name: "load", region: 0, target: .group(0), arrivals: .fixed(gap: .seconds(1)),
      mix: [.init(operation: .put, weight: 1)], keyCount: 10, keyChoice: .uniform, ownership: .own,
      valueSize: 10, timeout: nil, service: nil)
    var federation = FederationPlan(
      strategy: .hubPull, endpointChoice: .all,
      services: ["shop", "cart"].map {
        ServicePlan(name: $0, namespace: "default", backends: [.init(group: 1, endpoints: 1)])
      })
    federation.shares = [.init(resource: nil, namespace: nil, groups: [0])]
    let cut = ScenarioFault(
      kind: .regionLoss(region: 0), start: .at(.seconds(1)), duration: nil, text: "lose a")
    let step = StepPlan(
      kind: .drainCluster(group: 1), start: .event(.at(.seconds(2))), text: "drain b")
    return Plan(
      name: "all", title: "All", question: "?", duration: .seconds(9), warmup: .seconds(1), seed: 1,
      regions: ["x", "y"].map { RegionPlan(name: $0, interZone: .zero, intraZone: .zero) },
      links: [link, link, link, link], groups: groups, loads: [load], federation: federation,
      faults: [cut], steps: [step], rules: [], warnings: [], document: "{}")
  }

  private let second = SimDuration.seconds(77)

  func testRegionsFaultsAndSteps() {
    check(
      \.self,
      [
        to("name", \.name, "other"), to("title", \.title, "Other"),
        to("question", \.question, "Why?"),
        to("published", \.published, .init(text: "5 ms", source: "elsewhere")),
        to("duration", \.duration, second),
        to("warmup", \.warmup, second), to("measuresOnceServing", \.measuresOnceServing, true),
        to("seed", \.seed, 2), to("regions", \.regions[0].name, "z"),
        to("links", \.links[1].oneWay, second), to("groups", \.groups[0].name, "c"),
        to("loads", \.loads, []), to("federation", \.federation, nil), to("faults", \.faults, []),
        to("steps", \.steps, []),
        to(
          "rules", \.rules,
          [
            ExpectRule(
              subject: .invariant("raft"), filter: .none, comparison: .below, limit: 0,
              window: nil, minSamples: 0, level: .error, hold: .everySeed, versus: nil, line: 0,
              column: 0)
          ]),
        to("kubernetes", \.kubernetes, [KubernetesPlan()]),
        to("kubernetesServices", \.kubernetesServices, [.defaults]),
        to("gitOps", \.gitOps, GitOpsPlan()),
      ],
      unseen: [
        "warnings", "document", "hasImpliedDuration", "suppressedWarnings", "hasStrictLimits",
      ])
    check(
      \.regions[0],
      [
        to("name", \.name, "z"), to("interZone", \.interZone, second),
        to("intraZone", \.intraZone, second), to("zoneNames", \.zoneNames, ["a"]),
      ])
    check(
      \.links[1],
      [
        to("oneWay", \.oneWay, second), to("jitter", \.jitter, Self.others),
        to("lossPartsPerMillion", \.lossPartsPerMillion, 1), to("isReliable", \.isReliable, false),
        to("bytesPerSecond", \.bytesPerSecond, 1), to("isEstimated", \.isEstimated, true),
        to("source", \.source, "elsewhere"), to("window", \.window, 1),
        to("spread", \.spread, second),
      ])

    check(
      \.faults[0],
      [
        to("kind", \.kind, .overreach(group: 0)), to("start", \.start, .at(second)),
        to("duration", \.duration, second), to("refuses", \.refuses, true),
        to("text", \.text, "other"),
      ],
      // This counts only in a scenario with a database, as `DatabaseTests` checks.
      unseen: ["isolates"])
    check(
      \.steps[0],
      [
        to("kind", \.kind, .uncordonCluster(group: 1)),
        to("start", \.start, .event(.at(second))), to("patience", \.patience, second),
        to("startsAfter", \.startsAfter, second), to("route", \.route, .git),
        to(
          "furtherRollouts", \.furtherRollouts,
          [.init(group: 1, change: .init(.update, deployment: 0))]),
        to("text", \.text, "other"),
      ])
  }

  func testGroupsAndLoads() throws {
    try LongRun.require()
    check(
      \.groups[0],
      [
        to("name", \.name, "c"), to("members", \.members[0].name, "c1"),
        to("preferredLeaderRegion", \.preferredLeaderRegion, 1),
        to("preferredLeader", \.preferredLeader, 1),
        to("heartbeat", \.heartbeat, second), to("electionTicks", \.electionTicks, 11),
        to("preVote", \.preVote, false), to("checkQuorum", \.checkQuorum, false),
        to("snapshotEvery", \.snapshotEvery, 1), to("snapshotKeep", \.snapshotKeep, 1),
        to("compactEvery", \.compactEvery, second), to("machine", \.machine.request, second),
        to("requestTimeout", \.requestTimeout, second), to("quota", \.quota, 1),
        to("preset", \.preset, "other"),
        to("readRetryReusesContext", \.readRetryReusesContext, true),
        to("version", \.version, EtcdVersion(minor: 5, patch: 1)),
        to("sharedProcessors", \.sharedProcessors, 2),
      ])
    check(
      \.groups[0].members[0],
      [
        to("name", \.name, "c1"), to("region", \.region, 1), to("zone", \.zone, 2),
        to("isLearner", \.isLearner, true), to("disk", \.disk, Self.others),
        to("joinsLater", \.joinsLater, true), to("electionTicks", \.electionTicks, 20),
        to("diskThroughput", \.diskThroughput, 1), to("hasLogDisk", \.hasLogDisk, true),
      ])
    check(
      \.groups[0].machine,
      [
        to("request", \.request, second), to("message", \.message, second),
        to("clientHop", \.clientHop, second), to("peerHop", \.peerHop, second),
        to("hopSpread", \.hopSpread, Self.others), to("walWrite", \.walWrite, second),
        to("wakeUp", \.wakeUp, second), to("idleAfter", \.idleAfter, second),
        to("backendCommit", \.backendCommit, second), to("apply", \.apply, second),
        to("requestMegabyte", \.requestMegabyte, second),
        to("messageMegabyte", \.messageMegabyte, second),
      ])

    check(
      \.loads[0],
      [
        to("name", \.name, "other"), to("region", \.region, 1), to("target", \.target, .nearest),
        to("arrivals", \.arrivals, .poisson(meanGap: second)),
        to("mix", \.mix, [.init(operation: .delete, weight: 1)]), to("keyCount", \.keyCount, 1),
        to("keyChoice", \.keyChoice, .zipf), to("keysExist", \.keysExist, true),
        to("memberChoice", \.memberChoice, .own), to("ownership", \.ownership, .any),
        to("resource", \.resource, .secret),
        to("namespace", \.namespace, "other"), to("valueSize", \.valueSize, 1),
        to("timeout", \.timeout, second), to("service", \.service, 1),
        to("request", \.request, "/"), to("endpointsIn", \.endpointsIn, 1),
        to("consistency", \.consistency, .stale),
        to("addresses", \.addresses, 2),
        to("isByHand", \.isByHand, true), to("isLostWithRegion", \.isLostWithRegion, true),
        to("session", \.session, .wait), to("member", \.member, 1), to("chain", \.chain, 2),
        to("failsOver", \.failsOver, true),
        to("during", \.during, .init(start: .zero, end: second)),
        to("shape", \.shape.puts, 2),
      ], unseen: ["apiServerZone"])
    check(
      \.loads[0].shape,
      [
        to("puts", \.puts, 2), to("span", \.span, 2), to("limit", \.limit, 2),
        to("ttl", \.ttl, second), to("leaseKeys", \.leaseKeys, 2),
        to("processing", \.processing, second), to("progressEvery", \.progressEvery, second),
        to("requiresLeader", \.requiresLeader, false), to("wantsPrevious", \.wantsPrevious, true),
      ])
  }

  func testFederations() throws {
    try LongRun.require()
    check(
      \.federation!,
      [
        to("strategy", \.strategy, .hubPush), to("watches", \.watches.batchLimit, 2),
        to("endpointChoice", \.endpointChoice, .nearest),
        to("headlessChoice", \.headlessChoice, .nearest),
        to("staleEndpoints", \.staleEndpoints, .withdraw), to("nameTTL", \.nameTTL, second),
        to("services", \.services[0].name, "other"), to("hub", \.hub, 1),
        to("placement", \.placement.clusters, 1), to("controllers", \.controllers.workers, 1),
        to("health", \.health.preset, .ocm),
        to("watchers", \.watchers, 2), to("conflicts", \.conflicts, .keepBoth),
        to("clocksAhead", \.clocksAhead, [.init(group: 0, by: second)]),
        to("shares", \.shares[0].groups, [1]), to("system", \.system.name, "other"),
      ],
      // These follow from the preset and from the clusters.
      unseen: ["writesThroughAPIServer", "tracksReadiness"])
    check(
      \.federation!.watches,
      [
        to("batchLimit", \.batchLimit, 2), to("backoff", \.backoff, .zero...second),
        to("streamDeadAfter", \.streamDeadAfter, second),
        to("bookmarkEvery", \.bookmarkEvery, second), to("listEvery", \.listEvery, second),
        to("compareEvery", \.compareEvery, second), to("process", \.process, MirrorProcess()),
        to("writes", \.writes, .ocm),
      ],
      // No scenario says these.
      unseen: [
        "windowFrames", "pageSize", "watchLifetime", "commitRetryAfter",
        "fetchesLists", "keepsOrphans", "habits", "dialTimeout", "pollLag",
        "backoffLasts", "listsAfter", "copyRetry", "keepalive", "waitsEvenly", "costs",
      ])
    check(
      \.federation!.health,
      [
        to("preset", \.preset, .ocm), to("evictAfter", \.evictAfter, second),
        to("failbackAfter", \.failbackAfter, second), to("fenceAfter", \.fenceAfter, second),
        to("evictUnreadyAfter", \.evictUnreadyAfter, second),
      ], unseen: ["haste"])
    check(
      \.federation!.shares[0],
      [
        to("resource", \.resource, .secret), to("namespace", \.namespace, "other"),
        to("groups", \.groups, [1]),
      ])
    check(
      \.federation!.controllers,
      [
        to("workers", \.workers, 1), to("limit", \.limit, nil),
        to("ownWrites", \.ownWrites, .ocm), to("electsAtHub", \.electsAtHub, true),
        to("retry", \.retry, .clusternet), to("reportEvery", \.reportEvery, second),
      ], unseen: ["processing", "callTimeout", "callsTogether"])
    check(
      \.federation!.controllers.limit!,
      [to("rate", \.rate, 1), to("burst", \.burst, 1)])
    check(
      \.federation!.controllers.retry,
      [
        to("base", \.base, .zero), to("longest", \.longest, second),
        to("resetsOnReconnect", \.resetsOnReconnect, false),
      ], unseen: ["giveUpAfter", "reconnectAfter", "overall"])
  }

  func testPlacementsAndServices() throws {
    try LongRun.require()
    check(
      \.federation!.placement,
      [
        to("clusters", \.clusters, 1), to("regions", \.regions, 1),
        to("preferred", \.preferred, [1]), to("wave", \.wave, 1), to("soak", \.soak, second),
        to("allowed", \.allowed, [1]), to("deletion", \.deletion, .orphan),
        to("deletionGrace", \.deletionGrace, second), to("correctsDrift", \.correctsDrift, false),
        to("addedBytes", \.addedBytes, [1: 2]), to("division", \.division, .aggregated),
        to("weights", \.weights, [1: 2]), to("room", \.room, [1: 2]),
      ], unseen: ["hasFixedShares"])
    check(
      \.federation!.services[0],
      [
        to("name", \.name, "other"), to("namespace", \.namespace, "other"),
        to("backends", \.backends, []), to("replicas", \.replicas, 2),
        to("startTime", \.startTime, second), to("hasVolumes", \.hasVolumes, true),
        to("outside", \.outside, [1]), to("regions", \.regions, [1]),
        to("dependencies", \.dependencies, [1]), to("isProxy", \.isProxy, true),
        to("nodeCheck", \.nodeCheck, .localTraffic),
        to("globalBalancer", \.globalBalancer, GlobalBalancerPlan(.dns)),
        to("alias", \.alias, 1), to("isHeadless", \.isHeadless, true),
        to("routes", \.routes, [IngressRoute(host: nil, path: "/", service: 1)]),
        to("affinity", \.affinity, second), to("ports", \.ports, [1: 81]),
        to("exportedAt", \.exportedAt, [1: second]),
        to("managedZoneCounts", \.managedZoneCounts, [2]),
        to("givesUpUnreadyStandby", \.givesUpUnreadyStandby, true),
        to("acceptsAnyStandby", \.acceptsAnyStandby, true),
      ],
      // These follow from the steps, the loads and the other services.
      unseen: ["isExported", "mostReplicas", "isCreatedByStep", "isNamedBySteps"])
  }
}
