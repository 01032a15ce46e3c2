extension ImportedScenario {
  /// The further input that would improve the scenario most, and the command that produces it.
  package var advice: (reason: String, command: String)? {
    let (inventory, members, layout) = (first.inventory, first.members, first.layout)
    let scraped = members.scrapes.count { !$0.isEmpty }
    let scrape = "curl -s http://127.0.0.1:2381/metrics > metrics-$(hostname).txt"
    let named =
      "fedsim import FILES --regions "
      + members.members.map { _ in "REGION" }.joined(separator: ",")
    let foreign = inventory.nodes.lazy.compactMap(\.region).first { label in
      regions.contains { $0.name == label }
    }
    let options: [(Bool, String, String)] = [
      (
        clusters.contains { $0.inventory.hasOnlyTables && !$0.inventory.nodes.isEmpty },
        "list the nodes as JSON, because a table lacks their taints and may lack their labels",
        NodeList.command + " > nodes.json"
      ),
      (
        inventory.isKubernetes && inventory.nodes.isEmpty, "add the nodes",
        NodeList.command + " > nodes.json"
      ),
      (
        links.contains { $0.origin.isAssumed && !joinsMembers($0) },
        "name a cloud region near each region that fedsim does not know, or edit \"links\"",
        "fedsim import FILES --regions \(foreign ?? "LABEL")=REGION"
      ),
      (
        clusters.count > 1 || inventory.isManaged,
        application.count > 0 ? "" : "add the application, to see what its users would notice",
        ImportInput.applicationCommand + " > application.json"
      ),
      (
        !inventory.membership.isComplete && !inventory.membership.isEmpty
          && (inventory.membership.members.count < max(3, members.members.count)),
        "add the member list, because a status lacks the members that were not asked or are down",
        "etcdctl member list -w json > members.json"
      ),
      (
        scraped == 0 && members.anonymousScrapes.isEmpty,
        "scrape each etcd member for its round trips, disk and load (kubeadm serves port 2381)",
        scrape
      ),
      (
        layout.hasUnplacedMembers && Set(layout.memberRegions).count > 1,
        "name the region of each member in the order of their names; for your own sites, put the "
          + "result of a ping in \"links\" or in a --matrix instead",
        named
      ),
      (
        !inventory.membership.isComplete && !inventory.membership.hasStatus,
        "add the members, their version and the leader",
        "etcdctl endpoint status --cluster -w json > status.json"
      ),
      (scraped < members.members.count, "scrape the other etcd members too", scrape),
      (
        !inventory.configuration.components.contains(.etcd),
        "add etcd's manifest for its heartbeat and election timeout",
        "cp /etc/kubernetes/manifests/etcd.yaml ."
      ),
      (
        !first.load.isRecent,
        "scrape each member again after a minute, for today's load instead of the average",
        "fedsim import FILES --interval 60s"
      ),
      (
        inventory.nodes.isEmpty, "add the nodes, if this etcd serves Kubernetes",
        NodeList.command + " > nodes.json"
      ),
    ]
    return options.first(where: \.0).flatMap { $0.1.isEmpty ? nil : ($0.1, $0.2) }
  }
}
