import FedsimFederation
import FedsimPlans
import FedsimResults

// What each real system copies, and which of fedsim's settings it has.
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

  /// The keys of `federation` for which the real system has a setting; nil without a real system.
  private var realSettings: [Setting]? {
    // client-go reads the timers of its connections from HTTP2_READ_IDLE_TIMEOUT_SECONDS and
    // HTTP2_PING_TIMEOUT_SECONDS.
    let client: [Setting] = [.streamDeadAfter]
    let limits: [Setting] = client + [.hubCalls, .hubWrites, .agentWrites]
    let waves: [Setting] = [.hubWave, .soak]
    // A hub that discovers no services leaves these to a mesh of the operator's choice.
    let mesh: [Setting] = [.endpointChoice, .staleEndpoints, .nameTTL]
    switch self {
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator:
      return limits + waves + [.hubWorkers, .evictAfter, .retryBackoff, .electAtHub, .nameTTL]
    case .ocm: return limits + waves + mesh + [.evictAfter, .reportEvery]
    case .clusternet: return client + [.hubWorkers, .hubWrites, .agentWrites, .nameTTL]
    case .kubefed: return client + mesh + [.hubWorkers, .hubWrites, .evictAfter]
    case .federationV1: return [.hubWrites]
    case .argocd: return limits + waves + mesh + [.hubWorkers, .retryBackoff]
    case .fleet: return client + waves + mesh + [.hubWorkers]
    case .lighthouse: return client + [.nameTTL]
    case .clustermesh: return [.exports, .hubWrites, .streamDeadAfter, .endpointChoice, .nameTTL]
    case .linkerd: return client + [.nameTTL]
    case .istio: return client + [.endpointChoice, .nameTTL]
    case .consulPeering, .consulWAN: return [.nameTTL]
    case .nomad, .serf: return []
    case .makeMirror: return [.batchLimit, .streamDeadAfter, .mirrorBeside, .restartAfter]
    case .fedsim: return nil
    }
  }

  /// Returns whether the real system has a setting for the key of `federation` at `path`.
  package func hasSetting(at path: String) -> Bool {
    realSettings?.contains { $0.rawValue == path } ?? true
  }

  /// Returns whether the real system has the value that `tuning` gives to the key at `path`.
  package func allows(_ tuning: Tuning, at path: String) -> Bool {
    guard self == .clustermesh, path == Setting.endpointChoice.rawValue else { return true }
    // A Cilium service's affinity is local, remote or none. It cannot prefer the nearest cluster.
    return [EndpointChoice.localFirst, .all].contains { $0.rawValue == tuning.literal }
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
