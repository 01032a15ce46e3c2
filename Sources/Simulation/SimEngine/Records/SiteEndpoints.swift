/// The endpoints that a service has at one site. The sites are the clusters, followed by one for
/// each region that stands for servers outside of all clusters.
public struct SiteEndpoints: Sendable {
  package var site: Int
  package var count: Int

  package init(site: Int, count: Int) {
    self.site = site
    self.count = count
  }
}
