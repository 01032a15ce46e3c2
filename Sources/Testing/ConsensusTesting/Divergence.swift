import HostileWorld

/// Finds where two runs of the same trial part.
enum Divergence {
  /// All that digests tell.
  static let unexplained = finding("the same trial went two ways", at: nil)

  /// `record` runs the trial once more; nil if it cannot.
  static func finding(_ record: () -> RunResult?) -> Finding {
    // What a run draws for itself may be the same twice by chance.
    for _ in 0..<8 {
      guard let first = record(), let second = record() else { return unexplained }
      if let found = finding(first, second) { return found }
    }
    return finding(
      "the same trial went two ways, and always the same one while it was watched", at: nil)
  }

  /// Nil if they went the same way.
  private static func finding(_ first: RunResult, _ second: RunResult) -> Finding? {
    let same = zip(first.trace, second.trace).prefix { $0 == $1 }.count
    let payloads = zip(first.arrivals, second.arrivals).first { $0 != $1 }?.0
    if let payloads, payloads.record <= same {
      let record = first.trace[payloads.record - 1]
      return finding(
        "the same trial went two ways: \(record.text) from \(name(record.peer)) to "
          + "\(name(record.node)) at \(record.time.text) has another content each time", at: record)
    }
    guard same < max(first.trace.count, second.trace.count) else {
      guard first.digest != second.digest else { return nil }
      return finding(
        "the same trial went two ways, although its story is the same: files or draws differ",
        at: nil)
    }
    func text(_ records: [TraceRecord]) -> String {
      guard same < records.count else { return "nothing more" }
      let record = records[same]
      let place = [record.node.map { "\($0)" }, record.peer.map { "\($0)" }].compactMap { $0 }
      return "\(record.time.text) \(place.joined(separator: " ")) \(record.kind.rawValue) "
        + record.text
    }
    return finding(
      "the same trial went two ways: after \(same) steps\n  once   \(text(first.trace))\n"
        + "  again  \(text(second.trace))",
      at: same < first.trace.count ? first.trace[same] : second.trace[same])
  }

  private static func name(_ node: NodeID?) -> String { node.map { "\($0)" } ?? "?" }

  private static func finding(_ message: String, at record: TraceRecord?) -> Finding {
    Finding(
      .nondeterminism, "Determinism", site: record?.kind.rawValue ?? "",
      message + "\nDoes a node use a clock, random numbers, or the order of a Set or Dictionary?",
      at: record?.time ?? .zero, nodes: record?.node.map { [$0] } ?? [])
  }
}
