import FedsimJSON
import FedsimScenarioFormat
import FedsimText

// Writes the imported clusters as a scenario.
extension ImportedScenario {
  /// Which end of the range of each uncertain round trip a scenario takes.
  package enum Bound: CaseIterable, Sendable { case estimate, lowest, highest }

  /// The scenario as JSON with comments.
  package var text: String {
    let head = [
      "// Written by \"fedsim import\". Each value is marked as read from your files, estimated "
        + "from",
      "// them, or assumed. Settings that are absent have their defaults; see \"fedsim explain "
        + "KEY\".",
    ]
    return (head + document.lines()).map { $0 + "\n" }.joined()
  }

  /// The origins of the scenario's values.
  package var origins: [Origin] { document.origins }

  /// Returns a short scenario of the etcd cluster alone under its whole load, to show its latency.
  package func probeScenario(_ bound: Bound) -> String {
    let writes = max(0.01, first.load.rates(of: .write).reduce(0) { $0 + $1.rate })
    let total = writes + first.load.rates(of: .read).reduce(0) { $0 + $1.rate }
    let seconds = Int(max(2, min(300, 3_000 / writes, 30_000 / total)))
    let probe = CommentedValue(
      nil,
      object: [CommentedValue("duration", .string("\(seconds)s"))] + network(bound)
        + [first.etcdGroup, list(of: first.loads(scaledBy: min(1, 20_000 / total)))])
    return probe.lines().joined(separator: "\n")
  }

  private var document: CommentedValue {
    let head = [
      CommentedValue("format", .string(ScenarioSchema.format)),
      CommentedValue("title", clusters.count > 1 ? "Imported clusters" : "An imported cluster"),
      stalls.map { CommentedValue("question", .string($0.question)) },
    ]
    let isKubernetes = first.inventory.isKubernetes
    // A Kubernetes scenario has a default for its duration.
    let seconds = stalls?.duration ?? (isKubernetes ? nil : 60)
    let duration = seconds.map { CommentedValue("duration", .string("\(Int($0))s")) }
    let body = isKubernetes ? kubernetes : [first.etcdGroup, list(of: first.loads())]
    let faults = stalls?.faults(at: placesOfStalls)
    return CommentedValue(nil, object: head + network(.estimate) + [duration] + body + [faults])
  }

  private var kubernetes: [CommentedValue?] {
    let names = clusters.indices.map { clusters.count > 1 ? "cluster-\($0 + 1)" : nil }
    let entries = clusters.indices.map {
      clusters[$0].kubernetes(
        named: names[$0], regions: regions, replicas: application.replicas(in: $0))
    }
    let loads = zip(clusters, names).filter { !$0.0.inventory.scrapes.isEmpty }.flatMap {
      $0.loads(less: $0.simulatedWrites, to: $1)
    }
    let users = clusters.flatMap(\.layout.ownRegions).distinct.map { regions[$0].name }
    let longest = links.map(\.roundTrip.value).max() ?? 0
    return [
      clusters.count > 1 ? CommentedValue("kubernetes", list: entries) : entries[0],
      application.value, list(of: application.loads(from: users, roundTrip: longest) + loads),
    ]
  }

  private func list(of loads: [CommentedValue]) -> CommentedValue? {
    loads.isEmpty ? nil : CommentedValue("load", list: loads)
  }

  private func network(_ bound: Bound) -> [CommentedValue] {
    func time(_ link: LinkEstimate) -> JSONNode {
      let trip = link.roundTrip
      let seconds =
        bound == .estimate
        ? trip.value : bound == .lowest ? trip.range.lowerBound : trip.range.upperBound
      return .string(min(60, seconds).secondsText)
    }
    let declared = regions.enumerated().map { index, region in
      let within = links.first { $0.regions == (index, index) && !$0.isDefault }
      // Nodes without zone labels are one zone for the node controller.
      let hasZones = !region.zones.isEmpty
      guard hasZones || within != nil else {
        return CommentedValue(nil, .string(region.name), region.origin)
      }
      let key = region.zones.count == 1 ? "intraZone" : "interZone"
      return CommentedValue(
        nil,
        object: [
          CommentedValue("name", .string(region.name), region.origin),
          hasZones
            ? CommentedValue("zones", .number(region.zones.count), .read("node labels")) : nil,
          region.zoneNames.isEmpty
            ? nil
            : CommentedValue(
              "zoneNames", .strings(region.zoneNames), .read("node labels, from zone 0 on")),
          within.map { CommentedValue(key, time($0), $0.origin) },
        ])
    }
    let between = links.filter { $0.regions.0 != $0.regions.1 }
    func names(_ link: LinkEstimate) -> [String] {
      [link.regions.0, link.regions.1].map { regions[$0].name }
    }
    let remarks = between.filter(\.isDefault).prefix(10).map {
      CommentedValue(remark: "\(names($0).listed): \($0.roundTrip.value.secondsText)", $0.origin)
    }
    let entries = between.filter { !$0.isDefault }.map {
      CommentedValue(nil, ["between": .strings(names($0)), "rtt": time($0)], $0.origin)
    }
    return [CommentedValue("regions", list: declared)] + remarks
      + (entries.isEmpty ? [] : [CommentedValue("links", list: entries)])
  }
}
