extension Templates {
  /// Scenarios of the gallery, from the folder `Gallery`, which links to their files.
  static let gallery: [Template] = [
    galleryTemplate(
      "etcd-stretched", "One etcd cluster over three continents, of which Tokyo is cut off.",
      PackageResources.etcd_stretched_json),
    galleryTemplate(
      "etcd-federated", "The same load and fault with a federated cluster in each region.",
      PackageResources.etcd_federated_json),
    galleryTemplate(
      "stretched-three-regions",
      "One cluster over three regions, to compare with federated-three-regions.",
      PackageResources.stretched_three_regions_json),
    galleryTemplate(
      "federated-three-regions",
      "A federated cluster per region, with the load of stretched-three-regions.",
      PackageResources.federated_three_regions_json),
    galleryTemplate(
      "region-outage-stretched", "A 15 s region outage in a stretched cluster.",
      PackageResources.region_outage_stretched_json),
    galleryTemplate(
      "region-outage-federated", "A 15 s region outage in a federation.",
      PackageResources.region_outage_federated_json),
    galleryTemplate(
      "wrong-leader", "Leadership moves to the data center with the minority of members.",
      PackageResources.wrong_leader_json),
    galleryTemplate(
      "workload-failover", "A hub reschedules the pods of a failed member cluster.",
      PackageResources.workload_failover_json),
    galleryTemplate(
      "service-failover", "Clients call a service while its nearest cluster is down.",
      PackageResources.service_failover_json),
    galleryTemplate(
      "karmada-pull", "Karmada in pull mode during a member cluster outage, then a hub outage.",
      PackageResources.karmada_pull_json),
    galleryTemplate(
      "ocm", "Open Cluster Management during a member cluster outage, then a hub outage.",
      PackageResources.ocm_json),
    galleryTemplate(
      "region-lost-stretched", "An application on one stretched Kubernetes cluster loses a region.",
      PackageResources.region_lost_stretched_json),
    galleryTemplate(
      "region-lost-karmada", "The same application and fault with Karmada.",
      PackageResources.region_lost_karmada_json),
    galleryTemplate(
      "region-lost-argocd", "The same application and fault with Argo CD.",
      PackageResources.region_lost_argocd_json),
    galleryTemplate(
      "region-lost-flux", "The same application and fault with Flux.",
      PackageResources.region_lost_flux_json),
  ]

  private static func galleryTemplate(_ name: String, _ summary: String, _ bytes: [UInt8])
    -> Template
  {
    Template(
      name: name, summary: summary, fileExtension: "json",
      text: String(decoding: bytes, as: UTF8.self))
  }
}
