import Foundation
import XCTest

@testable import ConsensusTesting

/// A register store in the first node's memory, with a hook through which a test injects
/// misbehavior.
struct Quirky: SimulatedNode {
  /// Called before each response with the number of the call. A non-nil result replaces the reply.
  typealias Options = @Sendable (Int, ClientCommand, inout NodeIO<Payload>) -> ClientReply?

  struct Payload: SimPayload { func combine(into digest: inout RunDigest) {} }

  static let lies: Options = { calls, _, _ in calls > 3 ? .value(77) : nil }

  private let quirk: Options
  private var values: [Int: Int64] = [:]
  private var calls = 0

  init(
    id: NodeID, peers: [NodeID], options: @escaping Options, image: DurableImage,
    io: inout NodeIO<Payload>
  ) { quirk = options }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    guard case .client(let request) = event else { return }
    guard io.id.index == 0 else { return io.reply(.notLeader(hint: NodeID(0)), to: request.id) }
    calls += 1
    io.reply(quirk(calls, request.command, &io) ?? execute(request.command), to: request.id)
  }

  private mutating func execute(_ command: ClientCommand) -> ClientReply {
    guard let key = command.key else { return command == .openSession ? .session(1) : .unsupported }
    guard let value = command.written else { return .value(values[key]) }
    values[key] = value
    return .done
  }
}

/// A small campaign for `Quirky`, isolated from the process's environment variables.
struct QuirkyCampaign {
  var configuration = SimulationConfiguration()
  var environment: [String: String] = [:]
  var quirk: Quirky.Options
  let site: TestSite

  init(function: String = #function, _ quirk: @escaping Quirky.Options = { _, _, _ in nil }) {
    self.quirk = quirk
    site = TestSite(function: function, fileID: #fileID, filePath: "/Tests.swift", line: 1)
    configuration.fixtures = .none
    configuration.faultKinds = []
    configuration.shrinkLimit = 40
    configuration.systemClockPause = nil
    configuration.load = ClientLoad(operations: 5, swapWeight: 0)
  }

  @discardableResult func run() throws -> SimulationSummary {
    let runner = TrialRunner.of(Quirky.self, options: quirk, configuration)
    var campaign = Campaign(runner, configuration, site, try Surroundings(environment))
    try campaign.run(5)
    return campaign.summary
  }

  func failure<Failure>(_: Failure.Type = Counterexample.self) throws -> Failure {
    var found: (any Error)?
    XCTAssertThrowsError(try run()) { found = $0 }
    return try XCTUnwrap(found as? Failure, "\(found as Any)")
  }

  /// Keeps fixtures until `test` is over.
  mutating func keepFixtures(during test: XCTestCase) {
    let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    configuration.fixtures = .folder(folder.path)
    test.addTeardownBlock { try? FileManager.default.removeItem(at: folder) }
  }
}

/// The default trials, changed by `edit`.
struct EditedSource: TrialSource {
  var edit: @Sendable (inout Trial) -> Void = { _ in }

  func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
    var trial = DefaultTrialSource().trial(seed: seed, configuration)
    edit(&trial)
    return trial
  }
}

func assertMentions(
  _ value: Any, _ part: String, file: StaticString = #filePath, line: UInt = #line
) {
  XCTAssertTrue("\(value)".contains(part), "no '\(part)' in \(value)", file: file, line: line)
}

/// Asserts that the summary has `part`, wherever its lines are broken.
func assertSummary(
  _ summary: SimulationSummary, mentions part: String, file: StaticString = #filePath,
  line: UInt = #line
) {
  assertMentions(summary.description.replacing("\n  ", with: " "), part, file: file, line: line)
}
