import FedsimKeyValue

/// The endpoints that a service has at one site. The sites are the clusters, followed by one for
/// each region that stands for servers outside of all clusters.
public struct SiteEndpoints: Sendable {
  package var site: Int
  package var count: Int
  /// The pods whose addresses the caller has, as in `ServiceBackend.podsAsOf`.
  package var podsAsOf: Revision?

  package init(site: Int, count: Int, podsAsOf: Revision? = nil) {
    self.site = site
    self.count = count
    self.podsAsOf = podsAsOf
  }
}
