import FedsimJSON
import FedsimResults
import FedsimSimKernel

extension [Outcome] {
  /// Whether the clients of all scenarios ask for the same, whatever their settings.
  package var haveSameDemand: Bool { allSatisfy { $0.hasSameDemand(as: self[0]) } }

  /// Whether the scenarios ask for the same faults, whatever those hit in each design. They do if
  /// they write them alike, or if they resolve to the same.
  package var haveSameFaults: Bool {
    if let written = common(\.writtenFaults), written != nil { return true }
    return allSatisfy { $0.faultSignature != nil }
      ? common(\.faultSignature) != nil : common { $0.faults.map(\.schedule) } != nil
  }

  /// Whether one row of a chart can show the faults and steps of all scenarios.
  package var haveSameTimeline: Bool {
    haveSameFaults && common { ($0.faults + $0.steps).map { [$0.start, $0.end] } } != nil
      && common { $0.steps.map(\.text) } != nil
  }
}

extension Outcome {
  /// The scenario as it was given; nil if the result lacks it.
  package var parsedDocument: JSONNode? { try? JSONParser.parseStrictly(Array(document.utf8)) }

  /// The faults and the steps that destroy members as the scenario has them, without their order
  /// and that of their keys; nil if the result lacks its scenario.
  fileprivate var writtenFaults: [String]? {
    guard let root = parsedDocument else { return nil }
    let mishaps = (root["steps"]?.elements ?? []).filter {
      ["destroy", "loseForever"].contains($0["do"]?.string)
    }
    let faults = root["faults"].map { $0.elements ?? [$0] } ?? []
    return (faults + mishaps).map { $0.text(.file) }.sorted()
  }
}

extension Outcome.FaultSummary {
  /// The fault with only its text, its start, and its end if it lasts for some time.
  fileprivate var schedule: Self {
    Self(text: text, start: start, end: end ?? 0 > start ?? .max ? end : nil)
  }
}
