import HostileWorld
import KeyValue
import RaftHost

/// All points that a campaign should come to, by their numbers: those of `RaftMark`, then the
/// commands of the store, then what it and its server refuse.
public enum CheckMark {
  private static let commands = [
    "put", "delete", "transaction", "batch", "compaction", "grant", "revocation", "alarm",
    "checkpoint",
  ]
  /// No client of ours watches no keys, or chooses the numbers of its watches.
  private static let errors = EtcdError.allCases.filter {
    $0 != .emptyWatchRange && $0 != .duplicateWatchID
  }

  private static let firstCommand = RaftMark.allCases.count
  private static let firstError = firstCommand + commands.count
  static let alarm = firstCommand + 7
  static let checkpoint = firstCommand + 8

  /// In the order of the numbers.
  public static let names =
    RaftMark.names + commands.map { "the command \($0)" } + errors.map { "the error \($0)" }

  static func number(of command: StoreCommand) -> Int {
    let place =
      switch command {
      case .operation(.delete), .operation(.remove): 1
      case .operation, .nothing: 0
      case .transaction: 2
      case .batch: 3
      case .compact: 4
      case .grant: 5
      case .revoke: 6
      }
    return firstCommand + place
  }

  static func number(of error: EtcdError) -> Int? {
    errors.firstIndex(of: error).map { firstError + $0 }
  }
}
