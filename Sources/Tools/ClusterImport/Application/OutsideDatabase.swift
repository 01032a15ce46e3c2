/// A database that is not in the input, which a scenario has as a managed one.
struct OutsideDatabase {
  /// Its host, or another key if that is unknown. It is never printed.
  let host: String
  /// Whether only the name of a variable in a Secret shows that it exists.
  let isHidden: Bool
  var callers: [Int]
  var name: String = ""

  /// Returns the databases that `services` need, of which there are at most `limit`. The last one
  /// stands for all further ones. `graph` has the calls within the clusters.
  static func all(of services: [ImportedService], _ graph: CallGraph, limit: Int)
    -> [OutsideDatabase]
  {
    var databases: [OutsideDatabase] = []
    // The databases that users need get the first places.
    let callers = services.indices.filter { services[$0].makesCalls }
    for caller in callers.filter(graph.isReached) + callers.filter({ !graph.isReached($0) }) {
      let service = services[caller]
      let hasDatabase = service.findsItsDatabases(
        among: graph.calls[caller].map { services[$0.target] })
      guard !(hasDatabase && service.role == .pooler), !graph.proxies.contains(caller) else {
        continue
      }
      let isHidden =
        service.outsideDatabases.isEmpty && !hasDatabase && graph.isReached(caller)
        && service.needsDatabase
      let hosts =
        isHidden ? ["secret \(service.main.namespace)"] : service.outsideDatabases.distinct.sorted()
      for host in hosts {
        let position =
          databases.firstIndex { $0.host == host } ?? min(databases.count, max(1, limit) - 1)
        if position == databases.count {
          databases.append(OutsideDatabase(host: host, isHidden: isHidden, callers: []))
        }
        if databases[position].callers.last != caller { databases[position].callers.append(caller) }
      }
    }
    var names = Set(services.map(\.name))
    for index in databases.indices {
      let stem = services[databases[index].callers[0]].name + "-db"
      let candidates = (1...).lazy.map { $0 == 1 ? stem : "\(stem)-\($0)" }
      databases[index].name = candidates.first { !names.contains($0) } ?? stem
      names.insert(databases[index].name)
    }
    return databases
  }
}
