import FedsimPlaying
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands
@testable import FedsimDocuments
@testable import FedsimReporting

/// Draws the README's pictures from the program's real output. `.ci/update` writes them.
final class ReadmePictureTests: XCTestCase {
  /// The keys of the animation, by the second at which they are pressed. Tokyo is cut off, Virginia
  /// puts a new value, Tokyo reads the old one, and the partition heals.
  private static let keys: [Int: String] = [11: "3c", 14: "1p", 16: "3g", 20: "c"]

  func testThePictureIsTheOutputOfTheFirstCommand() throws {
    let readme = try Repository.text(of: "README.md")
    let command = try XCTUnwrap(readme.firstMatch(of: /release (fedsim compare .*)/)).1
    XCTAssertFalse(command.contains(" -"))
    let result = try Programs.release().run(
      "TERM=xterm-256color \(command) --color always --charset block --theme dark 2> /dev/null")
    XCTAssertEqual(result.status, 0, result.output)
    let rows = result.output.components(separatedBy: "\n").dropLast()
    XCTAssertLessThanOrEqual(rows.count, 40, result.output)
    try check(TerminalPicture.still(["$ \(command)"] + rows), isSavedAs: "answer.svg")
  }

  func testASmallTerminalKeepsTheLatencyChartTheTableAndTheVerdict() throws {
    let results = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    defer { try? FileManager.default.removeItem(at: results) }
    let names = ["etcd-stretched", "etcd-federated"]
    let command =
      ["compare", "--seeds", "1..2", "--save", results.path] + names.map { "builtin:\($0)" }
    _ = try Programs.fastest().output(of: command, input: "")
    let outcomes = try names.map { name in
      try ResultFile.decode(Array(Data(contentsOf: results.appending(path: "\(name).result.json"))))
    }
    var options = ReportOptions(display: DisplayOptions(width: 80))
    options.display.height = 24
    options.scenarioArguments = names.map { ["scenarios/\($0).json"] }
    let screen = ScenarioReport(outcomes, Judgement.comparing(outcomes))
      .rendered(as: .terminal, options)
    XCTAssertLessThanOrEqual(screen.count { $0 == "\n" }, 23, screen)
    XCTAssertTrue(screen.hasPrefix("Write latency"), screen)
    XCTAssertEqual(screen.matches(of: /-1 +[\d.]+ ms +[\d.]+ ms/).count, 6, screen)
    let words = screen.replacing("\n", with: " ")
    XCTAssertTrue(words.contains(/does better.* times as long.* The price is/), screen)
  }

  func testTheAnimationHasTheFramesOfPlay() throws {
    try LongRun.require()
    let scenarios = try PlayCommand.defaultSources.map { source in
      let read = source.read(try source.bytes(in: Stage().terminal), overrides: [])
      return PlayedScenario(try XCTUnwrap(read.plan), loadFile: ScenarioSource.matrix)
    }
    let player = try Player(scenarios)
    var options = ReportOptions.plain
    (options.display.color, options.display.charset) = (true, .block)
    var frames: [[String]] = []
    for second in 1...29 {
      try player.work()
      for _ in 0..<10 {
        player.elapse(.milliseconds(100))
        try player.work()
      }
      var bytes = Array((Self.keys[second] ?? "").utf8)
      while let key = PlayKey.take(from: &bytes, mayContinue: false) {
        player.press(key)
        try player.work()
      }
      guard second >= 9 else { continue }
      let lines = player.frame(columns: 80, rows: 24, charset: .block)
      frames.append(lines.map(LineRenderer(options.display).text))
    }
    XCTAssertTrue(frames[9].joined().contains("stale"), frames[9].joined(separator: "\n"))
    try check(TerminalPicture.animation(frames, stillIndex: 9), isSavedAs: "play.svg")
  }

  /// An installed program has no checkout, so it needs templates to draw the same picture.
  func testTheScenariosOfThePictureAreTemplates() throws {
    let files = try Repository.text(of: "README.md").matches(of: /scenarios\/([a-z-]+)\.json/)
    XCTAssertEqual(files.count, 2)
    for file in files {
      XCTAssertEqual(Templates.named(String(file.1))?.text, try Repository.text(of: String(file.0)))
    }
  }

  private func check(_ picture: String, isSavedAs name: String) throws {
    let path = "Sources/Documentation/\(name)"
    if Pinned.isUpdating { try Pinned.write(picture, to: path) }
    XCTAssertTrue(try Repository.text(of: path) == picture, "\(name) is outdated. Run .ci/update.")
  }
}
