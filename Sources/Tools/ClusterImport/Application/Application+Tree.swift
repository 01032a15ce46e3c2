extension Application {
  /// The most lines of the tree.
  private static let mostLines: Int = 60

  /// The lines of a tree from the users to the databases; empty if there are no users. A service's
  /// calls are listed once, where it is nearest to the users.
  var tree: [String] {
    var parents: [Int: Int?] = [:]
    var queue = graph.entries.map { (caller: Int?.none, target: $0.target) }[...]
    while let (caller, target) = queue.popFirst() {
      guard parents[target] == nil else { continue }
      parents[target] = .some(caller)
      queue += graph.calls[target].map { (target, $0.target) }
    }
    var (lines, listed): ([String], Set<Int>) = (["users"], [])
    func add(_ edges: [CallGraph.Edge], of caller: Int?, indent: String) {
      for (position, edge) in edges.enumerated() {
        let (isLast, isHere) = (position == edges.count - 1, parents[edge.target] == .some(caller))
        let place = listed.contains(edge.target) ? "above" : "below"
        let text = isHere ? describe(edge.target) : "\(names[edge.target]) (see \(place))"
        lines.append(
          indent + (isLast ? "`- " : "|- ") + text + (edge.isGuessed ? "  [guessed]" : ""))
        guard isHere else { continue }
        listed.insert(edge.target)
        add(graph.calls[edge.target], of: edge.target, indent: indent + (isLast ? "   " : "|  "))
      }
    }
    add(graph.entries, of: nil, indent: "")
    guard lines.count > Self.mostLines else { return lines.count > 1 ? lines : [] }
    return lines.prefix(Self.mostLines) + [
      "and \(counted(lines.count - Self.mostLines, "more line"))"
    ]
  }

  private func describe(_ index: Int) -> String {
    guard index < services.count else {
      return "\(names[index]) (assumed to be a managed database)"
    }
    let service = services[index]
    let counts = service.replicas.filter { $0 > 0 }
    let replicas =
      counts.count == 1
      ? counted(counts[0], "replica")
      : counts.map(String.init).joined(separator: " + ") + " replicas"
    let workloads = service.present.map(\.members.count).max() ?? 1
    let notes: [String?] = [
      replicas, workloads > 1 && service.database == nil ? "in \(workloads) workloads" : nil,
      service.database?.manager.rawValue ?? (service.main.isStateful ? "StatefulSet" : nil),
      service.database == nil && service.isReplicated
        ? service.store?.replication.map { "assumed replication: \($0)" }
        : service.isStateful && !service.main.isStateful ? "assumed volume" : nil,
      graph.proxies.contains(index) && graph.calls[index].count > 1
        ? "each call goes to one of these" : nil,
    ]
    return "\(service.name) (\(notes.compactMap(\.self).joined(separator: ", ")))"
  }
}
