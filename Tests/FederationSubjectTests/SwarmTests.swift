import ConsensusTesting
import FedsimHostileWorld
import FedsimTestSupport
import XCTest

@testable import FedsimFederationSubject

/// Clusters that exchange their objects, in hostile worlds.
final class SwarmTests: XCTestCase {
  private func verdicts(
    _ strategy: FederationOptions.Strategy, seeds: ClosedRange<UInt64>
  ) throws -> [String?] {
    let configuration = FederationCheck.configuration
    let runner = FederationCheck.runner(FederationOptions(strategy), configuration)
    return try seeds.map { seed in
      let trial = FederationCheck.Source().plainTrial(seed: seed, FederationCheck.configuration)
      switch try runner.run(trial).verdict {
      case .pass, .unavailableByDesign: return nil
      case .violation(let finding): return "seed \(seed): \(finding.signature) \(finding.message)"
      case .undecided(let reason): return "seed \(seed): undecided, \(reason)"
      }
    }
  }

  /// Those that have a careless one beside them are tried together with it.
  func testWhatConvergesConverges() throws {
    try LongRun.require()
    let others = Set(FederationOptions.Strategy.allCases.compactMap(\.sound))
    for strategy in FederationOptions.Strategy.allCases
    where strategy.sound == nil && !others.contains(strategy) {
      for failure in try verdicts(strategy, seeds: 1...1) {
        XCTAssertNil(failure, strategy.rawValue)
      }
    }
  }

  /// Each fixture is a trial that once failed; its `message` says how.
  func testKeptTrialsPass() throws {
    try LongRun.require()
    let paths = Repository.files(
      below: "Tests/FederationSubjectTests/Fixtures", withExtension: "json")
    XCTAssertFalse(paths.isEmpty)
    for path in paths {
      let file = try FailureFile(json: Repository.text(of: path))
      let name = String(file.test.dropFirst("federation-".count))
      let options = FederationOptions(try XCTUnwrap(.init(rawValue: name)))
      XCTAssertEqual(try FederationCheck.runner(options).run(file.trial).verdict, .pass, path)
    }
  }

  /// Seeds as `fedsim check --federation` draws them.
  private static let varied: [FederationMutant: (seed: UInt64, promise: String)] = [
    .wavesAtOnce: (8_631_888_207_412_748, "K5"), .lostPod: (1_400_416_832_657_618, "K2"),
    .endlessPatience: (3_478_180_272_081_167, "K6"), .driftStays: (264_067_193_367_164, "F1"),
    .neverFenced: (594_116_602_543_408, "F12"), .lateResends: (2_752_470_544_333_067, "L8"),
    .noSoak: (3_045_933_958_955_360, "K5"), .agentsKeepUnlisted: (6_717_404_888_216_029, "F21"),
    .unlimitedCalls: (3_926_827_224_394_122, "F20"), .numbersAnew: (3_045_933_958_955_360, "K7"),
    .forgetfulGossip: (4_774_527_151_250_164, "F2"),
    .ignoredReadiness: (7_902_454_437_570_247, "K5"),
    .staleReadiness: (6_069_618_087_842_749, "K1"),
  ]

  func testVariedTrialsFindEachFaultByItsPromise() throws {
    try LongRun.require()
    for strategy in FederationOptions.Strategy.allCases {
      guard let (seed, promise) = strategy.mutant.flatMap({ Self.varied[$0] }),
        let sound = strategy.sound
      else {
        continue
      }
      let trial = FederationCheck.trial(seed: seed)
      let verdicts = try [strategy, sound].map {
        try FederationCheck.runner(FederationOptions($0)).run(trial).verdict
      }
      guard case .violation(let finding) = verdicts[0] else { return XCTFail("\(strategy) passes") }
      XCTAssertEqual(finding.invariant, promise)
      XCTAssertEqual(verdicts[1], .pass, "\(sound)")
    }
  }

  func testAStatusThatIgnoresPodsIsFound() throws {
    let trial = FederationCheck.trial(seed: 4_896_951_129_327_996)
    let result = try FederationCheck.runner(FederationOptions(.init(.ignoredReadiness))).run(trial)
    guard case .violation(let finding) = result.verdict else { return XCTFail("The trial passes.") }
    XCTAssertEqual(finding.signature, "safety/K1/unready")
  }

  /// In this trial, a report of ready pods commits just after the hub has deleted its Work.
  func testTheHubCountsNoPodsOfADeletedWork() throws {
    let trial = FederationCheck.trial(seed: 1_781_238_554_788_225)
    let result = try FederationCheck.runner(FederationOptions(.init(.pods))).run(trial)
    XCTAssertEqual(result.verdict, .pass)
  }

  func testCarelessnessIsFound() throws {
    try LongRun.require()
    let seeds: [FederationMutant: UInt64] = [
      .naiveMirror: 7_961_533_290_948_888,
      .gullibleGossip: 2_973_361_203_022_229, .gulliblePush: 6_978_315_891_411_973,
      .mirrorKeepsUnlisted: 6_739_504_696_133_290, .mirrorStopsWhenGone: 8_051_886_964_090_598,
      .mirrorRunsAhead: 6_667_151_256_035_311, .secretsForAll: 8_328_044_310_622_146,
      .deadEndpoints: 4_110_908_459_092_954, .precedenceByArrival: 6_650_956_243_862_878,
      .threeTries: 8_695_963_948_812_674, .lastingBackoff: 1_239_684_077_360_376,
      .trustsCache: 1_508_159_136_711_159,
      .halfTransactions: 6_667_151_256_035_311, .informersKeepGone: 5_381_428_104_393_469,
      .hastyMoves: 6_192_329_970_894_723,
      .droppedTurns: 2_251_485_875_746_317,
      .unwrittenLeases: 5_812_657_690_443_681,
      .givenUpForGood: 6_537_405_212_832_481,
      .keptOnReturn: 4_354_640_771_482_969,
      .hubKeepsServices: 6_537_405_212_832_481,
      .hastyFinalizers: 4_238_687_804_918_992, .lostOrphans: 4_238_687_804_918_992,
    ]
    for strategy in FederationOptions.Strategy.allCases {
      guard let sound = strategy.sound, let mutant = strategy.mutant, Self.varied[mutant] == nil
      else { continue }
      let seed = try XCTUnwrap(seeds[mutant], "\(strategy)")
      XCTAssertNotEqual(try verdicts(strategy, seeds: seed...seed), [nil], "\(strategy)")
      XCTAssertEqual(try verdicts(sound, seeds: seed...seed), [nil], "\(sound)")
    }
  }

  /// What is checked happens, too: a run that provokes nothing shows nothing.
  func testRunsProvokeWhatIsChecked() throws {
    try LongRun.require()
    var (deletions, cursors, converged, withdrawn, agreed) = (0, 0, 0, 0, 0)
    let options = FederationOptions(.peerWatch)
    for seed: UInt64 in [1, 2, 3, 1_508_159_136_711_159] {
      let trial = FederationCheck.Source().plainTrial(seed: seed, FederationCheck.configuration)
      var world = try World(
        FederationUnderTest.self, trial, options: options,
        observer: BothObservers(
          ObjectInvariants(trial, options), ServiceInvariants(trial, options)))
      XCTAssertEqual(world.run().verdict, .pass, "seed \(seed)")
      let (objects, services) = (world.observer.first.witnessed, world.observer.second.witnessed)
      deletions += objects.deletions
      cursors += objects.cursors
      converged += objects.converged
      withdrawn += services.withdrawn
      agreed += services.agreed
    }
    XCTAssertEqual(converged, 4)
    XCTAssertEqual(agreed, 4)
    for (name, count) in [
      ("deletions", deletions), ("cursors", cursors), ("withdrawn clusters", withdrawn),
    ] { XCTAssertGreaterThan(count, 0, name) }
  }
}
