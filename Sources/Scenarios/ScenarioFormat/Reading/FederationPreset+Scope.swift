import FedsimFederation
import FedsimPlans
import FedsimResults

// What each real system copies.
extension FederationPreset {
  /// The objects that a real system takes to other clusters.
  package struct Scope: Sendable {
    /// A noun phrase, such as "only services and their endpoints".
    package let text: String
    /// The kinds that it copies, or that can stand for its own objects.
    var kinds: [ResourceKind] = ResourceKind.allCases
  }

  private static let serviceKinds: [ResourceKind] = [.service, .serviceExport, .endpointSlice]

  package var scope: Scope {
    switch self {
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator, .ocm, .clusternet, .kubefed,
      .federationV1, .argocd, .fleet, .fedsim:
      Scope(text: "the objects that its hub places")
    case .lighthouse, .clustermesh, .linkerd, .istio, .consulPeering:
      Scope(text: "only services and their endpoints", kinds: Self.serviceKinds)
    case .consulWAN:
      Scope(
        text: "only configuration entries and ACLs, for which ConfigMaps and Secrets stand",
        kinds: [.configMap, .secret])
    case .nomad:
      Scope(
        text: "only namespaces and ACLs, for which Namespaces, ConfigMaps and Secrets stand",
        kinds: [.namespace, .configMap, .secret])
    case .serf:
      Scope(
        text: "only tags and user events, for which services and ConfigMaps stand",
        kinds: Self.serviceKinds + [.configMap])
    case .makeMirror: Scope(text: "every key under its prefix, including Secrets")
    }
  }
}

extension FederationPlan {
  package var preset: FederationPreset? { system.name.flatMap(FederationPreset.init) }

  /// Returns a clause on how the real system treats objects of `kind` in `namespace` differently
  /// from the simulation; nil if it does not.
  func differenceFromRealSystem(for kind: ResourceKind, in namespace: String) -> String? {
    let isRestricted = shares.contains {
      $0.resource ?? kind == kind && $0.namespace ?? namespace == namespace
    }
    if kind == .secret, !isRestricted {
      guard strategy.has(.makeMirror) else { return nil }
      return "the real make-mirror also copies Secrets, which stay in their cluster here"
    }
    guard let preset, !preset.scope.kinds.contains(kind) else { return nil }
    return "the real \(preset.rawValue) copies no \(kind.rawValue), but \(preset.scope.text)"
  }
}
