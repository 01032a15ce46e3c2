import FedsimJSON

/// A mark in a measurement file that keeps a row or a trial from being judged.
public enum Exemption: Hashable, Sendable {
  /// `"cpu_limited": true`: the times show the limit of the measuring machine.
  case cpuLimited
  /// `"not_judged": "reason"`.
  case notJudged(reason: String)

  /// The text that a report prints in place of the tolerance.
  public var note: String {
    switch self {
    case .cpuLimited: "limited by CPU"
    case .notJudged(let reason): reason
    }
  }

  /// The exemption of a count that has this mark; nil for `cpuLimited`, which covers only times.
  public var forCounts: Exemption? { self == .cpuLimited ? nil : self }
}

/// An entry of `known_misses`: a row that is known to be outside its tolerance.
public struct KnownMiss: Hashable, Sendable {
  /// The name of the row, as "<section>: <title>".
  public var row: String
  /// The recorded simulated value; nil if the event does not happen in the simulation.
  public var simulated: Double?
  public var reason: String

  public init(row: String, simulated: Double?, reason: String) {
    (self.row, self.simulated, self.reason) = (row, simulated, reason)
  }
}

extension MeasurementReading {
  /// Returns the mark of the object `node`; nil if it has none.
  mutating func exemption(_ node: JSONNode?) -> Exemption? {
    if let mark = node?["not_judged"] {
      if let reason = mark.string, !reason.allSatisfy(\.isWhitespace) {
        return .notJudged(reason: reason)
      }
      findings.add(.wrongType, "\"not_judged\" must be a text that gives a reason", at: mark.caret)
    }
    guard let mark = node?["cpu_limited"], mark.value != .bool(false) else { return nil }
    if mark.value == .bool(true) { return .cpuLimited }
    findings.add(.wrongType, "\"cpu_limited\" must be true or false", at: mark.caret)
    return nil
  }

  /// Returns the entries of the list `known_misses` in `root`.
  mutating func knownMisses(_ root: JSONNode) -> [KnownMiss] {
    guard let list = root["known_misses"] else { return [] }
    guard let entries = list.elements else {
      findings.add(
        .wrongType, "\"known_misses\" must be a list, not \(list.kindName)", at: list.caret)
      return []
    }
    return entries.compactMap { entry in
      guard let row = entry["row"]?.string, let simulated = entry["simulated"],
        let reason = entry["reason"]?.string, !reason.allSatisfy(\.isWhitespace)
      else {
        findings.add(
          .missingKey, "a known miss needs \"row\", \"simulated\" and \"reason\"", at: entry.caret,
          help: #"write { "row": "<section>: <title>", "simulated": 113, "reason": "..." }"#)
        return nil
      }
      let value = simulated.value == .null ? nil : number(simulated, in: -1e12...1e12)
      return KnownMiss(row: row, simulated: value, reason: reason)
    }
  }
}
