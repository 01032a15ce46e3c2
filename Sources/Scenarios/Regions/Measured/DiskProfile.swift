/// The time that a disk takes to make a write durable: one fsync or fdatasync of a write-ahead log.
public struct DiskProfile: Sendable, Equatable {
  /// The name in a scenario.
  public let name: String
  /// The quantiles of one fsync, in nanoseconds.
  public let fsync: [QuantilePoint]
  /// The source of the figures, stating which are published and which are assumed.
  public let basis: String

  init(_ name: String, fsync: [(Int64, Int64)], basis: String) {
    self.name = name
    self.fsync = points(fsync)
    self.basis = basis
  }

  /// The write throughput in bytes per second; nil for the default. Only local NVMe has its own,
  /// which is that of the slower such disks.
  public var throughput: Int64? { name == "local-nvme" ? 1_000_000_000 : nil }

  /// Returns the profile called `name`, or nil.
  public static func named(_ name: String) -> DiskProfile? {
    all.first { $0.name == name }
  }
}
