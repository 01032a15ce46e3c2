/// Hand-written tables, configuration files and lists. Every name, address and credential contains
/// "secret" or starts with 10.9.
enum Pastes {
  static let nodeTable: String = """
    NAME         STATUS     ROLES           AGE   VERSION   REGION      ZONE
    secret-cp1   Ready      control-plane   40d   v1.30.2   us-east-1   us-east-1a
    secret-cp2   Ready      control-plane   40d   v1.30.2   us-west-2   us-west-2a
    secret-cp3   Ready      control-plane   40d   v1.30.2   eu-west-1   eu-west-1a
    secret-w1    Ready      <none>          9d    v1.30.2   us-east-1   us-east-1b
    secret-w2    NotReady   <none>          9d    v1.30.2               us-east-1b

    """

  static let wideTable: String =
    "NAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION "
    + "CONTAINER-RUNTIME LABELS\n"
    + ClusterFiles.regions.enumerated().map { index, region in
      "secret-\(index) Ready control-plane,etcd 3d v1.29.6+k3s1 10.9.0.\(index) <none> Debian "
        + "GNU/Linux 12 6.1.0 containerd://1.7.17 "
        + "a=secret,topology.kubernetes.io/region=\(region)\n"
    }.joined()

  private static let hexadecimalIDs: [String] = ClusterFiles.ids.map { String($0, radix: 16) }

  static let memberRows: [[String]] = hexadecimalIDs.enumerated().map { index, id in
    [
      id, "started", "secret-m\(index)", "https://10.9.0.\(index):2380", "https://secret:2379",
      "false",
    ]
  }
  static let statusRows: [[String]] = hexadecimalIDs.enumerated().map { index, id in
    ["10.9.0.\(index):2379", id, "3.5.12", "25 MB", "\(index == 1)", "false", "4", "90", "90", ""]
  }

  static func simple(_ rows: [[String]]) -> String {
    rows.map { $0.joined(separator: ", ") + "\n" }.joined()
  }

  static func table(_ header: String, _ rows: [[String]]) -> String {
    let all = [header.split(separator: ",").map(String.init)] + rows
    let widths = all[0].indices.map { column in all.map { $0[column].count }.max() ?? 0 }
    let border = "+" + widths.map { String(repeating: "-", count: $0 + 2) + "+" }.joined() + "\n"
    let lines = all.map { row in
      "|"
        + zip(row, widths).map { String(repeating: " ", count: $1 - $0.count) + " \($0) |" }
        .joined()
        + "\n"
    }
    return border + lines[0] + border + lines.dropFirst().joined() + border
  }

  static let memberTable: String = table(
    "ID,STATUS,NAME,PEER ADDRS,CLIENT ADDRS,IS LEARNER", memberRows)
  static let statusTable: String = table(
    "ENDPOINT,ID,VERSION,DB SIZE,IS LEADER,IS LEARNER,RAFT TERM,RAFT INDEX,"
      + "RAFT APPLIED INDEX,ERRORS",
    statusRows)
  static let healthTable: String = table(
    "ENDPOINT,HEALTH,TOOK,ERROR", (0..<3).map { ["https://10.9.0.\($0):2379", "true", "9ms", ""] })
  static let healthLines: String = (0..<3).map {
    "10.9.0.\($0):2379 is healthy: successfully committed proposal: took = 9ms\n"
  }.joined()

  static let kubeadm: String = """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: InitConfiguration
    bootstrapTokens:
    - token: secret.0123456789abcdef
    ---
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    kubernetesVersion: v1.31.2-secret
    controlPlaneEndpoint: secret.example:6443
    apiServer:
      extraArgs:
      - name: default-unreachable-toleration-seconds
        value: "45"
      - {name: max-requests-inflight, value: "800"}
    controllerManager:
      extraArgs:
        node-monitor-grace-period: 1m30s
        node-monitor-period: 2s
        kube-api-qps: "60"
    etcd:
      local:
        imageTag: 3.5.9-secret
        extraArgs:
          heartbeat-interval: "200"
          election-timeout: "2000"
          quota-backend-bytes: "4294967296"

    """

  static let k3s: String = """
    token: secret
    cluster-init: true
    tls-san: [secret.example, 10.9.0.9]
    node-taint: ["CriticalAddonsOnly=true:NoExecute"]
    etcd-arg: heartbeat-interval=250
    kube-controller-manager-arg:
      - node-eviction-rate=0.5
      - "--leader-elect-lease-duration=1m"
    kubelet-arg:
      - max-pods=20
    kube-proxy-arg:
      - kube-api-qps=1

    """

  static let rke2: String = "server: https://secret.example:9345\ntoken: secret\n"

  static let talos: String = """
    version: v1alpha1
    machine:
      type: controlplane
      token: secret
      kubelet:
        image: secret.example/kubelet:v1.28.3
        extraConfig:
          kubeAPIQPS: 25
    cluster:
      secret: secret
      allowSchedulingOnControlPlanes: true
      controlPlane:
        endpoint: https://10.9.0.9:6443

    """

  static let talosPatch: String = """
    - op: add
      path: /cluster/etcd/extraArgs
      value: {election-timeout: "3000"}
    - op: replace
      path: /cluster/controllerManager/extraArgs/kube-api-qps
      value: "40"

    """

  static let kubelet: String = """
    apiVersion: kubelet.config.k8s.io/v1beta1
    clusterDNS: [10.9.0.10]
    kind: KubeletConfiguration
    maxPods: 250
    nodeStatusReportFrequency: 1m0s
    nodeStatusUpdateFrequency: 0s
    providerID: secret

    """

  static func manifest(of program: String, _ flags: [String]) -> String {
    """
    apiVersion: v1
    kind: Pod
    spec:
      containers:
      - command:
        - \(program)
    \(flags.map { "    - --\($0)\n" }.joined())    image: secret.example/\(program):v1.32.1
        livenessProbe:
          httpGet: {host: 10.9.0.1, path: /livez}
        name: \(program)
      hostNetwork: true

    """
  }

  static let manifests: [String] = [
    manifest(
      of: "kube-apiserver",
      [
        "etcd-compaction-interval=10m",
        "etcd-servers=https://10.9.0.1:2379,https://secret:2379,https://10.9.0.3:2379",
        "etcd-servers-overrides=/events#https://secret:2379",
      ]),
    manifest(of: "kube-controller-manager", ["kube-api-qps=75", "leader-elect=true"]),
    manifest(of: "kube-scheduler", ["kube-api-qps=200", "leader-elect-retry-period=5s"]),
  ]

  /// A node list in YAML, with a control-plane node and a worker in each of three regions.
  static let nodesInYAML: String =
    "apiVersion: v1\nitems:\n"
    + (0..<6).map { index in
      """
      - apiVersion: v1
        kind: Node
        metadata:
          labels:
            node-role.kubernetes.io/\(index < 3 ? "control-plane" : "worker"): ""
            topology.kubernetes.io/region: \(ClusterFiles.regions[index % 3])
          name: secret-\(index)
        status:
          nodeInfo:
            kubeletVersion: v1.31.4

      """
    }.joined() + "kind: List\nmetadata:\n  resourceVersion: \"\"\n"

  static func workload(
    _ name: String, kind: String = "Deployment", replicas: Int, in namespace: String = "shop",
    pod: String = ""
  )
    -> String
  {
    """
    {"kind": "\(kind)", "metadata": {"name": "\(name)", "namespace": "\(namespace)"},
     "spec": {"replicas": \(replicas), "template": {"metadata": {"labels": {"app": "\(name)"}},
       "spec": {\(pod)"containers": [
     {"name": "\(name)", "env": [{"name": "A", "value": "secret"}]}]}}}}
    """
  }

  static let application: String = ClusterFiles.list([
    workload(
      "front", replicas: 9,
      pod: #""topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone"}], "#),
    workload("coredns", replicas: 2, in: "kube-system"), workload("secret.example", replicas: 1),
    workload(
      "etcd", kind: "StatefulSet", replicas: 3,
      pod: #""nodeSelector": {"topology.kubernetes.io/region": "eu-west-1"}, "#),
    """
    {"kind": "Service", "metadata": {"name": "secret", "namespace": "shop"},
     "spec": {"type": "LoadBalancer", "clusterIP": "10.9.1.1", "selector": {"app": "front"},
       "trafficDistribution": "PreferClose", "sessionAffinity": "ClientIP"}}
    """,
  ])

  /// Returns every series of interest for one of three members, which is a day old and applies 50
  /// writes per second. `outage` adds samples for the second peer, in the first bucket if `isZero`.
  static func scrape(of member: Int, outage: Int = 0, isZero: Bool = false) -> String {
    func histogram(_ name: String, label: String = "", first: Double, _ counts: [Int]) -> String {
      let bounds = counts.indices.map { "\(Double(Int(first * 10_000) << $0) / 10_000)" } + ["+Inf"]
      return zip(bounds, counts + counts.suffix(1)).map {
        "\(name)_bucket{\(label)le=\"\($0)\"} \($1)\n"
      }.joined()
    }
    let disks = ["backend_commit", "wal_fsync"].map { kind in
      let name = "etcd_disk_\(kind)_duration_seconds"
      return histogram(name, first: 0.001, (0..<14).map { min(900, $0 * 400) }) + "\(name)_sum 2\n"
    }
    let peers = hexadecimalIDs.filter { $0 != hexadecimalIDs[member] }.sorted()
    let trips = peers.enumerated().map { index, peer in
      let (extra, zeros) = (index == 1 ? outage : 0, index == 1 && isZero ? outage : 0)
      return histogram(
        "etcd_network_peer_round_trip_time_seconds", label: "To=\"\(peer)\",", first: 0.000_1,
        (0..<16).map { $0 < 10 ? zeros : 5_762 + extra })
    }
    let requests = ["Put", "Range", "Txn"].map {
      "grpc_server_started_total{grpc_method=\"\($0)\",grpc_service=\"etcdserverpb.KV\"} 86400\n"
    }
    return """
      etcd_debugging_mvcc_total_put_size_in_bytes 8.64e+09
      \(disks.joined())etcd_mvcc_delete_total 0
      etcd_mvcc_put_total 4.32e+06
      \(trips.joined())etcd_server_id{server_id="\(hexadecimalIDs[member])"} 1
      etcd_server_is_leader \(member == 1 ? 1 : 0)
      etcd_server_is_learner 0
      etcd_server_leader_changes_seen_total 2
      etcd_server_quota_backend_bytes 8.589934592e+09
      etcd_server_version{server_version="3.5.12"} 1
      go_memstats_last_gc_time_seconds 1.7000864e+09
      \(requests.joined())process_start_time_seconds 1.7e+09

      """
  }

  /// The formats that mark their own start and end.
  static let closed: [String] = [
    ClusterFiles.nodes, nodesInYAML, ClusterFiles.members.replacing("},{", with: "},\n{"),
    ClusterFiles.status.replacing("},{", with: "},\n{"), memberTable, statusTable, healthTable,
    manifests[0], scrape(of: 0),
  ]
  /// The formats that look the same after they have lost lines.
  static let open: [String] = [
    nodeTable, wideTable, simple(memberRows), simple(statusRows), healthLines, kubeadm, k3s, rke2,
    talos, talosPatch, kubelet,
  ]
  static let all: [String] = closed + open + manifests.dropFirst() + [application]
}
