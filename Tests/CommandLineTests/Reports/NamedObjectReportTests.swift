import FedsimJSON
import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// What the commands show of the objects that steps name.
final class NamedObjectReportTests: XCTestCase {
  private let federated: String =
    "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }"
  private let stretched: String =
    "groups: [{ name: etcd, members: { us-east-1: 2, eu-west-1: 1 }, leader: us-east-1 }]"

  /// Returns a scenario in which Ireland reads an object that has changed while it is cut off.
  private func scenario(_ design: String, name: String = "flags", old: String = "blue") -> String {
    let (object, value) = (
      JSONNode.string(name).text(.compact), JSONNode.string(old).text(.compact)
    )
    return """
      duration: 30s
      regions: [us-east-1, eu-west-1]
      \(design)
      faults: [{ at: 8s, for: 10s, kind: partition, isolate: eu-west-1 }]
      steps:
        - { at: 4s, do: put, object: \(object), value: \(value), from: us-east-1 }
        - { at: 9s, do: put, object: \(object), value: green, from: us-east-1 }
        - { at: 10s, do: get, object: \(object), from: eu-west-1, returns: \(value) }
        - { at: 27s, do: delete, object: \(object), from: us-east-1 }
      """
  }

  /// Runs a command, and returns its output with single spaces for all white space.
  private func output(_ words: String..., exits expected: ExitCode = .done) -> String {
    let stage = Stage(simulator: .experiments)
    XCTAssertEqual(stage.runFastest(words), expected, stage.printed + stage.complained)
    return stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private func assert(_ text: String, has parts: String..., line: UInt = #line) {
    for part in parts { XCTAssertTrue(text.contains(part), "\(part)\n\(text)", line: line) }
  }

  func testAComparisonShowsAStaleAnswerAgainstNoneAndFailsTheUnansweredGet() throws {
    try withFolder { folder in
      let (one, other) = ("\(folder)/stretched.yaml", "\(folder)/federated.yaml")
      try write(scenario(stretched), to: one)
      try write(scenario(federated), to: other)
      let text = output("compare", one, other, "--seeds", "1", exits: .expectationFailed)
      assert(
        text, has: "flags in stretched", " no quorum ", "# stale #",
        "10 s get from eu-west-1 no answer blue, stale", "no answer instead of blue (line 8)",
        "eu-west-1 cannot reach a quorum", "returns blue, although green was put at 9 s")
      XCTAssertFalse(text.contains("does better"), "four requests cannot rank designs")
    }
  }

  func testASavedResultGivesTheSameScreenAndNamesStayText() throws {
    try withFolder { folder in
      let (file, saved) = ("\(folder)/a.yaml", "\(folder)/a.result.json")
      try write(scenario(federated, name: "<b>|x", old: "<i>&*a*"), to: file)
      let screen = output("run", file, "--save", saved)
      assert(screen, has: "<b>|x", "<i>&*a*, stale <i>&*a* ok")
      XCTAssertEqual(output("report", saved, "--html", "\(folder)/a.html"), screen)
      let page = try read("\(folder)/a.html")
      assert(page, has: "&lt;b&gt;|x", "&lt;i&gt;&amp;*a*, stale")
      XCTAssertFalse(page.contains("<b>|x") || page.contains("<i>&"))
      // The chart is in a code block, which shows its text as it is.
      let markdown = output("report", saved, "--format", "markdown")
        .replacing(/```.*?```/, with: "")
      XCTAssertFalse(markdown.contains("<b>|x") || markdown.contains("<i>&*a*"), markdown)
      assert(output("report", saved, "--chart", "objects", "--accessible"), has: "s green 27.")
    }
  }

  func testATraceFollowsEachWriteAndTheDeletion() throws {
    try withFolder { folder in
      let file = "\(folder)/a.yaml"
      try write(scenario(federated), to: file)
      assert(
        output("trace", file, "--object", "flags"), has: #"Version "green" of ConfigMap flags"#,
        "by the partition", "'--at 27s' for its deletion")
      assert(
        output("trace", file, "--object", "flags", "--at", "27s"),
        has: "The deletion of ConfigMap flags",
        "the deletion enters the Raft log", "deletion is committed")
      try write(scenario(stretched), to: file)
      assert(
        output("trace", file, "--object", "flags", "--at", "27s"),
        has: "It is the deletion of flags.")
    }
  }

  func testEveryOptionThatATraceSuggestsLeadsToItsWrite() throws {
    let text = """
      duration: 30s
      regions: [us-east-1, eu-west-1]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: hubPull, hub: us-east-1, placement: { deletion: foreground } }
      faults: [{ at: 8s, for: 3s, kind: partition, isolate: eu-west-1 }]
      steps:
        - { at: 4s, do: put, object: x, value: copied, from: eu-west-1 }
        - { at: 9s, do: put, object: x, value: failed, from: eu-west-1, timeout: 1s }
        - { at: 20s, do: delete, object: x, from: us-east-1 }
      """
    try withFolder { folder in
      let file = "\(folder)/a.yaml"
      try write(text, to: file)
      assert(
        output("trace", file, "--from", "eu-west-1"), has: #"Version "copied""#,
        #"'--at 9s' for "failed" and '--at 20s' for its deletion"#)
      assert(output("trace", file, "--at", "9s"), has: "It is the put of failed into x.")
      assert(output("trace", file, "--at", "20s"), has: "It is the deletion of x.")
    }
  }

  func testAnUpdateThatLosesAConflictIsNeverCalledSynchronized() {
    let file = Repository.root.path + "/scenarios/objects/two-writers.json"
    let trace = output("trace", file, "--object", "flags", "--at", "25s", "--from", "us-east-1")
    assert(trace, has: #"In ap-northeast-1, it loses to version "green""#)
    XCTAssertFalse(trace.contains("synchronized"), trace)
    let timeline = output("explain", file, "--object", "flags")
    assert(timeline, has: #"ap-northeast-1 version "red" arrives and loses to version "green""#)
    XCTAssertFalse(timeline.contains(#"ap-northeast-1 version "red" is visible"#), timeline)
  }

  func testATraceNamesTheNewerVersionThatAClusterCommitsInstead() throws {
    try LongRun.require()
    let file = Repository.root.path + "/scenarios/objects/change-in-partition.json"
    let trace = output("trace", file, "--object", "flags", "--set", "faults.0.for=48s")
    assert(trace, has: "Instead of this version, ap-northeast-1 commits the deletion after")
    XCTAssertFalse(output("trace", file, "--object", "flags").contains("Instead"))
  }

  func testATraceFindsEachRegionsWritesOfASharedObject() throws {
    try LongRun.require()
    try withFolder { folder in
      let file = "\(folder)/shared.yaml"
      try write(
        """
        duration: 10s
        regions: [us-east-1, eu-west-1]
        groups: [{ name: local, perRegion: 1 }]
        federation: { strategy: peerWatch, conflicts: lastWriter }
        load: [{ from: everywhere, operation: put, keys: { count: 1 }, arrivals: { poisson: 2/s } }]
        """, to: file)
      for region in ["us-east-1", "eu-west-1"] {
        let trace = output("trace", file, "--object", "us-east-1/1", "--from", region)
        assert(trace, has: "is committed in \(region)")
      }
      // Without `conflicts`, the other region's first object is another object.
      try write(read(file).replacing(", conflicts: lastWriter", with: ""), to: file)
      _ = output("trace", file, "--object", "us-east-1/1", "--from", "eu-west-1", exits: .badInput)
    }
  }

  func testTheLagOfAMissedDeletionIsBlamedOnTheMirror() {
    let text = output("run", Repository.root.path + "/scenarios/objects/missed-deletion.json")
    assert(text, has: "although the object was deleted at 30 s", "and so misses deletions")
  }
}
