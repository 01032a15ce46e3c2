import FedsimTestSupport
import Foundation
import XCTest

/// Rewrites the simulated values that measurement files record for their known misses. It adds and
/// removes no miss, because each one needs a reason that a person has written.
enum KnownMisses {
  /// Whether `.ci/update --known-misses` is running.
  static var isUpdating: Bool {
    ProcessInfo.processInfo.environment["FEDSIM_UPDATE_MISSES"] == "1"
  }

  private typealias Object = [String: Any]

  /// Updates the files directly in `folder`, which is relative to the repository's root.
  static func update(in folder: String) throws {
    for path in Repository.files(below: folder, withExtension: "json")
    where !path.dropFirst(folder.count + 1).contains("/") {
      let text = try Repository.text(of: path)
      guard text.contains("\"known_") else { continue }
      let file = Repository.root.appending(path: path).path
      let report = try Programs.release().output(of: ["calibrate", file, "--format", "json"])
      try Pinned.write(updated(text, from: String(decoding: report, as: UTF8.self)), to: path)
    }
  }

  /// Returns the measurement `text` with the values of the calibration `report` for each known miss
  /// that has moved. The layout of the text is kept.
  static func updated(_ text: String, from report: String) throws -> String {
    let files = try object(report).values.flatMap { $0 as? [Object] ?? [] }
    var text = text
    for row in files.flatMap({ $0["rows"] as? [Object] ?? [] })
    where row["outside"] as? Bool == true && !(row["knownMiss"] is String) {
      guard let section = row["section"], let title = row["title"],
        let name = text.firstRange(of: "\"\(section): \(title)\""),
        let old = text[name.upperBound...].firstMatch(of: /"simulated": *([^,}\s]+)/)?.output.1
      else { continue }
      let value = (row["simulated"] as? Double).map { "\($0)" } ?? "null"
      text.replaceSubrange(old.startIndex..<old.endIndex, with: value)
    }
    let deviating = (try object(text)["throughput"] as? [Object] ?? [])
      .filter { $0["known_deviation"] != nil }
    let rates = files.flatMap { $0["throughput"] as? [Object] ?? [] }
    for (index, entry) in deviating.enumerated() {
      guard let measured = entry["ops_per_s"] as? Double,
        let row = rates.first(where: { abs(($0["measuredRate"] as? Double ?? 0) - measured) < 0.1 }
        ),
        row["outside"] as? Bool == true, let simulated = row["simulatedRate"] as? Double
      else { continue }
      let old = text.matches(of: /"error": *([^,}\s]+)/)[index].output.1
      let error = ((simulated / measured - 1) * 100).rounded() / 100
      text.replaceSubrange(old.startIndex..<old.endIndex, with: "\(error)")
    }
    return text
  }

  private static func object(_ text: String) throws -> Object {
    try XCTUnwrap(JSONSerialization.jsonObject(with: Data(text.utf8)) as? Object)
  }
}
