import FedsimDocuments
import FedsimPlans
import FedsimPlaying
import FedsimReporting
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The loop that connects a player to the clock, the keyboard and the screen.
final class PlaySession {
  /// The time between two frames, and between two looks at the terminal's size in a pause.
  private static let frameTime: Duration = .milliseconds(50)
  private static let idleTime: Duration = .milliseconds(200)

  private let player: Player
  private let context: CommandContext
  private var options: DisplayOptions
  /// The lines that the screen shows, and its size; nil if it must be drawn anew.
  private var drawn: (lines: [Line], size: LiveTerminal.Size)?
  /// The start of an escape sequence whose rest has not arrived yet.
  private var unreadBytes: [UInt8] = []
  /// The files that have been saved, which are listed again when the screen is gone.
  private var savedPaths: [String] = []

  init(_ player: Player, _ context: CommandContext) {
    (self.player, self.context) = (player, context)
    options = context.reportOptions(isFile: false).display
    player.save = { [unowned self] in save($0) }
  }

  func run() throws(CommandFailure) {
    defer {
      LiveTerminal.leave()
      for path in savedPaths {
        context.note("to repeat what you saved, use: " + shellCommand("fedsim run", files: [path]))
      }
    }
    var lastFrame = ContinuousClock.now
    while true {
      if LiveTerminal.enterIfNeeded() { drawn = nil }
      let now = ContinuousClock.now
      player.elapse(SimDuration(nanoseconds: Int64((now - lastFrame) / .nanoseconds(1))))
      lastFrame = now
      let hasWorked = player.isBusy
      try player.work(for: Self.frameTime)
      if hasWorked || drawn?.size != LiveTerminal.size { try draw() }
      let isStill = player.isStill
      let pause = isStill ? Self.idleTime : Self.frameTime - (.now - now)
      let isEager = player.isBusy || pause < .zero
      guard let keys = readKeys(within: isEager ? .zero : pause) else { return }
      if isStill { lastFrame = .now }
      for key in keys {
        if key == .quit { return try finishSaving() }
        if key == .redraw { drawn = nil }
        player.press(key)
      }
      // This acknowledges the keys before their work begins.
      if !keys.isEmpty { try draw() }
    }
  }

  /// Completes a save that was asked for before the key that quits.
  private func finishSaving() throws(CommandFailure) {
    while player.isWaitingToSave {
      try player.work(for: Self.frameTime)
      try draw()
    }
  }

  /// Returns the keys that are pressed within `time`; nil if the terminal is gone.
  private func readKeys(within time: Duration) -> [PlayKey]? {
    let isIncomplete = !unreadBytes.isEmpty
    guard let bytes = LiveTerminal.read(within: isIncomplete ? Self.frameTime : time) else {
      return nil
    }
    unreadBytes += bytes
    var keys: [PlayKey] = []
    while let key = PlayKey.take(from: &unreadBytes, mayContinue: !bytes.isEmpty) {
      keys.append(key)
    }
    return keys
  }

  /// Rewrites the lines that have changed, in one piece and without clearing them first.
  private func draw() throws(CommandFailure) {
    let size = LiveTerminal.size
    options.width = min(size.columns, context.options.width ?? TerminalWidth.range.upperBound)
    let lines = player.frame(columns: options.width, rows: size.rows, charset: options.charset)
    let earlier = drawn?.size == size ? drawn?.lines : nil
    let renderer = LineRenderer(options)
    var output = ""
    for row in 0..<size.rows {
      let line = lines.dropFirst(row).first ?? .blank
      if let earlier, earlier.dropFirst(row).first ?? .blank == line { continue }
      output += "\u{1B}[\(row + 1);1H" + renderer.text(of: line) + "\u{1B}[K"
    }
    drawn = (lines, size)
    try context.print(output)
  }

  /// Writes each scenario to a new file in the current folder, and says what has happened.
  private func save(_ scenarios: [PlayedScenario]) -> String {
    func paths(_ attempt: Int) -> [String] {
      scenarios.map { scenario in
        let name = scenario.plan.name == "-" ? "scenario" : scenario.plan.name
        return "\(name)-played\(attempt == 1 ? "" : "-\(attempt)").json"
      }
    }
    var attempt = 1
    while paths(attempt).contains(where: { OutputFile($0).exists }) { attempt += 1 }
    do throws(CommandFailure) {
      for (path, scenario) in zip(paths(attempt), scenarios) {
        try OutputFile(path).write(scenario.text)
        savedPaths.append(path)
      }
    } catch {
      return error.message
    }
    return "Saved \(paths(attempt).listed)."
  }
}
