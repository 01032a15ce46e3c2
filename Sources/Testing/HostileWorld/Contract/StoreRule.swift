/// A command that changes a key-value store's alarms or lease times rather than its keys.
@frozen public enum StoreRule: Hashable, Sendable {
  /// A member raises or disarms an alarm. While it is active, the store rejects commands that need
  /// space or, if `refusesAll` is true, all commands except alarms.
  case alarm(member: Int64, refusesAll: Bool, isRaised: Bool)
  /// A lease checkpoint: after a leader change, the lease has `remaining` seconds left. 0 restores
  /// its full TTL.
  case checkpoint(lease: Int64, remaining: Int64)
}
