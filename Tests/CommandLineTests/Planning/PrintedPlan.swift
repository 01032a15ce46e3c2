import FedsimTestSupport
import XCTest

/// The first screen of a plan for Kubernetes, which needs fewer runs than its JSON.
struct PrintedPlan {
  /// The name of the recommended design; nil if there is none.
  let winner: String?
  /// The verdict on one line.
  let verdict: String

  /// Runs the plan in `folder`, where it keeps its runs and saves its scenarios as `saving`.
  init(_ options: String, saving: String = "plan", in folder: String) throws {
    let (status, output) = try Programs.release().run(
      "fedsim plan \(options) --keep runs --save \(saving) 2>errors", in: folder)
    winner = output.firstMatch(of: /\n(\S+) +recommended\n/).map { String($0.1) }
    XCTAssertEqual(status, winner == nil ? 1 : 0, options + ((try? read("\(folder)/errors")) ?? ""))
    let block = output.split(separator: "\n\n").dropLast().last ?? ""
    let words = block.split(whereSeparator: \.isWhitespace).filter { $0 != "-" }
    XCTAssertLessThanOrEqual(words.count, 120, output)
    verdict = words.joined(separator: " ")
  }
}
