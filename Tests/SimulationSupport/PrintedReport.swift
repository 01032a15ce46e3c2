import FedsimTestSupport
import Foundation
import XCTest

/// What `fedsim run` says about one scenario, in the terminal and in its result file.
package struct PrintedReport: Decodable {
  package struct Period: Decodable { package let faults: [Int] }

  package struct Cell: Decodable {
    package let id: String
    package let status: String
    package let unit: String
    package let value: Int64?
    package let worstPeriod: Period?
  }

  package struct Cause: Decodable {
    package struct Part: Decodable {
      package let cause: String
      package let kind: String
      package let setting: String?
      package let amount: Int64
      package let overlap: Int64
    }

    package let row: String
    package let unit: String
    package let main: Int
    package let sentence: String
    package let kind: String
    package let period: Period?
    package let parts: [Part]

    package var total: Int64 { parts.reduce(0) { $0 + $1.amount } }
  }

  private struct Metric: Decodable {
    struct Seed: Decodable { let value: Int64? }

    let id: String
    let perSeed: [Seed]?
  }

  private let metrics: [Metric]
  package let scorecard: [Cell]
  package let harms: [String]
  package let verdict: [String]
  package let causes: [Cause]
  /// The default terminal report.
  package private(set) var screen: String = ""
  /// The report of `--chart answer`, which has the whole verdict.
  package private(set) var answer: String = ""

  private enum CodingKeys: CodingKey { case metrics, scorecard, harms, verdict, causes }

  /// Runs the scenario `yaml` with the fastest build that is available.
  package static func of(_ yaml: String, _ overrides: [String] = [], seed: UInt64 = 1) throws
    -> Self
  {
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

  package subscript(id: String) -> Cell? { scorecard.first { $0.id == id } }

  /// Returns the values of the metric `id` for all of its labels.
  package func values(of id: String) -> [Int64] {
    metrics.filter { $0.id == id }.flatMap { $0.perSeed ?? [] }.compactMap(\.value)
  }

  /// The lead and the list items of the whole verdict, each as one line.
  package var findings: [String] {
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

  package func cause(of row: String) -> Cause? { causes.first { $0.row == row } }
}

extension XCTestCase {
  /// Returns the verdict of the first screen on one line, without the bars of its list.
  package func printedVerdict(_ yaml: String, _ command: String = "run", _ options: String...)
    throws
    -> String
  {
    let output = try Programs.fastest().output(of: [command, "-"] + options, input: yaml)
    let paragraph = String(decoding: output, as: UTF8.self).split(separator: "\n\n").last ?? ""
    return String(paragraph.replacing(/[\s#]+/, with: " "))
  }
}
