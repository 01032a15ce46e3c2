import FedsimFederation
import FedsimFederationSubject
import FedsimTestSupport
import XCTest

/// The campaigns of `fedsim check` find no violation in the code without mutants.
final class CampaignTests: XCTestCase {
  func testRaftPassesAThousandTrials() throws {
    try checkCampaign(of: 1_000, options: "")
  }

  func testEveryFederationDesignPassesAHundredTrials() throws {
    for design in FederationDesign.allCases {
      try checkCampaign(of: 100, options: "--federation \(design.rawValue)")
    }
  }

  func testEveryStrategyThatPromisesConvergenceHasADesign() {
    for strategy in FederationStrategy.allCases {
      let promisesConvergence =
        switch strategy {
        case .peerWatch, .broker, .hubPull, .hubPush, .snapshotDiff, .gossip: true
        case .naiveMirror: false
        }
      XCTAssertEqual(FederationDesign(rawValue: strategy.rawValue) != nil, promisesConvergence)
    }
  }

  /// The exit code is also nonzero if a trial is undecided, or if too few situations are covered.
  private func checkCampaign(of trials: UInt64, options: String) throws {
    let command = "fedsim check --runs \(Seeds.range(trials).count) \(options)"
    let result = try Programs.release().run(command)
    XCTAssertEqual(result.status, 0, "\(command)\n\(result.output)")
  }
}
