import FedsimJSON
import FedsimRegions
import FedsimText

// The volumes and the replication of a service. Where the input does not show them, the scenario
// gets the model under which an outage is longer, and marks it as assumed.
extension ServiceWriter {
  func addState(of index: Int, to entry: inout Entry) {
    let service = services[index]
    var assumption: String?
    if service.database != nil {
      addOperatorsSettings(of: service, to: &entry)
    } else if service.isReplicated, let kind = service.store?.replication {
      let model =
        kind == "quorum"
        ? "needs a majority of its replicas" : "has one primary, with a failover in its cluster"
      entry.add("replication", .string(kind), .assumed("this database \(model)"))
      assumption =
        "The database \(service.name) \(model) (replication)."
        + (kind == "quorum" && service.replicas.reduce(0, +) == 2
          ? " If it has an arbiter, count that as a third replica." : "")
    } else if service.main.isStateful {
      let isAlone = service.replicas.reduce(0, +) == 1
      entry.add(
        "volumes", .bool(true),
        isAlone ? .read("a StatefulSet") : .assumed("a StatefulSet whose replicas answer alone"))
      assumption =
        isAlone
        ? nil
        : "Each replica of \(service.name) answers alone. If it has a leader, set replication."
    } else if service.isStateful {
      let reason =
        service.isBoundByClaim
        ? "its claim is not known to be ReadWriteMany" : "a database has one copy of its data"
      entry.add("volumes", .bool(true), .assumed(reason))
      assumption = "The pod of \(service.name) cannot leave its zone, because \(reason) (volumes)."
    } else if service.present.contains(where: \.main.hasExclusiveClaim) {
      entry.ignored.append(
        "a claim that several replicas share, which binds them to one node unless it is "
          + "ReadWriteMany")
    }
    if service.isReplicated, service.homes.count > 1, service.store == .primary {
      entry.assumptions.append(
        "The instances of \(service.name) in all clusters are one database, which nobody promotes "
          + "in another cluster (promoteAfter).")
    }
    if let assumption, graph.isReached(index) { entry.assumptions.append(assumption) }
  }

  /// Returns the keys of a database that is not in the input.
  func entry(_ database: OutsideDatabase) -> Entry {
    var entry = Entry()
    let callers = database.callers.prefix(3).map { names[$0] }.listed
    let reason =
      database.isHidden
      ? "the input does not show the database of \(callers)"
      : "the database of \(callers) is not in the input"
    entry.add("replication", "managed", .assumed(reason))
    // A provider's host name has its region. Otherwise the database is where most workers are.
    let regions = clusters[clusters.count - 1].layout.regions
    let layout = clusters[services[database.callers[0]].homes[0]].layout
    let labels = database.host.split(separator: ".")
    let home = RegionCatalogue.builtIn.regions.first { labels.contains($0.name[...]) }
    let named = regions.first { home != nil && $0.cloud?.name == home?.name }
    let sizes = layout.ownRegions.map { region in layout.workers.count { $0.region == region } }
    let largest = zip(layout.ownRegions, sizes).max { $0.1 < $1.1 }?.0 ?? 0
    let region = (named ?? regions[largest]).name
    entry.add("regions", .strings([region]), .assumed("it has no replica in another region"))
    entry.assumptions.append(
      "\(database.name) is added, because \(reason). It is a managed database in \(region), with a "
        + "standby in another zone but none in another region (replication, regions).")
    if named == nil, let home {
      entry.ignored.append("its region \(home.name), which has no nodes; add that to \"regions\"")
    }
    return entry
  }

  private func addOperatorsSettings(of service: ImportedService, to entry: inout Entry) {
    let writable = service.homes.first { service.groups[$0]?.database?.isStandby == false }
    let primary = writable ?? service.homes[0]
    guard let database = service.groups[primary]?.database else { return }
    let origin = Origin.read(database.manager.rawValue)
    entry.add("replication", database.manager == .cloudNativePG ? "primary" : "lock", origin)
    if writable == nil { entry.ignored.append("that it is the standby of a database elsewhere") }
    // Replication between clusters is asynchronous, and only that within one is synchronous.
    if database.confirmations > 0, service.homes.count == 1, service.replicas[primary] > 1 {
      addSynchrony(of: database, instances: service.replicas[primary], in: primary, to: &entry)
    } else if database.confirmations > 0 {
      entry.ignored.append("synchronous replication, with one instance or in several clusters")
    }
    if database.failoverDelay > 0 {
      entry.add(
        "failoverTime", .string("\(10 + database.failoverDelay)s"),
        .estimated("failoverDelay and 10 s"))
    }
    if !database.patroni.isEmpty { entry.add("patroni", .object(database.patroni), origin) }
    guard primary != service.homes[0] else { return }
    let names = clusters[clusters.count - 1].layout.regions.map(\.name)
    let regions = ([primary] + service.homes).flatMap { clusters[$0].layout.ownRegions }.distinct
    entry.add(
      "regions", .strings(regions.map { names[$0] }), .read("the primary's region comes first"))
  }

  /// Adds the keys of synchronous replication. Local standbys confirm writes wherever the real
  /// settings allow that, because the loss of their region can then lose writes.
  private func addSynchrony(
    of database: ReplicatedDatabase, instances: Int, in cluster: Int, to entry: inout Entry
  ) {
    let origin = Origin.read(database.manager.rawValue)
    let together = mostInstancesInOneRegion(of: instances, in: cluster)
    let localStandbys = (database.selectsNodes ? instances : together) - 1
    let remoteStandbys = instances - together
    guard database.eligibleStandbys != .onlyRemote || remoteStandbys > 0 else {
      return entry.ignored.append(
        "synchronous replication, because no standby is in another region, as "
          + "syncReplicaElectionConstraint demands")
    }
    let excludesLocalStandbys: Bool =
      switch database.eligibleStandbys {
      case .all: false
      case .onlyRemote: true
      case .remoteIfEnough:
        remoteStandbys >= (database.prefersAvailability ? 1 : database.confirmations)
      }
    // The model has one confirmation, which stands for the slowest of several.
    let lacksLocalStandbys = database.confirmations > max(1, localStandbys)
    entry.add("synchronous", .bool(true), origin)
    if !excludesLocalStandbys, !lacksLocalStandbys {
      let isPatroni = database.manager != .cloudNativePG
      entry.add(
        "synchronousStandby", "any", isPatroni ? .assumed("no instance has the tag nosync") : origin
      )
    }
    if database.prefersAvailability { entry.add("dataDurability", "preferred", origin) }
    guard database.confirmations > 1 else { return }
    let standIn =
      excludesLocalStandbys || lacksLocalStandbys
      ? "one in another region, if there is any, stands for them"
      : "the quickest stands for them, as one region can hold them all and lose their writes"
    entry.ignored.append(
      "more than one synchronous replica; \(standIn), and the loss of a standby can stop real "
        + "writes for longer")
  }

  /// Returns how many of `instances` the scheduler may put into one region of `cluster`, if it
  /// spreads them over the nodes or over the zones.
  private func mostInstancesInOneRegion(of instances: Int, in cluster: Int) -> Int {
    let workers = clusters[cluster].layout.workers
    let zones = workers.map { ZoneOfRegion(region: $0.region, name: $0.zone) }.distinct
    let shares = [workers.map(\.region), zones.map(\.region)].flatMap { places in
      places.distinct.map { region in
        (instances * places.count { $0 == region } + places.count - 1) / places.count
      }
    }
    return shares.max() ?? instances
  }
}

private struct ZoneOfRegion: Hashable {
  let region: Int
  let name: String?
}
