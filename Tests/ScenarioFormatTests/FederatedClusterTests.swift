import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimScenarioFormat
import XCTest

/// Kubernetes clusters under a federation or a GitOps tool.
final class FederatedClusterTests: XCTestCase {
  private func read(_ rest: String) -> (plan: Plan?, messages: [String]) {
    let yaml = """
      kubernetes:
        - { name: hub, controlPlane: "aws:us-east-1", nodes: 0 }
        - { name: us, controlPlane: "aws:us-west-2", nodes: 4 }
        - { name: eu, controlPlane: "aws:eu-west-1", nodes: 2 }
      \(rest)
      """
    let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "test.yaml")
    return (read.plan, read.diagnostics.map(\.message))
  }

  private let shop: String = "services: [{ name: shop, replicas: 300 }]\n"
  private let karmada: String = "federation: { preset: karmada-pull }\n"

  func testAStepGoesToTheHubOrToGitUnlessItNamesACluster() throws {
    let steps = """
      steps: [{ at: 1s, do: updateDeployment }, { at: 2s, do: updateDeployment, group: eu },
        { at: 3s, do: createDeployment, name: job, replicas: 6 }]
      faults: [{ at: 9s, kind: regionLoss, region: "aws:eu-west-1" }]
      """
    let (hub, git) = (
      read(shop + karmada + steps), read(shop + "gitops: { tool: argocd }\n" + steps)
    )
    XCTAssertEqual(hub.messages + git.messages, [])
    XCTAssertEqual(hub.plan?.steps.map(\.route), [.hub, .direct, .hub])
    XCTAssertEqual(hub.plan?.federation?.placement.division, .divided)
    XCTAssertEqual(hub.plan?.federation?.placement.weights, [1: 4, 2: 2])
    XCTAssertEqual(hub.plan?.kubernetes[0].userRegions.count, 3)
    XCTAssertEqual(git.plan?.steps.map(\.route), [.git, .direct, .git])
    XCTAssertEqual(git.plan?.steps[2].rollouts.map(\.change.replicas), [4, 2])
    XCTAssertEqual(git.plan?.managementCluster, 0)
    XCTAssertEqual(hub.plan?.loadSignature, git.plan?.loadSignature)
  }

  func testServicesMayStandInTheFederation() {
    let inner = read("federation: { preset: ocm, services: [{ name: shop, replicas: 300 }] }")
    XCTAssertEqual(inner.messages, [])
    let outer = read(shop + "federation: { preset: ocm }")
    XCTAssertEqual(inner.plan?.scenarioDigest, outer.plan?.scenarioDigest)
  }

  func testCombinationsThatCannotWorkAreReported() {
    let crash = "faults: [{ at: 1s, kind: crash, process: agent, target: us/leader }]"
    let cases: [(rest: String, message: String)] = [
      ("federation: { preset: ocm, hub: central }", "\"central\" is not declared"),
      (shop + "federation: { preset: ocm, hub: us }", "a hub runs no pods"),
      (shop + "federation: { preset: ocm, hub: us }", "\"hub\" has no nodes for the pods"),
      (karmada + "groups: [{ name: g, members: { \"aws:us-east-1\": 1 } }]", "must name its hub"),
      (karmada + "gitops: { tool: flux }", "cannot be used with a federation that has a hub"),
      ("gitops: { tool: argocd, cluster: central }", "\"central\" is not declared"),
      ("gitops: { tool: flux, selfHeal: true }", "has no effect with Flux"),
      ("gitops: { webhook: true }", "tool"),
      ("gitops: { tool: flux }\ngroups: [{ name: g, perRegion: 1 }]", "deploys nothing to"),
      (
        shop + "federation: { preset: ocm, placement: { capacity: { us: 1, eu: 2 } } }", "only 3 of"
      ),
      (shop + "federation: { preset: ocm, placement: { weights: { us: 0, eu: 0 } } }", "only 0 of"),
      ("federation: { preset: karmada-push }\n" + crash, "the target runs no agent"),
      ("gitops: { tool: argocd }\n" + crash, "the target runs no agent"),
      (karmada + crash.replacing("crash", with: "pause, for: 1s"), "cannot be paused"),
      (shop + karmada + "steps: [{ at: 1s, do: updateDeployment, name: shpo }]", "\"shpo\" is not"),
      (
        shop + karmada
          + "steps: [{ at: 1s, do: deleteDeployment }, { at: 2s, do: updateDeployment }]",
        "does not exist at this time"
      ),
      (
        karmada + "services: [{ name: a, replicas: 3, regions: [\"aws:eu-west-1\"] }]", "with a hub"
      ),
    ]
    for (rest, message) in cases {
      let messages = read(rest).messages
      XCTAssertTrue(messages.contains { $0.contains(message) }, "\(rest): \(messages)")
    }
  }
}
