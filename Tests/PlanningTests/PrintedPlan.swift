import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The first screen of a plan for Kubernetes, which needs fewer runs than its JSON.
struct PrintedPlan {
  /// The name of the recommended design; nil if there is none.
  let winner: String?
  /// The verdict on one line.
  let verdict: String

  /// How the conditions of a result begin, to which the limit on words does not apply.
  private static let conditions: [String] = [
    "Also ", "That needs", "The downtimes rely", "Data is replicated", "An outage loses",
    "A partition that", "The plan assumes", "The recommendation holds", "The database must",
    "The application has no", "This assumes", "Users in an isolated",
  ]

  /// Runs the plan in `folder`, where it keeps its runs and saves its scenarios as `saving`.
  init(_ options: String, saving: String = "plan", in folder: String) throws {
    let (status, output) = try Programs.release().run(
      "fedsim plan \(options) --keep runs --save \(saving) 2>errors", in: folder)
    winner = output.firstMatch(of: /\n(\S+) +recommended\n/).map { String($0.1) }
    XCTAssertEqual(status, winner == nil ? 1 : 0, options + ((try? read("\(folder)/errors")) ?? ""))
    let block = output.split(separator: "\n\n").dropLast().last ?? ""
    let words = block.split(whereSeparator: \.isWhitespace).filter { $0 != "-" }
    let reasons = block.split(separator: "\n- ").filter {
      !Self.conditions.contains(where: $0.hasPrefix)
    }
    let length = reasons.flatMap { $0.split(whereSeparator: \.isWhitespace) }.count
    XCTAssertLessThanOrEqual(length, 120, output)
    verdict = words.joined(separator: " ")
    // The saved trials show whether the winner's downtime rests on a promotion.
    guard let winner else { return }
    let trials = try Programs.release().run("cat \(saving)/\(winner)/*", in: folder).output
    if trials.contains("promoteAfter") {
      XCTAssertTrue(verdict.contains("manual promotion"), output)
    }
  }
}
