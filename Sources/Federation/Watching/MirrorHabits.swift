/// The ways in which a mirror does less than it could. What is `careless` makes copies wrong after
/// some fault; the rest costs lists.
public struct MirrorHabits: OptionSet, Equatable, Sendable {
  public let rawValue: UInt8
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// After a list, copies that it does not have stay.
  public static let keepsUnlisted = MirrorHabits(rawValue: 1)
  /// After a restart it does not know how far it was, and lists.
  public static let forgetsCursor = MirrorHabits(rawValue: 2)
  /// It exits when the history that it needs is compacted, or its destination is out of space.
  public static let stopsWhenGone = MirrorHabits(rawValue: 4)
  /// After a stream that fell silent it lists, though it knows how far it was. Where a connection
  /// was refused, or ended in order, it goes on from there.
  public static let listsAfterSilence = MirrorHabits(rawValue: 16)

  /// The other end knows nothing of earlier streams: each new one begins with all there is.
  public static let startsAfresh = MirrorHabits(rawValue: 32)

  /// client-go's informers: all errors of a watch but refused connections and 429 make them list
  /// (tools/cache/reflector.go, isWatchErrorRetriable), and their cache dies with them.
  public static let informer: MirrorHabits = [.forgetsCursor, .listsAfterSilence]
  public static let careless: MirrorHabits = [.keepsUnlisted, .stopsWhenGone]

  /// The behavior of etcdctl make-mirror (etcd#9569, #13271, #9359).
  public static let makeMirror: MirrorHabits = [.keepsUnlisted, .forgetsCursor, .stopsWhenGone]
}
