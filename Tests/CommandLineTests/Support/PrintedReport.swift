import FedsimTestSupport
import Foundation
import XCTest

/// What `fedsim run` says about one scenario, in the terminal and in its result file.
struct PrintedReport: Decodable {
  struct Period: Decodable { let faults: [Int] }

  struct Cell: Decodable {
    let id: String
    let status: String
    let unit: String
    let value: Int64?
    let worstPeriod: Period?
  }

  struct Cause: Decodable {
    struct Part: Decodable {
      let cause: String
      let setting: String?
      let amount: Int64
      let overlap: Int64
    }

    let row: String
    let unit: String
    let main: Int
    let sentence: String
    let kind: String
    let period: Period?
    let parts: [Part]

    var total: Int64 { parts.reduce(0) { $0 + $1.amount } }
  }

  private struct Metric: Decodable {
    struct Seed: Decodable { let value: Int64? }

    let id: String
    let perSeed: [Seed]?
  }

  private let metrics: [Metric]
  let scorecard: [Cell]
  let harms: [String]
  let verdict: [String]
  let causes: [Cause]
  /// The default terminal report.
  private(set) var screen: String = ""
  /// The report of `--chart answer`, which has the whole verdict.
  private(set) var answer: String = ""

  private enum CodingKeys: CodingKey { case metrics, scorecard, harms, verdict, causes }

  /// Runs the scenario `yaml` with the fastest build that is available.
  static func of(_ yaml: String, _ overrides: [String] = [], seed: UInt64 = 1) throws -> Self {
    let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).json")
    defer { try? FileManager.default.removeItem(at: path) }
    let arguments =
      ["run", "-", "--seeds", "\(seed)..\(seed)", "--export", "json=\(path.path)"]
      + overrides.flatMap { ["--set", $0] }
    let screen = try Programs.fastest().output(of: arguments, input: yaml)
    var report = try JSONDecoder().decode(Self.self, from: Data(contentsOf: path))
    report.screen = String(decoding: screen, as: UTF8.self)
    report.answer = String(
      decoding: try Programs.fastest().output(
        of: ["report", path.path, "--chart", "answer"], input: ""), as: UTF8.self)
    return report
  }

  subscript(id: String) -> Cell? { scorecard.first { $0.id == id } }

  /// Returns the values of the metric `id` for all of its labels.
  func values(of id: String) -> [Int64] {
    metrics.filter { $0.id == id }.flatMap { $0.perSeed ?? [] }.compactMap(\.value)
  }

  /// The lead and the list items of the whole verdict, each as one line.
  var findings: [String] {
    let lines = (answer.split(separator: "\n\n").last ?? "").split(separator: "\n")
    var found: [String] = [""]
    for (index, line) in lines.enumerated() {
      let isInLead = found.count == 1 && (index == 0 || !lines[index - 1].hasSuffix("."))
      if line.hasPrefix("- ") {
        found.append("")
      } else if !isInLead,
        !line.hasPrefix("  ")
      {
        break
      }
      found[found.count - 1] += (found.last == "" ? "" : " ") + line.drop { "- ".contains($0) }
    }
    return found
  }

  func cause(of row: String) -> Cause? { causes.first { $0.row == row } }
}
