/// A rule of an Ingress: which requests go to which service (networking.k8s.io/v1, path type
/// Prefix).
public struct IngressRoute: Equatable, Sendable {
  /// A name, or "*." and a name for any one label before it; nil for every host.
  public var host: String?
  /// Begins with "/".
  public var path: String
  /// Index into the federation's services.
  public var service: Int

  public init(host: String?, path: String, service: Int) {
    (self.host, self.path, self.service) = (host, path, service)
  }

  /// Returns how well the rule's host matches `other`: 0 for not at all.
  fileprivate func rank(for other: String) -> Int {
    guard let host else { return 1 }
    if host == other { return 3 }
    guard host.hasPrefix("*."), let dot = other.firstIndex(of: ".") else { return 0 }
    return host.dropFirst(1) == other[dot...] ? 2 : 0
  }

  /// Whether the rule's path is `path` or one above it, element by element.
  fileprivate func leads(to path: String) -> Bool {
    let prefix = self.path.hasSuffix("/") ? String(self.path.dropLast()) : self.path
    return path == prefix || path.hasPrefix(prefix + "/")
  }
}

extension ServicePlan {
  /// The service that gets `request`, "shop.example/cart/7" say. The best host's rules count alone,
  /// and of these the longest path. nil if no rule takes it.
  public func route(of request: String) -> Int? {
    let slash = request.firstIndex(of: "/") ?? request.endIndex
    let host = request[..<slash].lowercased()
    let path = slash == request.endIndex ? "/" : String(request[slash...])
    let best = routes.map { $0.rank(for: host) }.max() ?? 0
    return routes.filter { best > 0 && $0.rank(for: host) == best && $0.leads(to: path) }
      .max { $0.path.utf8.count < $1.path.utf8.count }?.service
  }
}
