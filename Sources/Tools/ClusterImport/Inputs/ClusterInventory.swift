import FedsimControlPlane
import FedsimText

/// The facts about one cluster that the input holds. Names and addresses are kept only to match
/// members with nodes.
struct ClusterInventory {
  private(set) var nodes: [ClusterNode] = []
  private(set) var membership: EtcdMembership = EtcdMembership()
  private(set) var scrapes: [MetricsScrape] = []
  private(set) var configuration: ConfiguredSettings = ConfiguredSettings()
  private(set) var application: WorkloadList = WorkloadList()
  private(set) var warnings: [String] = []
  /// Whether a whole list with the nodes' roles was read, so that what it lacks does not exist.
  private(set) var hasAllNodes: Bool = false
  /// Whether the nodes are known only from tables.
  private(set) var hasOnlyTables: Bool = true
  private var indexOfName: [String: Int] = [:]
  /// The file of a page whose successors are missing so far, and the number of nodes on them.
  private var lastPage: (file: String, remaining: Int)?

  /// The nodes that probably run etcd.
  var etcdNodes: [ClusterNode] {
    nodes.contains(where: \.hasEtcdRole)
      ? nodes.filter(\.hasEtcdRole) : nodes.filter(\.isControlPlane)
  }

  /// A test of whether a node is a worker that the application's pods can use. If all nodes are
  /// tainted, the pods must tolerate that in order to run at all.
  var isUsableWorker: (ClusterNode) -> Bool {
    let areAllTainted = nodes.allSatisfy { !$0.taints.isEmpty }
    let workloads = application.workloads.filter { !$0.isOfSystem }
    return { node in
      node.isWorker
        && (node.taints.isEmpty || areAllTainted
          || workloads.contains { $0.tolerates(node.taints) })
    }
  }

  /// The endpoints of an etcd that runs on none of the nodes; empty if nothing shows such an etcd.
  var externalEtcd: [ListedMember] {
    let urls = configuration[.apiServer, "etcd-servers"]?.split(separator: ",") ?? []
    let servers = urls.map { ListedMember(endpoint: String($0), isHealthy: true) }
    guard !nodes.isEmpty,
      servers.allSatisfy({ server in !server.hosts.isEmpty && !nodes.contains { $0.runs(server) } })
    else { return [] }
    // A table without addresses matches no endpoint, so only the number can show a difference.
    return nodes.contains(where: \.isIdentifiable) || servers.count != etcdNodes.count
      ? servers : []
  }

  /// Whether anything shows that the cluster's owner runs its control plane.
  var hasOwnControlPlane: Bool {
    !membership.isEmpty || !scrapes.isEmpty || configuration.describesControlPlane
      || nodes.contains { !$0.isWorker }
  }

  /// Whether a provider runs the control plane. Either the nodes say so, or all of them are known
  /// and none belongs to a control plane.
  var isManaged: Bool {
    !nodes.isEmpty && !hasOwnControlPlane
      && (distribution.map { $0.value.isManaged || $0.value == .openshift && hasAllNodes }
        ?? hasAllNodes)
  }

  /// The release of the control plane if it is configured, or else that of the newest kubelet.
  var version: KubernetesVersion? {
    configuration.kubernetesVersion ?? nodes.compactMap(\.version).max { $0.minor < $1.minor }
  }

  var isKubernetes: Bool {
    !nodes.isEmpty || configuration.describesKubernetes || !application.isEmpty
  }

  /// Nil for an installation like kubeadm's. Providers also ship their kubelets for other clusters.
  var distribution: (value: Distribution, origin: Origin)? {
    guard let found = nodes.lazy.compactMap(\.distribution).first else {
      return configuration.distribution
    }
    return found.isManaged && hasOwnControlPlane ? nil : (found, .read("the nodes"))
  }

  /// Divides the input among clusters. Each node list that has no node in common with an earlier
  /// one describes a further cluster.
  static func all(in input: ImportInput) throws(ImportError) -> [ClusterInventory] {
    var (clusters, current) = ([ClusterInventory()], 0)
    var others: [(file: String, content: InputPiece, cluster: Int, followsNodes: Bool)] = []
    for (file, content) in input.pieces {
      guard case .nodes(let list) = content else {
        others.append((file, content, current, !clusters[current].nodes.isEmpty))
        continue
      }
      if let known = clusters.firstIndex(where: { $0.overlaps(list) }) {
        current = known
        if list.isTable, !(list.nodes + clusters[known].nodes).contains(where: \.isIdentifiable) {
          clusters[known].warnings.append(
            "\(file): its nodes have the names of earlier ones, so both tables are taken for one "
              + "cluster; '\(NodeList.command)' would tell two apart")
        }
      } else if !clusters[current].isContinued(by: list) {
        let isNamesake = list.nodes.contains {
          clusters[current].indexOfName[$0.name] != nil && !$0.isIdentifiable
        }
        clusters.append(ClusterInventory())
        current = clusters.count - 1
        if isNamesake {
          clusters[current].warnings.append(
            "\(file): its nodes have the names of earlier ones but differ from them, so they are "
              + "taken for another cluster"
          )
        }
        try ImportLimit.clusters.check(clusters.count)
      }
      try clusters[current].add(list, from: file)
    }
    let isInOrder = clusters.indices.allSatisfy { index in others.contains { $0.cluster == index } }
    for (file, content, preceding, followsNodes) in others {
      let hosts = clusters.count == 1 ? [0] : clusters.indices.filter { clusters[$0].runs(content) }
      let index = hosts.count == 1 ? hosts[0] : preceding
      if hosts.count != 1, !isInOrder || !followsNodes {
        clusters[index].warnings.append(
          "'\(file)' is taken to describe this cluster; put each file after its cluster's nodes"
        )
      }
      try clusters[index].add(content, from: file)
    }
    for index in clusters.indices { clusters[index].checkNodes() }
    return clusters
  }

  private func overlaps(_ list: NodeList) -> Bool {
    let pairs = list.nodes.compactMap { node in indexOfName[node.name].map { (nodes[$0], node) } }
    return !pairs.isEmpty && !pairs.contains { $0.contradicts($1) }
  }

  /// Returns whether `list` is a further page or part of this cluster's nodes.
  private func isContinued(by list: NodeList) -> Bool {
    if nodes.isEmpty { return true }
    guard !list.nodes.contains(where: { indexOfName[$0.name] != nil }) else { return false }
    if lastPage != nil || !list.hasStart { return true }
    // A selector divides a cluster into its control plane and its workers.
    return nodes[0].distribution == list.nodes[0].distribution
      && list.nodes.allSatisfy { $0.isWorker != nodes[0].isWorker }
      && nodes.allSatisfy { $0.isWorker == nodes[0].isWorker }
  }

  /// Returns whether `piece` names a member that runs on one of the nodes.
  private func runs(_ piece: InputPiece) -> Bool {
    guard case .etcd(let report) = piece else { return false }
    return nodes.contains { !$0.isWorker && report.members.contains(where: $0.runs) }
  }

  private mutating func add(_ list: NodeList, from file: String) throws(ImportError) {
    let before = nodes.count
    for node in list.nodes {
      if let index = indexOfName[node.name] {
        // An object says more than a row, and a row with labels more than one without.
        let isBetter = hasOnlyTables && (!list.isTable || node.region ?? node.zone != nil)
        if isBetter { nodes[index] = node }
      } else {
        indexOfName[node.name] = nodes.count
        nodes.append(node)
      }
    }
    try ImportLimit.nodes.check(nodes.count)
    if before > 0, nodes.count > before, lastPage == nil, list.hasStart {
      warnings.append("\(file): its nodes are added to an earlier list, as parts of one cluster")
    }
    let lacksPage =
      lastPage.map { $0.remaining > list.nodes.count + (list.nextPages ?? 0) } ?? false
    if lacksPage { warnings.append("\(file): a page of nodes is missing before this one") }
    hasAllNodes =
      hasAllNodes || list.isWhole && list.hasRoles && list.nextPages == nil && !lacksPage
    hasOnlyTables = hasOnlyTables && list.isTable
    lastPage = list.nextPages.map { (file, $0) }
  }

  private mutating func add(_ piece: InputPiece, from file: String) throws(ImportError) {
    switch piece {
    case .nodes(let list): try add(list, from: file)
    case .etcd(let report): try membership.add(report, from: file)
    case .scrape(let scrape): scrapes.append(scrape)
    case .configuration(let other): configuration.add(other)
    case .workloads(let list):
      application.append(list)
      try ImportLimit.workloads.check(application.count)
    }
  }

  /// Warns of the signs that nodes are missing or are not as the scenario has them.
  private mutating func checkNodes() {
    if let (file, remaining) = lastPage {
      let total = remaining == 0 ? "a longer list" : counted(nodes.count + remaining, "node")
      warnings.append("\(file): the list is one page of \(total), and the other pages are missing")
    }
    warnings += gapsInNumbers(of: nodes.map(\.name), noun: "nodes")
    let states = [
      (nodes.count { !$0.isReady }, "NotReady, but simulated as healthy"),
      (nodes.count(where: \.isCordoned), "cordoned, but simulated as schedulable"),
    ]
    for (count, state) in states where count > 0 {
      warnings.append("\(counted(count, "node")) \(count == 1 ? "is" : "are") \(state)")
    }
  }
}
