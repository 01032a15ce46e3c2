import FedsimPlans
import FedsimSimKernel

/// How members use their connections to each other, as etcd's rafthttp does.
///
/// A member writes to two streams for each peer, of which one carries only appends. A message falls
/// back to the general stream and then to the pipeline (peer.go, pick). The writer closes a stream
/// on which a write blocks, and the reader dials a new one when it finds that the old has ended.
public struct PeerTransport: Sendable {
  /// The messages that wait for one stream at most (stream.go, streamBufSize).
  private static let streamCapacity: Int = 4_096
  /// The time for which a write may block (peer.go, ConnWriteTimeout).
  private static let writeTimeout: SimDuration = .seconds(5)
  /// The period of the heartbeats that a stream sends itself (a third of ConnReadTimeout).
  private static let heartbeatPeriod: SimDuration = .seconds(5) / 3

  private struct Host: Sendable {
    /// The index of its link to the first member of its cluster.
    let firstLink: Int
    let position: Int
    let clusterSize: Int
    var isUp: Bool
  }

  /// What one member has for one peer.
  private struct Link: Sendable {
    let general: ConnectionID
    let appends: ConnectionID
    let dialTimeout: SimDuration
    /// Created when it is first needed.
    var pipeline: Pipeline?
    /// The time since which no read, write or dial has failed (peer_status.go).
    var activeSince: SimTime?
  }

  private var hosts: IndexedTable<MemberIndex, Host> = IndexedTable()
  private var links: Table<Link> = Table()

  /// Opens the streams of the next cluster, and is told which of its members run. `paths` returns
  /// the path of a stream by the positions of its writer and reader, and whether it is for appends.
  mutating func addCluster(
    isUp: [Bool], version: EtcdVersion, dialTimeout: SimDuration, _ table: inout ConnectionTable,
    paths: (Int, Int, Bool) -> PathID
  ) {
    let first = hosts.count
    for position in isUp.indices {
      hosts.append(
        Host(
          firstLink: links.count, position: position, clusterSize: isUp.count, isUp: isUp[position])
      )
      for other in isUp.indices {
        let isActive = position != other && isUp[position] && isUp[other]
        let streams = [false, true].map { ofAppends in
          let both = (out: paths(position, other, ofAppends), back: paths(other, position, false))
          var stream = Connection(
            .stream(writer: MemberIndex(first + position)), over: both,
            to: MemberIndex(first + other),
            isReliable: table.network.isReliable(both), writeTimeout: Self.writeTimeout,
            silence: version.streamSilenceTimer, table.network)
          if !isActive { stream.endBothEnds(table.network) }
          return table.add(stream)
        }
        links.append(
          Link(
            general: streams[0], appends: streams[1], dialTimeout: dialTimeout,
            activeSince: isActive ? .beforeRun : nil))
      }
    }
  }

  @inline(__always) private func link(from member: MemberIndex, to peer: MemberIndex) -> Int {
    hosts[member].firstLink + hosts[peer].position
  }

  private func peers(of member: MemberIndex) -> [MemberIndex] {
    let first = member.number - hosts[member].position
    return (first..<first + hosts[member].clusterSize).map(MemberIndex.init).filter { $0 != member }
  }

  private func streams(from member: MemberIndex, to peer: MemberIndex) -> [ConnectionID] {
    [false, true].map { stream(from: member, to: peer, ofAppends: $0) }
  }

  /// Returns the stream of appends from `member` to `peer`, or the general one.
  @inline(__always) func stream(from member: MemberIndex, to peer: MemberIndex, ofAppends: Bool)
    -> ConnectionID
  {
    let link = link(from: member, to: peer)
    return ofAppends ? links[link].appends : links[link].general
  }

  /// Returns the stream that carries appends, or other messages, now. It is closed if the pipeline
  /// carries them.
  func pick(
    from member: MemberIndex, to peer: MemberIndex, isAppend: Bool, in table: ConnectionTable
  )
    -> ConnectionID
  {
    let ofAppends = isAppend && table[stream(from: member, to: peer, ofAppends: true)].isOpen
    return stream(from: member, to: peer, ofAppends: ofAppends)
  }

  /// Returns since when `member` has counted `peer` as connected; nil if it does not. A silent peer
  /// counts until a read, a write or a dial fails.
  public func activeSince(of peer: MemberIndex, at member: MemberIndex) -> SimTime? {
    links[link(from: member, to: peer)].activeSince
  }

  /// Returns when the connection sends its next heartbeat; nil unless it is a stream.
  static func nextHeartbeat(of id: ConnectionID, in table: ConnectionTable, at now: SimTime)
    -> SimTime?
  {
    guard case .stream = table[id].role else { return nil }
    let ends = [table[id].paths.out, table[id].paths.back].map { table.network.source(of: $0).key }
    let phase = Draws(seed: table.network.seed, .tickPhase, ends[0], ends[1]).phase(
      below: heartbeatPeriod)
    let sinceLast = (now + phase).nanoseconds % heartbeatPeriod.nanoseconds
    return now + heartbeatPeriod - SimDuration(nanoseconds: sinceLast)
  }

  // MARK: Sending

  /// Leaves a message with the `stream` that `pick` has returned, or with the pipeline. Returns
  /// false if that is full.
  mutating func hold(
    _ message: HeldMessage, in stream: ConnectionID, _ table: inout ConnectionTable, at now: SimTime
  ) -> Bool {
    if table[stream].isOpen {
      guard table[stream].waitingCount < Self.streamCapacity else { return false }
      table.hold(message, in: stream, at: now)
      return true
    }
    guard let writer = table[stream].writer else { preconditionFailure("not a stream") }
    let link = link(from: writer, to: table[stream].member)
    if links[link].pipeline == nil { openPipeline(of: link, from: writer, &table, at: now) }
    return links[link].pipeline?.enqueue(message, &table, at: now) == true
  }

  private mutating func openPipeline(
    of link: Int, from writer: MemberIndex, _ table: inout ConnectionTable, at now: SimTime
  ) {
    let (paths, reader) = (table[links[link].general].paths, table[links[link].general].member)
    let ids = (1...Pipeline.workerCount).map { number in
      let out = table.network.open(beside: paths.out, number: UInt64(number))
      let id = table.add(
        Connection(
          .pipeline(writer: writer), over: (out, paths.back), to: reader, isReliable: true,
          table.network))
      table.updateCut(of: id, heartbeat: nil, at: now)
      return id
    }
    links[link].pipeline = Pipeline(connections: ids, dialTimeout: links[link].dialTimeout)
  }

  // MARK: The ends of connections and processes

  /// Handles the start or the end of a connection between members, or of a request on it.
  mutating func handle(
    _ output: Connection.Output, of id: ConnectionID, _ table: inout ConnectionTable,
    at now: SimTime
  ) {
    guard let writer = table[id].writer else { preconditionFailure("not between members") }
    let reader = table[id].member
    let link = link(from: writer, to: reader)
    switch (table[id].role, output) {
    case (.stream, .writerFailed): links[link].activeSince = nil
    case (.stream, .readerFailed):
      links[self.link(from: reader, to: writer)].activeSince = nil
      guard hosts[writer].isUp else { return }
      table.update(id, at: now) { stream, _, _ in stream.dial(timeout: nil, at: now) }
    case (.stream, .dialEnded(.connected)): activateBoth(writer, reader, at: now)
    case (.pipeline, .dialEnded(.connected)) where hosts[reader].isUp:
      links[link].pipeline?.useConnection(id, &table, at: now)
    case (.pipeline, .answered):
      links[link].activeSince = links[link].activeSince ?? now
      links[link].pipeline?.endRequest(on: id, succeeded: true, &table, at: now)
    case (.pipeline, .dialEnded), (.pipeline, .writerFailed):
      links[link].activeSince = nil
      links[link].pipeline?.endRequest(on: id, succeeded: false, &table, at: now)
    default: preconditionFailure("a connection has reported what its role cannot")
    }
  }

  /// Ends the connections of `member`, whose process has died. Its peers learn that at once, unless
  /// they are cut off from its host.
  mutating func stop(_ member: MemberIndex, _ table: inout ConnectionTable, at now: SimTime) {
    hosts[member].isUp = false
    for peer in peers(of: member) {
      let (out, back) = (link(from: member, to: peer), link(from: peer, to: member))
      let isNoticed = !table[links[out].general].isCut
      links[out].activeSince = nil
      if isNoticed { links[back].activeSince = nil }
      for link in [out, back] { links[link].pipeline?.end(&table, at: now) }
      for id in streams(from: member, to: peer) {
        table.update(id, at: now) { stream, network, outputs in
          stream.endWriter(network, &outputs)
          if isNoticed || !stream.hasReader { stream.endReader() }
        }
      }
      for id in streams(from: peer, to: member) {
        table.update(id, at: now) { stream, network, outputs in
          stream.endReader()
          if isNoticed { stream.endWriter(network, &outputs) }
        }
      }
    }
  }

  /// Opens the streams of `member`, whose process has started. That takes no time on a healthy
  /// path. A peer that has not noticed the end of the old process keeps reading its old streams.
  mutating func start(_ member: MemberIndex, _ table: inout ConnectionTable, at now: SimTime) {
    hosts[member].isUp = true
    for peer in peers(of: member) where hosts[peer].isUp {
      for id in streams(from: member, to: peer) + streams(from: peer, to: member)
      where !table[id].hasReader {
        guard !table[id].isCut else {
          table.update(id, at: now) { stream, _, _ in stream.dial(timeout: nil, at: now) }
          continue
        }
        table.update(id, at: now) { $0.reopen($1, &$2) }
        activateBoth(member, peer, at: now)
      }
    }
  }

  private mutating func activateBoth(_ member: MemberIndex, _ peer: MemberIndex, at now: SimTime) {
    for link in [link(from: member, to: peer), link(from: peer, to: member)] {
      links[link].activeSince = links[link].activeSince ?? now
    }
  }
}

extension Connection {
  fileprivate mutating func endBothEnds(_ network: Network) {
    var outputs: [Output] = []
    endWriter(network, &outputs)
    endReader()
  }
}

extension GroupPlan {
  /// The time for which etcd tries to connect to a peer (server/config/config.go, PeerDialTimeout).
  package var peerDialTimeout: SimDuration { .seconds(1) + electionTimeout }
}

extension EtcdVersion {
  /// etcd 3.4 closes a stream after 5 s without data (rafthttp, ConnReadTimeout). From 3.5 on, that
  /// timeout is set on a dialer that net/http ignores (client/pkg/transport/timeout_transport.go),
  /// which leaves TCP's keepalive: nine probes after 30 s of silence.
  fileprivate var streamSilenceTimer: SilenceTimer {
    guard minor >= 5 else { return SilenceTimer(idleTime: .seconds(5)) }
    return SilenceTimer(idleTime: .seconds(30), probes: (9, .seconds(keepAliveProbeSeconds)))
  }
}
