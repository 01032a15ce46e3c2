import FedsimFederation
import FedsimSimEngine

/// Something that may change the strips of named objects, or their requests.
public enum NamedObjectObservation: Sendable {
  /// The step with this index has sent its request.
  case requestSent(step: Int, OperationID)
  /// The step with this index looks up its service.
  case resolved(step: Int)
  /// A member has taken a step and sent its responses, or has crashed.
  case memberChanged(MemberIndex)
  /// A fault has begun or ended.
  case faultChanged
  /// A cluster has accepted updates that its conflict rule had deferred.
  case updatesAccepted(ClusterID)
  /// A recovery has replaced a cluster, whose revisions may therefore go backward.
  case clusterRebuilt(ClusterID)
}

/// The identities of the versions that steps write.
public enum StepVersion {
  /// The low bits choose the field that an update sets under the conflict rule `fieldMerge`. They
  /// are zero, so all versions of a named object set the same field.
  private static let fieldBits: UInt64 = 16

  public static func identity(ofStep step: Int) -> UInt64 { UInt64(step + 1) << fieldBits }

  /// Returns the index of the step that has written the version `identity` of a named object.
  public static func step(of identity: UInt64) -> Int { Int(identity >> fieldBits) - 1 }
}
