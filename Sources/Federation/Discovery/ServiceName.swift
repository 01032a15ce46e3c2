/// The name of a Service that several clusters share (namespace sameness, KEP-1645). It only
/// identifies the Service, so it need not be a DNS label.
public struct ServiceName: Hashable, Sendable {
  public var namespace: String
  public var name: String

  public init(namespace: String, name: String) {
    self.namespace = namespace
    self.name = name
  }
}
