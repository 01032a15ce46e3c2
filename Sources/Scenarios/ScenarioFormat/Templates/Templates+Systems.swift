// Starter scenarios for the systems that users run.
extension Templates {
  static let kubernetes: String = """
    // One Kubernetes cluster over three regions. "fedsim explain kubernetes" lists all its keys.
    {
      "format": "fedsim.scenario/1",
      "title": "A Kubernetes cluster over three regions",
      "question": "How slow is kubectl, and what happens to the pods of a lost region?",
      "kubernetes": {
        // Each machine runs an etcd member and an API server. Also try "managed:aws:us-east-1".
        "controlPlane": { "aws:us-east-1": 1, "aws:us-west-2": 1, "aws:eu-west-1": 1 },
        "nodes": { "aws:us-east-1": 40, "aws:us-west-2": 20, "aws:eu-west-1": 20 },
        "podsPerNode": 30,
        "toleration": "5m",  // how long pods stay on an unreachable node
        "etcd": { "leader": "aws:us-east-1", "heartbeat": "150ms", "electionTimeout": "1500ms" }
      },
      "faults": [
        { "at": "1m", "for": "10m", "kind": "regionLoss", "region": "aws:eu-west-1" }
      ],
      // "fedsim run" exits with 1 if an expectation is not met.
      "expect": [
        { "metric": "kubernetes.nodes.healthyNotReady", "atMost": 0 },
        { "metric": "kubernetes.pods.replacedAfter", "stat": "max", "below": "10m" }
      ]
    }

    """

  static let karmada: String = hubAndMembers(
    system: "Karmada", preset: "karmada-push",
    failover: "Karmada's failover is off by default. Remove this line to see what happens then.")

  static let openClusterManagement: String = hubAndMembers(
    system: "Open Cluster Management", preset: "ocm",
    failover: "The tolerationSeconds of the Placement for an unreachable cluster.")

  /// Returns a scenario in which a hub places a service on two of three clusters, and one is lost.
  private static func hubAndMembers(system: String, preset: String, failover: String) -> String {
    """
    // \(system) with a hub and three member clusters.
    // "fedsim explain \(preset)" shows the preset's settings and their sources.
    {
      "format": "fedsim.scenario/1",
      "title": "\(system) loses a member cluster",
      "question": "How soon do changes reach the members, and how long does a failover take?",
      "duration": "10m",
      "regions": ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1", "aws:eu-central-1"],
      "groups": [{ "name": "local", "perRegion": 3 }],  // one cluster in each region
      "federation": {
        "preset": "\(preset)",
        "hub": "aws:us-east-1",
        // \(failover)
        "evictAfter": "30s",
        "staleEndpoints": "keep",  // the endpoints of a lost cluster are not withdrawn
        "placement": { "clusters": 2, "prefer": ["aws:eu-west-1", "aws:eu-central-1"] },
        "services": [{ "name": "shop", "replicas": 4 }]
      },
      "load": [
        {
          "name": "releases",  // changes of Deployments at the hub
          "from": "aws:us-east-1",
          "arrivals": { "poisson": "2/s" },
          "resource": "Deployment",
          "keys": { "count": 40, "exist": true }
        },
        {
          "name": "shoppers",  // calls of the service from another member cluster
          "from": "aws:us-west-2",
          "arrivals": { "poisson": "2/s" },
          "operation": "call",
          "service": "shop",
          "timeout": "1s"
        }
      ],
      "faults": [
        { "at": "1m", "for": "8m", "kind": "regionLoss", "region": "aws:eu-west-1" }
      ],
      "expect": [
        { "metric": "federation.syncLag", "stat": "p50", "during": ["0s", "50s"], "below": "2s" }
      ],
      "suppressWarnings": ["W202"]  // the lost cluster is meant to lose its quorum
    }

    """
  }
}
