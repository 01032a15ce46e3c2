/// A cluster that a test drives step by step. Simulated time passes only in `run` and `send`, and
/// the only faults and requests are those of the test.
///
///     var etcd = try TestCluster(EtcdMember.self, options: .init(), members: 3)
///     try etcd.run(until: { $0.contains { $0.isLeader } }, within: .seconds(5))
///     XCTAssertEqual(try etcd.send(.put(key: 0, value: 1), to: NodeID(0)), .done)
///
/// The safety checks of `simulate` stay on, including linearizability. A violation is thrown as a
/// `Counterexample`, by the next `run` or `send` if a fault has caused it, and by all later ones.
/// A copy of a cluster continues independently, so a test can try several futures of one state.
public struct TestCluster<Node: SimulatedNode> {
  private var script: ClusterScript<Node>

  /// Starts the nodes at time zero. They are placed in `regions` in turn, or else in one region
  /// with a round trip of 1 ms. By default there are three `members`, or one for each region.
  ///
  /// `configure` can change the settings of `simulate` that concern checks, such as
  /// `disabledInvariants`. Throws `InvalidTrial` for those that generate faults or requests.
  public init(
    _ subject: Node.Type, options: Node.Options, members: Int? = nil, regions: TrialRegions? = nil,
    seed: UInt64 = 1, invariants: [ClusterInvariant<Node>] = [],
    function: String = #function, fileID: String = #fileID, filePath: String = #filePath,
    line: Int = #line, _ configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws {
    let configuration = try SimulationConfiguration.of(subject, options: options) {
      if let members { $0.members = members...members }
      $0.regions = regions
      configure(&$0)
    }
    let site = TestSite(function: function, fileID: fileID, filePath: filePath, line: line)
    let setup = try ScriptSetup(options, configuration, seed: seed, invariants: invariants, site)
    script = ClusterScript(setup)
    try run(for: .zero, fileID: fileID, line: line)
  }

  /// The nodes that are running, and the simulated time as `nodes.now`.
  public var nodes: ClusterState<Node> { script.state }

  /// Lets `duration` of simulated time pass, which can be up to an hour.
  public mutating func run(for duration: SimDuration, fileID: String = #fileID, line: Int = #line)
    throws
  {
    let site = script.site(fileID, line)
    try ownScript().advance(by: duration, site) { false }
  }

  /// Runs until `condition` holds, which may be at once. Throws a `Counterexample` if that takes
  /// longer than `within`; the cluster can then still continue. The report prints what `showing`
  /// returns for each node.
  ///
  /// The condition is not evaluated while a node is in a blocking sync, or if none is running.
  /// While a node has halted on its own, a condition that goes through all nodes does not hold.
  public mutating func run(
    until condition: (ClusterState<Node>) -> Bool, within: SimDuration,
    showing: ((Node) -> Any)? = nil, fileID: String = #fileID, line: Int = #line
  ) throws {
    let site = script.site(fileID, line)
    try ownScript().advance(until: condition, within: within, showing: showing, site)
  }

  /// Sends one request from a client beside `node`, and runs until its response arrives.
  ///
  /// The client never retries or follows a hint, and no partition separates it from its node. A
  /// node that is down responds with `.refused`.
  ///
  /// - Parameters:
  ///   - command: The request.
  ///   - node: The node that receives it.
  ///   - timeout: The time to wait; nil for the setting `load.timeout`. With `.zero`, the request
  ///     stays in flight while the test continues.
  ///   - fileID: The file that a report names for this step.
  ///   - line: The line that it names.
  /// - Returns: The response; nil after the timeout, when the request may still take effect.
  @discardableResult public mutating func send(
    _ command: ClientCommand, to node: NodeID, timeout: SimDuration? = nil,
    fileID: String = #fileID, line: Int = #line
  ) throws -> ClientReply? {
    let site = script.site(fileID, line)
    return try ownScript().send(command, to: node, timeout: timeout, site)
  }

  /// Cuts the links between these nodes and all others until `heal`, which also drops the messages
  /// in flight on them. The nodes of the group still reach each other.
  public mutating func isolate(_ group: [NodeID]) { perform(.isolate(group)) }

  /// Cuts the links between these nodes and all others until `heal`.
  public mutating func isolate(_ group: NodeID...) { isolate(group) }

  /// Begins a fault of any kind that `simulate` has. It lasts until `heal`, but a node that it
  /// crashes is down until `restart`. `numbers` and `words` are those of a `Fault`.
  ///
  ///     etcd.inject(.cut, .links([Link(from: n1, to: n2)]))
  ///     etcd.inject(.pause, .leader)
  ///     etcd.inject(.delay, .all, numbers: [.addNs: 200_000_000])
  public mutating func inject(
    _ kind: FaultKind, _ target: FaultTarget, numbers: FaultNumbers = [:], words: [String] = []
  ) {
    perform(.inject(Fault(kind, target, numbers: numbers, words: words)))
  }

  /// Ends all faults. Nodes that have crashed stay down, and clocks keep their offsets.
  public mutating func heal() { perform(.heal) }

  /// Cuts the power of `node`, which can lose what it has not synced. It is down until `restart`.
  public mutating func crash(_ node: NodeID) { perform(.crash(node)) }

  /// Starts `node` from the files on its disk. If it is running, it first crashes.
  public mutating func restart(_ node: NodeID) {
    crash(node)
    perform(.start(node))
  }

  private mutating func perform(_ action: ClusterAction) {
    ownScript().perform(action)
  }

  /// Returns the script, after replaying it if another copy of the cluster shares it.
  private mutating func ownScript() -> ClusterScript<Node> {
    if !isKnownUniquelyReferenced(&script) { script = script.copy() }
    return script
  }
}

extension TestCluster: CustomStringConvertible {
  /// The state of the nodes, the faults and a diagram of the run so far. Creating it replays the
  /// run, so it suits the message of an assertion, which is evaluated only on failure.
  public var description: String { script.description }
}
