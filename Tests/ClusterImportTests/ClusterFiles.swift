/// Hand-written output of a cluster with three members. Every name and address contains "secret" or
/// starts with 10.9.
enum ClusterFiles {
  static let ids: [UInt64] = [0xF00D_0000_0000_0001, 0x0B68_B7DD_892A_4F1C, 0x7A11_0000_0000_0C03]
  static let regions: [String] = ["us-east-1", "us-west-2", "eu-west-1"]

  static func node(_ index: Int, labels: String, provider: String = "aws:///z/i-secret") -> String {
    """
    {"kind": "Node", "metadata": {"name": "secret-\(index)", "labels": {\(labels)}},
     "spec": {"providerID": "\(provider)"},
     "status": {"addresses": [{"type": "InternalIP", "address": "10.9.0.\(index)"}],
       "nodeInfo": {"kubeletVersion": "v1.31.4"}}}
    """
  }

  static func list(_ nodes: [String]) -> String {
    "{\"apiVersion\": \"v1\", \"items\": [\n\(nodes.joined(separator: ",\n"))\n], \"kind\": "
      + "\"List\"}\n"
  }

  /// Three control-plane nodes, and two workers in each of their regions.
  static let nodes: String = list(
    (0..<9).map { index in
      let role = index < 3 ? #", "node-role.kubernetes.io/control-plane": """# : ""
      return node(
        index, labels: #""topology.kubernetes.io/region": "\#(regions[index % 3])""# + role)
    })

  static let members: String =
    #"{"header":{"cluster_id":17,"member_id":\#(ids[0])},"members":["#
    + ids.enumerated().map {
      #"{"ID":\#($1),"name":"secret-m\#($0)","peerURLs":["https://u:secret@10.9.0.\#($0):2380"]}"#
    }.joined(separator: ",") + "]}\n"

  /// The second member leads.
  static let status: String =
    "["
    + ids.enumerated().map {
      #"{"Endpoint":"https://10.9.0.\#($0):2379","Status":{"header":{"cluster_id":17,"#
        + #""member_id":\#($1)},"version":"3.5.12","leader":\#(ids[1]),"raftTerm":4}}"#
    }.joined(separator: ",") + "]\n"

  static let manifest: String = """
    apiVersion: v1
    kind: Pod
    spec:
      containers:
      - name: sidecar
        command: [proxy, --heartbeat-interval=7]
      - name: etcd
        image: secret.example:5000/etcd:3.5.7-0
        command:
        - etcd
        - --listen-peer-urls=https://10.9.0.1:2380
        - --initial-cluster=secret-a=https://10.9.0.1:2380
        - --heartbeat-interval
        - "250"
        env:
        - {name: ETCD_ELECTION_TIMEOUT, value: "2500"}
        - {name: ETCD_ROOT_PASSWORD, value: secret}

    """

  /// Returns a scrape of a member that is `age` seconds old and has received `writes` writes. All
  /// its round trips lie between 51.2 and 102.4 ms.
  static func scrape(of member: Int, age: Int = 3_000, writes: Int = 60_000) -> String {
    let (half, all) = (age / 30 + 1, age / 15 + 2)
    let buckets: [(String, Int)] = [
      ("0.0512", 0), ("0.1024", half), ("0.2048", all), ("+Inf", all),
    ]
    let trips = ids.filter { $0 != ids[member] }.flatMap { peer -> [String] in
      let name = "etcd_network_peer_round_trip_time_seconds_bucket"
      return buckets.map { #"\#(name){To="\#(String(peer, radix: 16))",le="\#($0)"} \#($1)"# }
    }
    return """
      # TYPE etcd_disk_wal_fsync_duration_seconds histogram
      etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 0
      etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 9e+06
      etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"} 9.999999e+06
      etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 1e+07
      etcd_mvcc_put_total \(writes * 2)
      \(trips.joined(separator: "\n"))
      etcd_server_id{server_id="\(String(ids[member], radix: 16))"} 1
      etcd_server_proposals_committed_total \(writes * 2)
      grpc_server_started_total{grpc_method="Txn",grpc_service="etcdserverpb.KV"} \(writes)

      """
  }

  static let all: [String] = [nodes, members, status, manifest, scrape(of: 0), scrape(of: 1)]
}
