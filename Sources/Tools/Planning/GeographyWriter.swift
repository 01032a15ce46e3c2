import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// Writes sites and their round trips as the keys of a scenario, without a reference to the user's
/// matrix or scenario file.
struct GeographyWriter {
  @Indirect var request: PlanningRequest
  /// The user's own scenario as JSON; an empty object without one.
  let current: JSONNode

  init(_ request: PlanningRequest) {
    self.request = request
    let document = request.current.flatMap {
      try? JSONParser.parseStrictly(Array($0.document.utf8))
    }
    current = document?.withKubernetesDefaults ?? [:]
  }

  /// Returns the keys that declare the user's own regions, followed by the others of `sites`.
  /// With `usesAllZones`, a cloud region has its usual zones, even if that scenario uses fewer.
  func keys(for sites: [Site], usesAllZones: Bool = false) -> JSONNode {
    let sites = ((request.current?.sites ?? []) + sites).reduce(into: [Site]()) {
      if !$0.contains($1) { $0.append($1) }
    }
    var document: JSONNode = [
      "regions": .array(
        sites.enumerated().map { regionJSON(index: $0, site: $1, usesAllZones: usesAllZones) })
    ]
    if let network = current["network"] { document += ["network": network] }
    let links = links(among: sites)
    return links.isEmpty ? document : document + ["links": .array(links)]
  }

  private func regionJSON(index: Int, site: Site, usesAllZones: Bool) -> JSONNode {
    var keys: JSONNode = [:]
    // The regions of the user's scenario come first, in their own order.
    let declared = current["regions"]?.elements?.dropFirst(index).first
    for key in ["zones", "intraZone"] { if let value = declared?[key] { keys += [key: value] } }
    if usesAllZones, site.cloud != nil { keys = keys.without("zones") }
    let published =
      site.cloud.map { RegionCatalogue.builtIn.interZoneRoundTrip(in: $0).duration }
      ?? .milliseconds(1)
    if let time = request.map.givenRoundTrip(from: site, to: site), time != published {
      keys += ["interZone": .time(time)]
    }
    return keys.members?.isEmpty == true ? .string(site.name) : ["name": .string(site.name)] + keys
  }

  /// Returns the delays that the catalogue does not have, and the other link properties of the
  /// user's scenario.
  private func links(among sites: [Site]) -> [JSONNode] {
    var links = (current["links"]?.elements ?? []).map { $0.without("rtt").without("oneWay") }
      .filter { link in
        link.members?.contains { !["between", "from", "to"].contains($0.key) } == true
      }
    for (index, a) in sites.enumerated() {
      for b in sites[(index + 1)...] {
        guard let there = request.map.givenRoundTrip(from: a, to: b),
          let back = request.map.givenRoundTrip(from: b, to: a),
          there != back || there / 2 != SiteMap().roundTrip(between: a, and: b).map({ $0.time / 2 })
        else { continue }
        links +=
          there == back
          ? [["between": .strings([a.name, b.name]), "rtt": .time(there)]]
          : [(a, b, there), (b, a, back)].map {
            ["from": .string($0.name), "to": .string($1.name), "rtt": .time($2)]
          }
      }
    }
    return links
  }
}
