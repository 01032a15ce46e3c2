/// The description of an invariant under one of its names. Scenario runs use names such as
/// "federation.isolation", and randomized trials use codes such as "F9".
public struct InvariantDescription: Sendable {
  /// The class of an invariant, which is also the class of its violations.
  public enum Kind: String, Sendable { case safety, client, liveness }

  /// The commands that check an invariant, as `fedsim list promises` prints them.
  public enum CheckingCommands: String, Sendable {
    case check, run
    case both = "check --federation, run"
    case counted = "run, as a metric"
    case reading = "run, which refuses scenarios that break it"
  }

  public let name: String
  /// A short noun phrase, shared by all names of the invariant.
  public let title: String
  /// The condition that must hold. It can differ between the names of one invariant, because
  /// scenario runs may check less than randomized trials.
  public let meaning: String
  public let kind: Kind
  public let watcher: CheckingCommands

  /// Returns the invariant called `name`; nil if there is none.
  public static func named(_ name: String) -> InvariantDescription? {
    all.first { $0.name == name }
  }

  /// Returns one invariant under all its names. `alias` has the same statement as `name`; each of
  /// `variants` has its own.
  static func descriptions(
    _ name: String, title: String, _ meaning: String, alias: String? = nil,
    variants: (name: String, meaning: String)..., kind: Kind = .safety,
    by watcher: CheckingCommands = .check
  ) -> [InvariantDescription] {
    var names: [(name: String, meaning: String)] = [(name, meaning)] + variants
    if let alias { names.insert((alias, meaning), at: 1) }
    return names.map {
      InvariantDescription(name: $0, title: title, meaning: $1, kind: kind, watcher: watcher)
    }
  }
}
