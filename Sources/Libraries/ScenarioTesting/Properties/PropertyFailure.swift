internal import FedsimText

/// The smallest case of `forAll` that fails. Its description is the report.
public struct PropertyFailure: Error, CustomStringConvertible {
  /// The error that the property threw for the smallest case.
  public let error: any Error
  /// The value of `FEDSIM_SEED` that repeats the failure and its shrinking.
  public let seed: UInt64
  /// The values of the smallest case as text, in the order in which they were drawn.
  public let values: [String]
  /// The paths of the saved scenarios: the one that failed, or else all that the case ran.
  public let savedFiles: [String]
  public let description: String

  init(
    _ smallest: PropertyRunner.Failure, shrunkFrom first: PropertyRunner.Failure, attempts: Int,
    site: PropertySite, folder: String?
  ) {
    error = smallest.error
    seed = smallest.draws.seed
    values = smallest.draws.descriptions
    var lines = ["\(site.fileID):\(site.line): the property fails", "\(error)", ""]
    if !values.isEmpty { lines.append("values    " + values.joined(separator: ", ")) }
    if first.draws.descriptions != values {
      let original = first.draws.descriptions.joined(separator: ", ")
      lines.append("shrunk    in \(attempts) \(attempts == 1 ? "case" : "cases") from \(original)")
    }
    if attempts == PropertyRunner.shrinkLimit {
      lines.append("note      shrinking has reached its limit, so a smaller case may fail too")
    }
    let failing = (error as? ScenarioError)?.replay
    let replays = failing.map { [$0] } ?? smallest.runs
    var saved: [String] = []
    for (index, replay) in replays.enumerated() {
      let path = site.savedFile(number: replays.count > 1 ? index + 1 : nil, in: folder)
      do {
        lines.append("run       " + (try replay.save(to: path)))
        saved.append(path)
      } catch {
        lines.append("note      the scenario is not saved, because \(path) cannot be written")
      }
    }
    if failing == nil, !saved.isEmpty {
      lines.append("note      only the test makes the check that failed, so fedsim run may pass")
    }
    lines.append("rerun     FEDSIM_SEED=\(seed) \(site.command)")
    savedFiles = saved
    description = lines.joined(separator: "\n")
  }
}

/// The test that has called `forAll`.
struct PropertySite {
  let function: String
  let fileID: String
  let filePath: String
  let line: Int

  private var name: String { String(function.prefix { $0.isLetter || $0.isNumber || $0 == "_" }) }

  /// The text from which the seeds are derived.
  var key: String { "\(fileID).\(name)" }

  /// The command that runs the test again.
  var command: String {
    #if DEBUG
      "swift test --filter \(shellQuoted(name))"
    #else
      "swift test -c release -Xswiftc -enable-testing --filter \(shellQuoted(name))"
    #endif
  }

  /// Returns the path of a saved scenario, which has a `number` if it is one of several.
  func savedFile(number: Int?, in folder: String?) -> String {
    let testFile = fileID.split(separator: "/").last?.prefix { $0 != "." } ?? ""
    let file = (name.isEmpty ? "property" : name) + (number.map { "-\($0)" } ?? "") + ".yaml"
    return Outside.path("\(folder ?? "Fixtures/\(testFile)")/\(file)", besides: filePath)
  }
}
