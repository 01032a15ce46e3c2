import FedsimDocuments
import FedsimPlaying
import FedsimReporting
import FedsimScenarioFormat
import FedsimSimKernel
import XCTest

extension Player {
  /// Returns a player of scenarios in YAML or JSON, which is paused at `time`. `matrix` returns the
  /// contents of any file that they name.
  static func paused(
    _ texts: [String], at time: SimDuration = .zero, matrix: @escaping () -> String = { "" }
  ) throws -> Player {
    let loadFile: PlayedScenario.FileLoader = { _ in .success(Array(matrix().utf8)) }
    let scenarios = try zip(["one", "other"], texts).map { name, text in
      let result = ScenarioReader.read(
        bytes: Array(text.utf8), name: name + ".yaml", loadFile: loadFile)
      let plan = try XCTUnwrap(result.plan, "\(result.diagnostics.map(\.message))")
      return PlayedScenario(plan, loadFile: loadFile)
    }
    let player = try Player(scenarios)
    player.pause(at: .zero + time)
    try player.work()
    return player
  }

  /// Presses the keys that a terminal sends as `text`, and completes the work of each.
  func type(_ text: String) throws {
    var bytes = Array(text.utf8)
    while let key = PlayKey.take(from: &bytes, mayContinue: false) {
      press(key)
      try work()
    }
  }

  /// Simulates until `seconds`, and pauses there.
  func go(to seconds: Double) throws {
    pause(at: .zero + .milliseconds(Int64(seconds * 1_000)))
    try work()
  }

  /// Returns the text of a frame, by default in a terminal that is large enough for everything.
  func screen(columns: Int = 150, rows: Int = 60) -> String {
    let lines = frame(columns: columns, rows: rows, charset: .block)
    return lines.map { $0.spans.map(\.text).joined() }.joined(separator: "\n")
  }
}
