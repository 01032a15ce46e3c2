import FedsimFederation
import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Random scripts of `put`, `get` and `delete` under random faults, in every design.
final class NamedObjectPropertyTests: XCTestCase {
  private enum Design {
    case stretched
    case federated(FederationStrategy, ConflictRule?)

    static let all: [Design] =
      [.federated(.peerWatch, .lastWriter), .stretched]
      + FederationStrategy.allCases.map { .federated($0, nil) }
      + [.federated(.peerWatch, .keepBoth), .federated(.gossip, .fieldMerge)]

    var hasOneWriter: Bool {
      if case .federated(let strategy, nil) = self { !strategy.hasHub } else { false }
    }

    /// make-mirror exits on errors and then misses deletions.
    var promisesAgreement: Bool {
      if case .federated(.naiveMirror, _) = self { false } else { true }
    }

    func keys(members: Int) -> String {
      guard case .federated(let strategy, let rule) = self else {
        return "groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 } }]"
      }
      let conflicts = rule.map { ", conflicts: \($0.rawValue)" } ?? ""
      return "groups: [{ name: local, perRegion: \(members) }]\n"
        + "federation: { strategy: \(strategy.rawValue)\(conflicts) }"
    }
  }

  private static let regions: [String] = ["a", "b", "c"]

  private func pick<Item>(_ items: [Item], _ draws: inout Draws) -> Item {
    items[Int(draws.below(UInt64(items.count)))]
  }

  /// Returns a scenario whose faults and steps end within 40 s, long before the run does.
  private func scenario(_ design: Design, _ draws: inout Draws) -> String {
    let faults = (0..<draws.below(3)).map { _ -> String in
      let region = pick(Self.regions, &draws)
      let kind = pick(["partition, isolate", "regionLoss, region"], &draws)
      return
        "{ at: \(5 + draws.below(15))s, for: \(1 + draws.below(15))s, kind: \(kind): \(region) }"
    }
    let owner = pick(Self.regions, &draws)
    let steps = (0..<12).map { index -> String in
      let action = index < 2 ? "put" : pick(["put", "put", "get", "get", "get", "delete"], &draws)
      let object = index < 2 ? ["x", "y"][index] : pick(["x", "x", "y"], &draws)
      let region = action != "get" && design.hasOneWriter ? owner : pick(Self.regions, &draws)
      // Some requests are close enough to each other to overlap.
      let time = 4_000 + draws.below(12) * 2_000 + draws.below(150)
      return "{ at: \(time)ms, do: \(action), object: \(object), from: \(region) }"
    }
    return """
      duration: 170s
      regions: [a, b, c]
      links: [{ between: [a, b], rtt: 20ms }, { between: [a, c], rtt: 60ms },
        { between: [b, c], rtt: 70ms }]
      \(design.keys(members: pick([1, 3], &draws)))
      faults: [\(faults.joined(separator: ", "))]
      steps: [\(steps.joined(separator: ",\n  "))]
      """
  }

  func testGetsAgreeWithTheStripsAndAllPlacesAgreeInTheEnd() throws {
    let designs = UInt64(Design.all.count)
    let count = LongRun.choose(quick: 2, sample: 3 * designs, long: 60 * designs)
    var answerCount = 0
    try forEverySeed(count) { seed in
      var draws = Draws(seed: seed, .operations, 0)
      let design = Design.all[Int(seed % designs)]
      let text = scenario(design, &draws)
      let run = try simulate(yaml: text, seed: seed).runs[0]
      XCTAssertEqual(run.violations, [], text)
      XCTAssertEqual(run.objects.map(\.name), ["x", "y"])
      for history in run.objects {
        for read in history.requests where read.action == .get && read.isAnswered {
          answerCount += 1
          try checkThatItAgreesWithItsStrip(read, history, until: run.endTime, text)
          if case .stretched = design { try checkThatItIsFresh(read, history, text) }
        }
        XCTAssertTrue(history.requests.allSatisfy { $0.ended != nil }, text)
        guard design.promisesAgreement else { continue }
        let ends = history.strips.compactMap(\.periods.last)
        XCTAssertEqual(Set(ends.map(\.value)).count, 1, "\(history.name): \(ends)\n\(text)")
        XCTAssertEqual(ends.map(\.condition), [.current, .current, .current], text)
      }
    }
    XCTAssertGreaterThan(answerCount, 0)
  }

  private func checkThatItAgreesWithItsStrip(
    _ read: ObjectHistory.Request, _ history: ObjectHistory, until end: Int64, _ text: String
  ) throws {
    let (sent, ended) = try (XCTUnwrap(read.sent), XCTUnwrap(read.ended))
    let strip = try XCTUnwrap(history.strips.first { $0.place == read.place })
    let periods = strip.spans(until: end).filter { $0.period.start <= ended && sent <= $0.end }
      .map(\.period)
    let matching = periods.filter { $0.value == read.value }
    XCTAssertFalse(matching.isEmpty, "\(read) disagrees with \(periods)\n\(text)")
    if read.condition == .stale {
      XCTAssertTrue(matching.contains { $0.condition != .current }, "\(read)\n\(text)")
    } else if periods.count == 1 {
      XCTAssertNotEqual(periods[0].condition, .stale, "\(read)\n\(text)")
    }
  }

  /// Checks by the clients' times alone that some write may have been the last before `read`.
  private func checkThatItIsFresh(
    _ read: ObjectHistory.Request, _ history: ObjectHistory, _ text: String
  ) throws {
    let (sent, ended) = try (XCTUnwrap(read.sent), XCTUnwrap(read.ended))
    let writes = history.requests.filter { $0.action != .get && $0.sent ?? .max < ended }
    let finished = writes.filter { $0.isAnswered && $0.ended ?? .max < sent }
    let latestStart = finished.compactMap(\.sent).max()
    // A write without an answer may take effect at any later time.
    let candidates = writes.filter { !$0.isAnswered || $0.ended ?? .max >= latestStart ?? 0 }
    let possible = candidates.map(\.value) + (finished.isEmpty ? [nil] : [])
    XCTAssertTrue(possible.contains(read.value), "\(read) is not among \(possible)\n\(text)")
    XCTAssertEqual(read.condition, .current, text)
  }
}
