import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

/// The JSON document of `fedsim trace`.
package struct PrintedTrace: Decodable {
  package struct Step: Decodable {
    package var kind, text: String
    package var from, to: String?
    package var start, end: Int64
    package var lost, awaited: Bool
  }
  package struct Lane: Decodable { package var name, role: String }
  package struct Quorum: Decodable {
    package var leader: String
    package var members: [String]
    package var voters: Int
  }

  package struct Arrival: Decodable {
    package var cluster: String
    package var lag: Int64?
  }
  package struct Harm: Decodable {
    package var row: String
    package var value: Int64
    var recovered: Bool
  }

  package var answer, notes: [String]
  package var subject: String
  package var arrivals: [Arrival]?
  package var committed: Int64?
  package var downtimes: [Harm]?
  package var cluster: String
  package var lanes: [Lane]
  package var steps: [Step]
  package var start, end: Int64
  package var region, error, winner: String?
  package var quorum: Quorum?
  package var leaderless: Int64?
  package var failedCampaigns: [String: Int]?

  package var conclusion: String { answer.joined(separator: " ") }
  /// The steps that the result waited for.
  package var awaited: [Step] {
    steps.filter(\.awaited).sorted { ($0.start, $0.end) < ($1.start, $1.end) }
  }

  /// Traces `scenario` with `options`. Returns nil if it lacks the subject.
  package static func of(_ scenario: String, _ options: [String] = []) throws -> PrintedTrace? {
    guard let json = try text(of: scenario, options + ["--format", "json"]) else { return nil }
    return try JSONDecoder().decode(PrintedTrace.self, from: Data(json.utf8))
  }

  /// Returns what the trace of `scenario` prints, in the release build if there is one. Returns nil
  /// if the scenario lacks the subject.
  package static func text(of scenario: String, _ options: [String] = []) throws -> String? {
    let arguments = ["trace", "-"] + options
    let (status, output, complained) = try Programs.fastest().run(
      arguments: arguments, input: Array(scenario.utf8))
    if status == ExitCode.badInput.rawValue, complained.contains("Error: '-' has no ") {
      return nil
    }
    XCTAssertEqual(status, 0, "\(options)\n\(scenario)\n\(complained.suffix(2_000))")
    return String(decoding: output, as: UTF8.self)
  }
}
