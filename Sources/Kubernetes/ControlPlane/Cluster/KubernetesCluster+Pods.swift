import FedsimKeyValue
import FedsimSimKernel

/// The volume of a StatefulSet's pod, which a dead kubelet has not unmounted.
struct HeldVolume: Sendable {
  /// The wait before the controller manager detaches a volume by force
  /// (pkg/controller/volume/attachdetach, ReconcilerMaxWaitForUnmountDuration).
  static let unmountTimeout: SimDuration = .seconds(360)

  let set: ObjectID
  let ordinal: Int16
  let node: Int
  let since: SimTime
}

// What happens to single pods: their volumes, their crashes and their metrics.
extension KubernetesCluster {
  /// Whether a new pod may be waiting for its volume.
  public var holdsVolumes: Bool { !context.heldVolumes.isEmpty }

  /// Keeps the volume of `pod`, whose object has just been deleted, if its node has no power.
  mutating func holdVolume(of pod: APIObject.Pod) {
    guard context.layout.isStatefulSet(pod.deployment),
      pod.deployment != context.layout.addOnWorkloadID, let node = pod.node, pod.hasRun,
      context.cloud.offSince[node] != nil, !context.isOutOfService(node)
    else { return }
    context.heldVolumes.append(
      HeldVolume(set: pod.deployment, ordinal: pod.ordinal, node: node, since: context.now))
  }

  /// Detaches the volumes whose node is back or out of service, or whose wait is over. That needs a
  /// controller manager.
  mutating func detachVolumes() {
    guard holdsVolumes, runsControllers(of: .controllerManager, at: context.now) else { return }
    for index in context.heldVolumes.indices.reversed() {
      let volume = context.heldVolumes[index]
      guard
        context.cloud.offSince[volume.node] == nil || context.isOutOfService(volume.node)
          || context.now - volume.since >= HeldVolume.unmountTimeout
      else { continue }
      context.heldVolumes.remove(at: index)
      guard let id = context.statefulPodIDs[[volume.set, Int(volume.ordinal)]],
        let node = etcd.latest[id]?.pod?.node
      else { continue }
      kubelets[node].pods.start(id, context)
      run(kubelet(of: node))
    }
  }

  /// Crashes the containers of the pod `id`, or lets them start again.
  public mutating func setCrashed(_ isCrashed: Bool, pod id: ObjectID, at now: SimTime) {
    context.now = now
    context.report(.podCrashed(id, isCrashed))
    guard let node = etcd.latest[id]?.pod?.node else { return }
    if isCrashed {
      kubelets[node].pods.crash(ObjectChange(id: id, version: etcd.latest.version(of: id)), at: now)
    } else {
      kubelets[node].pods.start(id, context)
    }
    run(kubelet(of: node))
  }

  /// Stores a scrape of metrics-server, for the autoscaler of `service`.
  public mutating func recordUsage(_ usage: PodUsage, of service: Int) {
    context.podUsage[service] = usage
  }

  /// Passes a new EndpointSlice to each kube-proxy whose kubelet alone is cut off.
  mutating func updateProxies(of deployment: ObjectID, asOf: Revision) {
    for node in kubelets.indices {
      let host = self[kubelet(of: node)]
      guard host.isRunning, host.freezes > 0, host.freezes == host.kubeletFreezes else { continue }
      context.report(.routesChanged(node: node, deployment: deployment, asOf: asOf))
    }
  }
}
