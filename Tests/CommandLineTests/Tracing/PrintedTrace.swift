import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

/// The JSON document of `fedsim trace`.
struct PrintedTrace: Decodable {
  struct Step: Decodable {
    var kind, text: String
    var from, to: String?
    var start, end: Int64
    var lost, awaited: Bool
  }
  struct Lane: Decodable { var name, role: String }
  struct Quorum: Decodable {
    var leader: String
    var members: [String]
    var voters: Int
  }

  struct Arrival: Decodable {
    var cluster: String
    var lag: Int64?
  }
  struct Harm: Decodable {
    var row: String
    var value: Int64
    var recovered: Bool
  }

  var answer, notes: [String]
  var subject: String
  var arrivals: [Arrival]?
  var committed: Int64?
  var downtimes: [Harm]?
  var cluster: String
  var lanes: [Lane]
  var steps: [Step]
  var start, end: Int64
  var region, error, winner: String?
  var quorum: Quorum?
  var leaderless: Int64?
  var failedCampaigns: [String: Int]?

  var conclusion: String { answer.joined(separator: " ") }
  /// The steps that the result waited for.
  var awaited: [Step] { steps.filter(\.awaited).sorted { ($0.start, $0.end) < ($1.start, $1.end) } }

  /// Traces `scenario` with `options`. Returns nil if it lacks the subject.
  static func of(_ scenario: String, _ options: [String] = []) throws -> PrintedTrace? {
    guard let json = try text(of: scenario, options + ["--format", "json"]) else { return nil }
    return try JSONDecoder().decode(PrintedTrace.self, from: Data(json.utf8))
  }

  /// Returns what the trace of `scenario` prints, in the release build if there is one. Returns nil
  /// if the scenario lacks the subject.
  static func text(of scenario: String, _ options: [String] = []) throws -> String? {
    var (status, printed, complained): (Int32, String, String) = (0, "", "")
    if Programs.hasRelease {
      try withFolder { folder in
        try write(scenario, to: "\(folder)/in")
        let command = "fedsim trace - \(options.joined(separator: " ")) <in >out"
        (status, complained) = try Programs.release().run(command, in: folder)
        printed = try read("\(folder)/out")
      }
    } else {
      let stage = Stage(input: scenario)
      status = stage.run(["trace", "-"] + options).rawValue
      (printed, complained) = (stage.printed, stage.complained)
    }
    if status == ExitCode.badInput.rawValue, complained.contains("Error: '-' has no ") {
      return nil
    }
    XCTAssertEqual(status, 0, "\(options)\n\(scenario)\n\(complained.suffix(2_000))")
    return printed
  }
}
