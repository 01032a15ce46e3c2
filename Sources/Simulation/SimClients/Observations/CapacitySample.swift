/// The running pods of the services in Kubernetes clusters, and the demand on them.
public struct CapacitySample: Equatable, Sendable {
  public struct Reach: Equatable, Sendable {
    public let region: Int
    public let service: Int
    /// The number of running pods in regions that the users in `region` can reach.
    public let pods: Int

    public init(region: Int, service: Int, pods: Int) {
      self.region = region
      self.service = service
      self.pods = pods
    }
  }

  public var reach: [Reach]
  /// For each service, the calls per second that are meant for each of its busiest pods.
  public var podRates: [Double]
  /// For each service, the number of replicas that its clusters want.
  public var replicas: [Int]
  /// For each service, the number of replicas that its operators want.
  public var intended: [Int]
  /// For each service, the running pods that some users can reach, and `EndpointTable.losses`.
  public var serving: [Int]
  public var losses: [Int]
  /// For each service, whether pods run that no user can reach.
  public var hasUnreachablePods: [Bool]

  public init(
    reach: [Reach] = [], podRates: [Double], replicas: [Int], intended: [Int], serving: [Int] = [],
    losses: [Int] = [], hasUnreachablePods: [Bool] = []
  ) {
    self.reach = reach
    self.podRates = podRates
    self.replicas = replicas
    self.intended = intended
    self.serving = serving
    self.losses = losses
    self.hasUnreachablePods = hasUnreachablePods
  }
}
