extension Templates {
  /// Scenarios of the gallery, from the folder `Gallery`, which links to their files.
  static let gallery: [Template] = [
    scenario(
      "stretched-three-regions", "One etcd over three regions, beside federated-three-regions.",
      PackageResources.stretched_three_regions_json),
    scenario(
      "federated-three-regions", "The same clients with a cluster in each region, federated.",
      PackageResources.federated_three_regions_json),
    scenario(
      "region-outage-stretched", "What one stretched etcd feels when a region is gone for 15 s.",
      PackageResources.region_outage_stretched_json),
    scenario(
      "region-outage-federated", "What federated clusters feel of the same.",
      PackageResources.region_outage_federated_json),
    scenario(
      "wrong-leader", "A leader moves to where the fewer members are.",
      PackageResources.wrong_leader_json),
    scenario(
      "workload-failover", "A hub starts a lost cluster's pods elsewhere.",
      PackageResources.workload_failover_json),
    scenario(
      "service-failover", "Clients call a service whose nearest cluster is lost.",
      PackageResources.service_failover_json),
    scenario(
      "karmada-pull", "Karmada in pull mode loses a member cluster, then its hub.",
      PackageResources.karmada_pull_json),
    scenario("ocm", "Open Cluster Management under the same outages.", PackageResources.ocm_json),
  ]

  private static func scenario(_ name: String, _ summary: String, _ bytes: [UInt8]) -> Template {
    Template(
      name: name, summary: summary, fileExtension: "json",
      text: String(decoding: bytes, as: UTF8.self))
  }
}
