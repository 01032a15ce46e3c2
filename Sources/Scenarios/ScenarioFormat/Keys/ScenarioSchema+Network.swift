import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimSimKernel

extension RegionPlan: ScenarioSection {
  /// The defaults of a user-defined region: the inter-zone round trip of most catalog regions, and
  /// the median of the measured intra-zone round trips.
  static let defaults = RegionPlan(
    name: "", interZone: .milliseconds(1), intraZone: .microseconds(200))
}

extension LinkPlan: ScenarioSection {
  static let defaults = LinkPlan(
    oneWay: .zero, jitter: .profile(.interRegion), lossPartsPerMillion: 0, isReliable: true,
    bytesPerSecond: nil, isEstimated: false, source: "")
}

extension ScenarioSchema {
  static let regionKeys: KeyTable<RegionPlan> = KeyTable(
    "region", "a region",
    "A cloud region from the built-in catalog, or a custom region that is defined by a nearby "
      + "region, by coordinates or by its round-trip times.",
    [
      Key.manual(
        "name", .name, required: true,
        "The name of a region in the catalog, such as \"aws:us-east-1\", or a name for a custom "
          + "region."),
      Key.manual(
        "near", .region,
        "A region that this custom region is close to. Its round-trip time to any other region is "
          + "that of the nearby region plus `rtt`."),
      Key.manual(
        "rtt", .either([.roundTrip, .map(keys: "regions", .roundTrip)]),
        "The round-trip time to the region named in `near`, or an object that maps other regions "
          + "to their round-trip times from this one. In `--set` and `--vary`, `rtt` sets all "
          + "round trips, and `rtt.SITE` all those of one region."),
      Key.manual(
        "latitude", .decimal(-90_000_000...90_000_000),
        "The latitude of a custom region in degrees north. With `longitude`, it is used to "
          + "estimate round-trip times from distance."),
      Key.manual(
        "longitude", .decimal(-180_000_000...180_000_000),
        "The longitude of a custom region in degrees east. Requires `latitude`."),
      Key.manual(
        "zones", .integer(1...26), fallback: "\(RegionEntry.defaultZones)",
        "The number of availability zones in the region. A cluster's members are spread evenly "
          + "across them."),
      Key.manual(
        "zoneNames", .list(.name, 1...26), flag: "Kubernetes label topology.kubernetes.io/zone",
        "The names of the region's zones, from zone 0 on, for `--lose` and for reports. Their "
          + "number is the default of `zones`."),
      Key.stored(
        "interZone", \.interZone, .duration(.roundTrip),
        fallback: "from the catalog, or {default} for a custom region",
        "The round-trip time between two zones of the region."),
      Key.stored(
        "intraZone", \.intraZone, .duration(.roundTrip),
        fallback: "from the catalog, or \"\(defaultIntraZone)ms\" for a custom region",
        "The round-trip time within one zone of the region."),
    ],
    derived: { region, _ in
      ["name": .string(region.name)]
        + (region.zoneNames.isEmpty ? [:] : ["zoneNames": .strings(region.zoneNames)])
    })

  private static let defaultIntraZone = decimalText(RegionPlan.defaults.intraZone.nanoseconds)

  /// The keys of a link other than its regions and its delay.
  private static let quality: [Key<LinkPlan>] = [
    Key.stored(
      "jitter", \.jitter, .jitter,
      "The variation in packet delay: a duration, \"none\", a profile from `fedsim list jitters`, "
        + "or a list of [cumulative probability, multiple of the median delay] points. As in "
        + "netem, \"10ms\" varies each one-way delay between regions uniformly by up to 10 ms "
        + "either way."),
    Key.stored(
      "loss", \.lossPartsPerMillion, .percentage, resolvedName: "lossPpm",
      "The percentage of packets that are lost."),
    Key.stored(
      "bandwidth", \.bytesPerSecond, .optional(.bandwidth), fallback: "unlimited",
      resolvedName: "bytesPerSecond",
      "The bandwidth of a link in each direction."
    )
    .tuned("10Gbit/s", as: "a faster link"),
    Key.stored(
      "window", \.window, .optional(.size(1_024...1_000_000_000_000)),
      "The TCP window: the maximum number of bytes in flight on one connection, and so the most "
        + "that it transfers per round trip."
    )
    .tuned("64MiB", as: "larger TCP buffers"),
    Key.stored(
      "mode", \.isReliable, .transport, resolvedName: "reliable",
      "The transport. With `tcp`, messages arrive in order and packet loss delays them. With "
        + "`datagram`, messages can be reordered or lost."),
  ]

  static let networkKeys: KeyTable<LinkPlan> = KeyTable(
    "network", "the network settings", plural: "networks",
    "The default properties of all network links.", quality)

  /// Returns the keys with which a link, or a fault on a link, names its regions.
  static func linkEnds<Root>() -> [Key<Root>] {
    [
      Key.manual(
        "between", .list(.region, 2...2),
        "The two regions of a link, for both directions. Use either this or `from` and `to`."),
      Key.manual(
        "from", .region, "The sending region, for one direction of a link. Requires `to`."),
      Key.manual(
        "to", .region, "The receiving region, for one direction of a link. Requires `from`."),
    ]
  }

  static let linkKeys: KeyTable<LinkPlan> = KeyTable(
    "link", "a link", "The network properties between two regions.",
    linkEnds() + [
      Key.manual(
        "rtt", .roundTrip, fallback: "from the regions, the matrix or the catalog",
        "The median round-trip time of the link. The one-way delay is half of it."),
      Key.manual(
        "oneWay", .roundTrip, fallback: "half the round-trip time",
        "The median one-way delay of the link, as an alternative to `rtt`."),
    ] + quality.map { $0.inherited(from: "network") },
    resolvedOrder: [
      "oneWay", "jitter", "jitterPoints", "lossPpm", "reliable", "bytesPerSecond", "window",
    ],
    derived: { link, _ in
      [
        "oneWay": .duration(link.oneWay), "jitterPoints": link.jitter.customPoints,
        "estimated": .bool(link.isEstimated), "source": .string(link.source),
      ] + (link.spread == .zero ? [:] : ["jitterSpread": .duration(link.spread)])
    })

}

extension ValueFormat<Bool> {
  /// The transport of a link, which is stored as whether the link is reliable.
  fileprivate static let transport = Self(
    type: .choice(["tcp", "datagram"]), read: { view, key, _ in view.text(key) != "datagram" },
    write: boolean.write, literal: { quoted($0 ? "tcp" : "datagram") })
}

extension ValueFormat<DistributionPlan> {
  /// A distribution of multiples of a median, given as points.
  static let multipliers = Self(
    type: .points(.multiplier), read: { $2.distribution($0.node($1), of: .multiplier) },
    write: { distribution, _ in .string(distribution.name) })

  fileprivate static let jitter = Self(
    type: .either([.choice(["none"] + JitterProfile.all.map(\.name)), .roundTrip, multipliers.type]
    ),
    read: { view, key, builder in
      if let spread = view.duration(key) { return .constant(1_000_000, name: spread.compactText) }
      guard let name = view.text(key) else { return multipliers.read(view, key, &builder) }
      if name == "none" { return .constant(1_000_000, name: name) }
      return JitterProfile.named(name).map { .profile($0) }
    }, write: multipliers.write, literal: { quoted($0.name) })
}
