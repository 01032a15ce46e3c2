extension Templates {
  /// The files of `scenarios/tour` in their order, from the folder `Gallery`, which links to them.
  static let tour: [Template] = [
    tourTemplate(
      "1-one-region", "etcd within one region", PackageResources.tour_1_one_region_yaml),
    tourTemplate(
      "2-three-regions", "etcd over three regions, with round trips of your own",
      PackageResources.tour_2_three_regions_yaml),
    tourTemplate(
      "3-lost-leader", "the leader's region is cut off", PackageResources.tour_3_lost_leader_yaml),
    tourTemplate(
      "4-too-far", "a round trip exceeds the election timeout", PackageResources.tour_4_too_far_yaml
    ),
    tourTemplate(
      "5-local-clusters", "a separate cluster in each region",
      PackageResources.tour_5_local_clusters_yaml),
    tourTemplate(
      "6-synchronization", "local clusters copy their objects",
      PackageResources.tour_6_synchronization_yaml),
    tourTemplate(
      "7-discovery", "local clusters discover each other's services",
      PackageResources.tour_7_discovery_yaml),
    tourTemplate(
      "8-conflict", "two clusters change one object", PackageResources.tour_8_conflict_yaml),
  ]

  private static func tourTemplate(_ name: String, _ subject: String, _ bytes: [UInt8]) -> Template
  {
    Template(
      name: name, summary: "Tour: \(subject).", fileExtension: "yaml",
      text: String(decoding: bytes, as: UTF8.self))
  }
}
