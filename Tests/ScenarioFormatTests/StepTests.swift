import FedsimPlans
import FedsimSimKernel
import XCTest

@testable import FedsimScenarioFormat

final class StepTests: XCTestCase {
  private func plan(_ steps: String, _ parts: [String: String] = [:]) throws -> Plan {
    try readPlan(parts.merging(["steps": "[\(steps)]"]) { $1 })
  }

  private func kind(_ keys: String) throws -> StepPlan.Kind {
    try plan("{ \"at\": \"1s\", \(keys) }").steps[0].kind
  }

  func testAStepThatNeedsAMemberListsThoseOfItsRegionAndCluster() {
    let steps = ["forceNewCluster", "promoteMember", "replaceMember", "removeMember", "restart"]
    let cases = steps.flatMap { step in ["us-east-1", "us-east-2", "b"].map { (step, $0) } }
    let mistyped = ["us-east-1x", "b/us-east-1x"].map { ("promoteMember", $0) }
    for (step, target) in cases + mistyped + [("replaceMember", "leader")] {
      let text = """
        duration: 30s
        regions: [us-east-1, us-east-2]
        groups: [{name: a, members: {us-east-2: 1}}, {name: b, members: {us-east-1: 1}}]
        steps:
        - {at: 1s, do: addLearner, region: us-east-1, group: b}
        - {at: 5s, do: \(step), target: \(target), group: b}
        """
      let errors = ScenarioReader.read(bytes: Array(text.utf8), name: "test.yaml").diagnostics
      XCTAssertEqual(
        errors.map(\.message), ["the target of this step must be a single member"], text)
      let voter = step == "promoteMember" ? "" : #""b/us-east-1a", "#
      XCTAssertEqual(errors.first?.help, #"choose from \#(voter)"b/us-east-1b""#, text)
    }
  }

  func testATransferToAnUnsuitableTargetListsTheVoters() {
    for target in ["us-east-2", "etcd"] {
      let text = """
        duration: 30s
        regions: [us-east-1, us-east-2]
        groups: [{name: etcd, members: {us-east-1: 1}}]
        steps: [{at: 5s, do: transferLeader, target: \(target)}]
        """
      let errors = ScenarioReader.read(bytes: Array(text.utf8), name: "test.yaml").diagnostics
      XCTAssertEqual(errors.map(\.help), [#"choose from "etcd/us-east-1a""#], text)
    }
  }

  func testEveryKind() throws {
    var upgraded = StepPlan.MemberChange()
    upgraded.preVote = true
    upgraded.snapshotEvery = 100_000
    upgraded.readRetryReusesContext = true
    upgraded.version = EtcdVersion(minor: 5, patch: 1)
    let rows: [(keys: String, expected: StepPlan.Kind, line: UInt)] = [
      (
        "\"do\": \"addLearner\", \"region\": \"west\"",
        .addMember(group: 0, member: 3, isLearner: true), #line
      ),
      (
        "\"do\": \"addMember\", \"region\": \"east\"",
        .addMember(group: 0, member: 3, isLearner: false), #line
      ),
      (
        "\"do\": \"promoteMember\", \"target\": \"west-a\"",
        .promoteMember(group: 0, member: 2), #line
      ),
      ("\"do\": \"removeMember\", \"target\": \"leader\"", .removeMember(.leader(group: 0)), #line),
      (
        "\"do\": \"removeMember\", \"target\": \"etcd/east-b\"",
        .removeMember(.member(group: 0, member: 1)), #line
      ),
      (
        "\"do\": \"replaceMember\", \"target\": \"east-b\", \"region\": \"west\"",
        .replaceMember(group: 0, old: 1, new: 3), #line
      ),
      (
        "\"do\": \"transferLeader\", \"target\": \"west\"",
        .transferLeader(group: 0, member: 2), #line
      ),
      (
        "\"do\": \"restart\"",
        .restart(group: 0, members: [0, 1, 2], down: .seconds(2), StepPlan.MemberChange()), #line
      ),
      (
        "\"do\": \"upgrade\", \"target\": \"west-a\", \"downFor\": \"5s\", \"preVote\": true, "
          + "\"preset\": \"etcd-3.5-small\"",
        .restart(group: 0, members: [2], down: .seconds(5), upgraded), #line
      ),
      (
        "\"do\": \"defragment\", \"takes\": \"15s\"",
        .defragment(group: 0, members: [0, 1, 2], takes: .seconds(15)), #line
      ),
      (
        "\"do\": \"defragment\", \"target\": \"leader\"",
        .defragment(group: 0, members: [], takes: nil), #line
      ),
      ("\"do\": \"disarmAlarm\"", .disarmAlarm(group: 0), #line),
      (#""do": "saveSnapshot", "target": "leader""#, .saveSnapshot(group: 0, members: []), #line),
      ("\"do\": \"loseForever\", \"target\": \"west\"", .loseForever(.region(1)), #line),
      (
        "\"do\": \"restoreSnapshot\", \"members\": { \"west\": 2 }, \"savedEvery\": \"10s\"",
        .restoreSnapshot(
          group: 0, members: [3, 4], savedEvery: .seconds(10), takes: .seconds(30)), #line
      ),
      (
        "\"do\": \"forceNewCluster\", \"target\": \"east-a\", \"takes\": \"1m\"",
        .forceNewCluster(group: 0, member: 0, takes: .seconds(60)), #line
      ),
    ]
    for row in rows { XCTAssertEqual(try kind(row.keys), row.expected, row.keys, line: row.line) }
    let elsewhere =
      /(drain|uncordon)Cluster|Placement|Deployment|^(put|get|delete|export|withdraw|resolve)$/
    let kinds = ScenarioSchema.step.variants?.cases.count { !$0.value.contains(elsewhere) }
    XCTAssertEqual(rows.count - 2, kinds)
  }

  func testStepsAtAHub() throws {
    func read(_ step: String, strategy: String = "hubPull") throws -> ReadResult {
      let text = """
        { "format": "fedsim.scenario/1", "duration": "60s", "regions": ["lab"],
          "groups": [
            { "name": "hub", "members": { "lab": 1 } }, { "name": "one", "members": { "lab": 1 } },
            { "name": "two", "members": { "lab": 1 } }
          ],
          "federation": { "strategy": "\(strategy)", "placement": { "clusters": 1 } },
          "load": [{ "from": "lab", "arrivals": { "every": "1s" } }],
          "steps": [{ "at": "1s", \(step) }] }
        """
      return ScenarioReader.read(bytes: Array(text.utf8), name: "t.json")
    }
    let drain = "\"do\": \"drainCluster\", \"group\": \"one\""
    XCTAssertEqual(try read(drain).plan?.steps[0].kind, .drainCluster(group: 1))
    let move = "\"do\": \"changePlacement\", \"only\": [\"two\"]"
    guard case .changePlacement(let new)? = try read(move).plan?.steps[0].kind else {
      return XCTFail("\(try read(move).diagnostics)")
    }
    XCTAssertEqual([new.allowed, [new.clusters ?? 0]], [[2], [1]], "the rest stays")
    let mistakes = [
      (drain.replacingOccurrences(of: "one", with: "hub"), "hubPull", "the hub cannot be drained"),
      (drain, "peerWatch", "needs a federation with a hub"),
      ("\"do\": \"changePlacement\"", "hubPull", "does not change the placement"),
      (
        move.replacingOccurrences(of: "]", with: "], \"clusters\": 2"), "hubPull", "allows only 1"
      ),
    ]
    for (step, strategy, text) in mistakes {
      let messages = try read(step, strategy: strategy).diagnostics.map(\.message)
      XCTAssertTrue(messages.contains { $0.contains(text) }, "\(text): \(messages)")
    }
  }

  func testMembersMayJoinLaterAndStepsNeedAnOrder() throws {
    // Members that join later can be named anywhere and count for nothing before.
    let plan = try plan(
      """
      { "id": "in", "at": "5s", "do": "addLearner", "region": "west" },
      { "when": { "afterStep": "in", "delay": "2s" }, "do": "promoteMember", "target": "west-b" }
      """,
      ["faults": "[{ \"at\": \"20s\", \"kind\": \"crash\", \"target\": \"west-b\" }]"])
    XCTAssertEqual(plan.groups[0].members.map(\.name), ["east-a", "east-b", "west-a", "west-b"])
    XCTAssertEqual(plan.groups[0].members.map(\.joinsLater), [false, false, false, true])
    XCTAssertEqual(plan.faults[0].kind, .crash(.member(group: 0, member: 3)))
    XCTAssertEqual(
      plan.steps.map(\.start),
      [
        .event(.at(.seconds(5))), .afterStep(0, delay: .seconds(2)),
      ])
    XCTAssertEqual(plan.steps.map(\.text), ["in", "promote west-b"])
    XCTAssertEqual(plan.warnings, [], "three voters are no even number")

    // Steps change the plans digest and need an order.
    let digests = try [
      "", "{ \"at\": \"1s\", \"do\": \"restart\" }", "{ \"at\": \"2s\", \"do\": \"restart\" }",
      "{ \"at\": \"2s\", \"do\": \"upgrade\", \"preVote\": false }",
      "{ \"at\": \"2s\", \"do\": \"restart\", \"patience\": \"10s\" }",
    ].map { try self.plan($0).digestText }
    XCTAssertEqual(Set(digests).count, digests.count)

    // Steps that wait for one another are no plan.
    let result = read(
      scenario([
        "steps": """
        [{ "id": "a", "when": { "afterStep": "b" }, "do": "restart" },
         { "id": "b", "when": { "afterStep": "a" }, "do": "restart" }]
        """
      ]))
    XCTAssertTrue(Diagnostic.render(result.diagnostics, of: "x").contains("form a cycle"))
  }

  func testMistakesAreToldAsForFaults() throws {
    let rows: [(step: String, code: DiagnosticCode, says: String, line: UInt)] = [
      ("\"at\": \"1s\", \"do\": \"replace\"", .unknownChoice, "replaceMember", #line),
      ("\"at\": \"1s\", \"kind\": \"restart\"", .unknownKey, "write \"do\"", #line),
      ("\"do\": \"restart\"", .missingKey, "needs \"at\" or \"when\"", #line),
      (
        "\"at\": \"1s\", \"when\": { \"leaderElected\": 1 }, \"do\": \"restart\"",
        .conflictingKeys, "either", #line
      ),
      (
        "\"when\": { \"afterStep\": \"frist\" }, \"do\": \"restart\"", .unknownReference,
        "is not declared", #line
      ),
      (
        "\"at\": \"1s\", \"do\": \"removeMember\", \"target\": \"west-c\"", .unknownMember,
        "did you mean \"west-a\"", #line
      ),
      (
        "\"at\": \"1s\", \"do\": \"removeMember\", \"target\": \"west\"", .unknownMember,
        "a single member", #line
      ),
      (
        "\"at\": \"1s\", \"do\": \"addLearner\", \"region\": \"wset\"", .unknownRegion,
        "did you mean \"west\"", #line
      ),
      ("\"at\": \"1s\", \"do\": \"upgrade\"", .missingKey, "\"preset\" or \"preVote\"", #line),
      ("\"at\": \"1s\", \"do\": \"addMember\"", .missingKey, "region", #line),
      ("\"at\": \"1s\", \"do\": \"restart\", \"downfor\": \"1s\"", .unknownKey, "downFor", #line),
      (
        "\"at\": \"1s\", \"do\": \"restart\", \"takes\": \"1s\"", .unknownKey, "takes", #line
      ),
    ]
    for row in rows {
      let result = read(scenario(["steps": "[{ \(row.step) }]"]))
      let found = result.diagnostics.filter { $0.code == row.code }
      XCTAssertFalse(found.isEmpty, "\(row.step): \(result.diagnostics)", line: row.line)
      let words = Diagnostic.render(found, of: "test.json")
      XCTAssertTrue(words.contains(row.says), words, line: row.line)
    }
  }
}
