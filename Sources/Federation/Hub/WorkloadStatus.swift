import FedsimKeyValue

/// What a member cluster reports about the pods of one workload.
public struct WorkloadStatus: Equatable, Sendable {
  /// The identity of the copy whose pods are all updated and ready; nil during a rollout.
  public var rolledOut: UInt64?
  public var readyPods: Int
  /// A number that rises with every change of the status, such as its resource version.
  public var revision: Revision

  public init(rolledOut: UInt64?, readyPods: Int, revision: Revision) {
    precondition((0..<1 << 16).contains(readyPods), "\(readyPods) ready pods")
    (self.rolledOut, self.readyPods, self.revision) = (rolledOut, readyPods, revision)
  }

  /// The identity of the hub's `readiness` record, which rises with `revision`.
  var version: UInt64 { UInt64(revision.rawValue) << 16 | UInt64(readyPods) }

  /// The value of the hub's `rolledOut` record.
  var rolledOutValue: Value {
    Value(identity: rolledOut ?? 0, sizeInBytes: MirrorCursor.sizeInBytes)
  }

  /// Returns the number of ready pods in the identity of a hub's `readiness` record.
  public static func readyPods(inRecord identity: UInt64) -> Int { Int(identity & 0xFFFF) }
}
