import FedsimKeyValue
import FedsimSimKernel

/// The settings of a hub whose objects are run by the members of its federation (S1 hubPush, S2
/// hubPull).
public struct HubSettings: Equatable, Sendable {
  /// The policy by which objects are placed.
  public var placement: PlacementPolicy
  /// The clusters that can be chosen; the hub itself has its objects anyway.
  public var members: [ClusterProfile]
  /// Whether the hub writes into the members, or their agents fetch.
  public var pushes: Bool
  public var controllers: ControllerSettings
  /// The steps in which changes reach the members of an object; nil for all at once.
  public var rollout: Rollout?
  /// The rule by which lost members are noticed; nil if they are not noticed.
  public var health: HealthRule?
  public var deletion = DeletionPolicy.background
  /// Of a foreground deletion, how long members that do not answer hold it up; nil for ever.
  public var deletionGrace: SimDuration?
  /// Overrides: by member, bytes that its copies have more than the object (Karmada's
  /// OverridePolicy). A member past the end has none.
  public var addedBytes: [Int] = []
  /// The policies that operators can put in the place of `placement` and `addedBytes`, by the
  /// number of a `PolicyRecord`, from 1.
  public var laterPolicies: [HubPolicy] = []
  /// Longest from a pod's creation until it is ready, and its endpoint known (assumed): so long two
  /// clusters have an object that moves without need.
  public var startTime = SimDuration.seconds(10)
  /// Whether members put right what others change in their copies. They never do where copies may
  /// outlive their object, as nobody could tell whose they are.
  public var correctsDrift = true
  /// The rules of the system that it stands for.
  public var rules = SystemRules()
  /// Draws that break ties between equal clusters, object by object.
  public var seed: UInt64
  /// Objects that are run, and not only held; looked up only.
  public var workloads: [KeyID: Workload] = [:]
  /// Whether member clusters report the pods of workloads. The hub then waits for ready pods, and
  /// not for `startTime`.
  public var tracksReadiness: Bool = false

  public init(
    placement: PlacementPolicy = PlacementPolicy(), members: [ClusterProfile], pushes: Bool,
    controllers: ControllerSettings = ControllerSettings(), seed: UInt64 = 0
  ) {
    self.placement = placement
    self.members = members
    self.pushes = pushes
    self.controllers = controllers
    self.seed = seed
  }
}

extension HubSettings {
  /// Returns whether the hub waits for the pods of `object`.
  func waitsForPods(of object: KeyID) -> Bool { tracksReadiness && workloads[object] != nil }

  /// The policy of that number; 0 is the first.
  func policy(_ number: Int) -> HubPolicy {
    laterPolicies.indices.contains(number - 1)
      ? laterPolicies[number - 1] : HubPolicy(placement, addedBytes: addedBytes)
  }
}

/// The placement of a hub's objects, and the differences of their copies (Karmada's
/// PropagationPolicy and OverridePolicy).
public struct HubPolicy: Equatable, Sendable {
  public var placement: PlacementPolicy
  public var addedBytes: [Int]

  public init(_ placement: PlacementPolicy, addedBytes: [Int] = []) {
    self.placement = placement
    self.addedBytes = addedBytes
  }

  func addedBytes(for member: ClusterID) -> Int {
    Int(member.index) < addedBytes.count ? addedBytes[Int(member.index)] : 0
  }
}

extension Value {
  /// The same with so many bytes more.
  func adding(_ bytes: Int) -> Value {
    Value(identity: identity, sizeInBytes: sizeInBytes + UInt32(bytes))
  }
}

/// A change goes to some members first, and to the next when these have it.
public struct Rollout: Equatable, Sendable {
  /// Members at a time; at least 1.
  public var wave: Int
  /// From when a wave has the change until the next gets it.
  public var soak: SimDuration

  public init(wave: Int, soak: SimDuration = .zero) {
    precondition(wave > 0, "a wave of \(wave)")
    self.wave = wave
    self.soak = soak
  }
}

/// The treatment of an object that is deleted, and of its copies.
public enum DeletionPolicy: String, CaseIterable, Sendable {
  /// It goes at once, and its copies after it (Karmada).
  case background
  /// It stays until no member has a copy: it has a finalizer (KubeFed, Open Cluster Management).
  /// A member that does not answer holds it up, for a grace if there is one, and loses its copy
  /// when it is back.
  case foreground
  /// It goes at once, and its copies stay as objects of their own (Karmada's
  /// preserveResourcesOnDeletion, Open Cluster Management's Orphan).
  case orphan
}
