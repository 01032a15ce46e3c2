/// Follows the `ExecStart` commands of a systemd unit and of its drop-ins, line by line.
struct SystemdCommand {
  /// Where a line stands in relation to the latest command.
  private enum Place { case within, directlyAfter, elsewhere }

  private static let directive: String = "ExecStart="

  /// The place of the next line.
  private var place: Place = .elsewhere
  /// The program of the latest command, and the indices of the settings that it has added.
  private var program: Component?
  private var settings: Range<Int> = 0..<0
  /// Whether an empty directive has discarded that command, as a drop-in does to replace it.
  private var isDiscarded: Bool = false

  /// Returns whether `line` has flags for a command that has ended in the line before.
  func isDetached(_ line: String) -> Bool { place == .directlyAfter && line.hasPrefix("--") }

  /// Starts a command if `line` has one. Call this before the flags of `line` are added.
  mutating func willRead(
    _ line: String, naming named: Component?, into configuration: inout ConfiguredSettings
  ) {
    guard line.hasPrefix(Self.directive) else { return }
    guard line != Self.directive else {
      isDiscarded = true
      return
    }
    if let named {
      // The pasted text may hold the units of several programs.
      if isDiscarded, named == program { configuration.removeSettings(at: settings) }
      configuration.components.insert(named)
    }
    let first = configuration.settings.count
    (place, program, settings, isDiscarded) = (.within, named, first..<first, false)
  }

  /// Counts the flags of `line` for the command to which it belongs, if any.
  mutating func didRead(_ line: String, into configuration: ConfiguredSettings) {
    guard place == .within else {
      place = .elsewhere
      return
    }
    settings = settings.lowerBound..<configuration.settings.count
    if !line.hasSuffix("\\") { place = .directlyAfter }
  }
}
