extension InvariantDescription {
  /// All invariants. Those of scenario runs are in the order of `fedsim list invariants`.
  public static let all: [InvariantDescription] = (raft + storeAndFederation).flatMap(\.self)

  private static let storeAndFederation: [[InvariantDescription]] = [
    descriptions(
      "M1", title: "Responses match the reference store",
      "Every key-value request returns the same response as a single-node reference store, "
        + "including revision numbers.",
      kind: .client),
    descriptions(
      "M2", title: "Replicas match the reference store",
      "At each log index, every replica has the same keys, values and revision as a single-node "
        + "reference store, and retains no versions that compaction should have removed.",
      kind: .client),
    descriptions(
      "lease.never-early", title: "Lease expiry",
      "A lease never expires before its TTL has passed.",
      variants: (
        "L1",
        "Unless a client revokes it, a lease lasts for its full TTL after it was granted or last "
          + "renewed. Once it has expired, the leader revokes it promptly and does not renew it."
      ),
      kind: .client),
    descriptions(
      "watch.ordered", title: "Ordered watch events",
      "A watch delivers events in revision order.",
      variants: (
        "W1", "A watch delivers events in revision order, and none from before its start revision."
      ),
      kind: .client),
    descriptions(
      "watch.unique", title: "Unique watch events",
      "A watch never delivers the same event twice.",
      alias: "W2",
      kind: .client),
    descriptions(
      "watch.atomic", title: "Atomic watch events",
      "A watch delivers all events of one revision together.",
      alias: "W3",
      kind: .client),
    descriptions(
      "federation.isolation", title: "Isolation between clusters",
      "A cluster never receives an object, or the name of an object, that is not shared with it.",
      variants: ("F9", "A cluster never receives or stores an object that is not shared with it."),
      by: .both),
    descriptions(
      "federation.placed", title: "Placement on eligible clusters",
      "A hub creates Work objects only for member clusters that `placement` and `share` allow.",
      variants: (
        "F11",
        "A hub places objects and pods only on member clusters that the placement and sharing "
          + "policies allow."
      ),
      by: .run),
    descriptions(
      "federation.fenced", title: "Fencing",
      "With `fenceAfter`, a member cluster never keeps running a workload after another cluster "
        + "has taken it over.",
      variants: (
        "F12",
        "With fencing enabled, a member cluster stops its workloads when it loses contact with the "
          + "hub. It resumes only after fresh contact, and without the workloads that the hub has "
          + "removed from it."
      ),
      by: .both),
    descriptions(
      "federation.ordered", title: "Copies never go backward",
      "A cluster's copy of an object never reverts to an older version, and never reappears after "
        + "its deletion.",
      variants: (
        "F2",
        "Once a cluster has applied the deletion of an object, no earlier version of that object "
          + "reappears there."
      ),
      (
        "F4",
        "A cluster's copy of an object never reverts to an older version, and disappears only if "
          + "the object was deleted or moved."
      ),
      by: .both),
    descriptions(
      "federation.converged", title: "Convergence",
      "After writes and faults have ended, every cluster has the latest version of the objects "
        + "that it should have, within the time that the replication strategy needs.",
      variants: (
        "F1",
        "After writes and faults have ended, every cluster has the latest version of the objects "
          + "that it should have, and no others."
      ),
      kind: .liveness, by: .both),
    descriptions(
      "federation.agreed", title: "Consistent service imports",
      "Clusters that have received the same ServiceExports derive the same ServiceImport from "
        + "them.",
      variants: (
        "F16",
        "Clusters that have received the same ServiceExports derive the same ServiceImport, "
          + "regardless of the order of arrival."
      ),
      by: .both),
    descriptions(
      "federation.kept", title: "Safe moves between clusters",
      "A hub removes an object from a member cluster only after it has assigned the object to "
        + "another one.",
      variants: (
        "F13",
        "When a hub moves an object, it removes the object from a member cluster only after "
          + "another one has a copy."
      ),
      by: .both),
    descriptions(
      "federation.copied", title: "Only the federation writes copies",
      "Only the federation's controllers write a cluster's copies of remote objects, except for "
        + "the scenario's manual edits.",
      variants: (
        "F10", "Every value in a copy of an object was written by the cluster that owns the object."
      ),
      by: .both),
    descriptions(
      "federation.deleted", title: "Foreground deletion",
      "With `foreground` deletion, every deletion completes once all clusters are reachable again.",
      variants: (
        "F14",
        "With foreground deletion, an object is removed only after all its copies are gone, and "
          + "every deletion eventually completes."
      ),
      by: .both),
    descriptions(
      "federation.withinRate", title: "Rate limits",
      "Requests from one cluster to another never exceed the rate limit in `controllers.calls`.",
      variants: (
        "F20",
        "Requests from one cluster to another never exceed the rate limit, in any time window."
      ),
      by: .both),
    descriptions(
      "federation.withdrawn", title: "Service lookups follow cluster health",
      "With `withdraw`, service lookups omit the clusters that are down, and no others.",
      variants: (
        "F6",
        "Service lookups stop returning a cluster soon after it goes down or deletes the service."
      ),
      (
        "F7",
        "After faults have ended, service lookups return every cluster that provides the service."
      ),
      by: .both),
    descriptions(
      "federation.reflected", title: "Accurate replication cursors",
      "A cluster's copies include every change up to the source revision that it has recorded as "
        + "replicated (its cursor), even after a crash.",
      alias: "F21",
      variants: (
        "K3",
        "A controller's cache includes every change up to the revision that the cache reports. "
          + "Violations are reported as F21 or federation.reflected."
      ),
      by: .both),
    descriptions(
      "federation.admitted", title: "Staleness is never under-reported",
      "A cluster's copies are never staler than the cluster reports them to be.",
      alias: "F8",
      by: .both),
    descriptions(
      "federation.spared", title: "Deletions remove nothing else",
      "A cluster never deletes its copy of an object that still exists and is placed there, or a "
        + "copy that the `orphan` policy should keep.",
      variants: (
        "F15",
        "A hub never deletes an object unless a client asked it to, and a cluster never deletes a "
          + "copy that the orphan policy should keep."
      ),
      by: .both),
    descriptions(
      "federation.merged", title: "Order-independent merges",
      "Merging concurrent updates gives the same result in any order, and merging an update again "
        + "changes nothing.",
      alias: "F18",
      by: .run),
    descriptions(
      "F3", title: "No silently lost updates",
      "An acknowledged update is included in the object's final version, or its writer is notified "
        + "of the conflict. A scenario run does not fail if this is violated; it counts the lost "
        + "updates in a metric.",
      by: .counted),
    descriptions(
      "federation.reported", title: "Accurate object status",
      "An object's status on the hub never refers to a future version, and eventually refers to "
        + "the latest one.",
      variants: (
        "K1",
        "An object's status on the hub refers only to a version that exists and that its member "
          + "clusters have applied, and eventually refers to the latest one. If the hub waits for "
          + "pods, it stores only pod statuses that a member cluster had, never reverts to an "
          + "older one, and reports a version only after its pods were ready."
      ),
      by: .both),
    descriptions(
      "federation.complete", title: "Complete placement",
      "After writes and faults have ended, each object is placed on as many member clusters as its "
        + "placement policy requires. Members that fail the hub's health check without a fault, "
        + "as under clock skew, may be left out.",
      variants: (
        "K2",
        "After writes and faults have ended, each object is placed on the required number of "
          + "member clusters, its pods add up to its replica count, and drained clusters are empty "
          + "if others can take over."
      ),
      by: .both),
    descriptions(
      "federation.settled", title: "An idle hub stops writing",
      "A hub stops writing once the actual state matches the desired state.",
      alias: "K4",
      by: .both),
    descriptions(
      "K5", title: "Rollout waves",
      "A rollout updates no more member clusters at a time than its wave size, and waits for the "
        + "soak time between waves. If the hub waits for pods, a wave begins only after the pods "
        + "of the earlier waves were ready."
    ),
    descriptions(
      "K6", title: "Eviction of unreachable clusters",
      "A hub evicts a member cluster that stays unreachable, never evicts a healthy one, and "
        + "places no new objects on an evicted one."
    ),
    descriptions(
      "K7", title: "Unique request IDs between clusters",
      "A cluster never uses the same ID for two different requests to another cluster, even after "
        + "a restart."
    ),
    descriptions(
      "L8", title: "Timely replication under light loss",
      "When the only fault is an occasional lost message, lost messages are resent on time and "
        + "every change is replicated within a bounded delay.",
      kind: .liveness),
    descriptions(
      "network.accounted", title: "Traffic accounting",
      "The cross-region traffic counted by purpose adds up to the total traffic on cross-region "
        + "links.",
      alias: "F19",
      by: .run),
    descriptions(
      "kubernetes.bound-once", title: "A pod is bound once",
      "A Kubernetes pod that has been bound to a node stays on that node until it is deleted.",
      by: .run),
    descriptions(
      "kubernetes.toleration", title: "No early eviction",
      "No Kubernetes pod is evicted before its node has been tainted for the pod's toleration.",
      by: .run),
    descriptions(
      "F17", title: "Name lookups terminate",
      "Every lookup of a service name terminates. A scenario whose names form a loop is rejected.",
      by: .reading),
    descriptions(
      "watch.complete", title: "No missed watch events",
      "A watch delivers every event in its key range, even across reconnects.",
      variants: ("W4", "A watch delivers every event in its key range, without gaps."),
      kind: .client),
    descriptions(
      "watch.resumable", title: "Resumable watches",
      "A watch is never rejected as compacted if its start revision is still available.",
      variants: (
        "W5",
        "A watch is canceled as compacted only if the next revision that it needs has been "
          + "compacted. The revision that it is told to resume from skips no available history."
      ),
      kind: .client),
    descriptions(
      "watch.bookmark", title: "Accurate progress notifications",
      "A watch sends a progress notification only after all events up to that revision.",
      alias: "W6",
      kind: .client),
    descriptions(
      "watch.filtered", title: "Watch filters",
      "A watch delivers no events outside its key range.",
      variants: (
        "W7", "A watch delivers only events that match its key range and event type filters."
      ),
      kind: .client),
    descriptions(
      "watch.content", title: "Correct watch event contents",
      "A watch event contains the value that was written, and shows correctly whether the key was "
        + "created.",
      variants: (
        "watch.previous",
        "If a watch event includes a previous value, it is the value that the key had before the "
          + "event."
      ),
      (
        "W8",
        "A watch event matches a write that really happened, including its value, revisions and "
          + "previous value."
      ),
      kind: .client),
    descriptions(
      "watch.not-from-the-future", title: "No watch events from the future",
      "A watch never delivers an event or a progress notification for a revision that no member "
        + "has applied.",
      variants: (
        "W9",
        "A watch never delivers an event or a progress notification for a revision that does not "
          + "exist yet."
      ),
      kind: .client),
    descriptions(
      "client.session", title: "Session consistency",
      "A client with a session never reads data older than it has already seen, unless it is "
        + "configured to accept such reads.",
      variants: ("F5", "A client with a session never reads data older than it has already seen."),
      by: .run),
    descriptions(
      "client.linearizable-read", title: "Linearizable reads",
      "Within one cluster, a linearizable read reflects every write that was acknowledged before "
        + "the read began.",
      variants: (
        "Q1",
        "A linearizable read is served from a state that includes every entry committed before the "
          + "read began."
      )),
  ]
}
