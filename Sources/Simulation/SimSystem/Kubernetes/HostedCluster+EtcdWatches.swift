import FedsimKeyValue
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

// The watch with which each API server fills its cache. It shares the connection of its requests.
extension HostedCluster {
  struct EtcdWatch: Sendable {
    var stream: ClientStream
    /// The revision up to which events have been sent.
    var sentRevision: Revision
    /// The time since which the member has known no leader, although another endpoint does.
    var leaderlessSince: SimTime?

    var member: MemberIndex { stream.member }
  }

  /// The time in which a watch is canceled by a member without a leader and finds another
  /// (assumed).
  private static let timeToFindLeader: SimDuration = .seconds(10)

  /// Reopens the watch of `server` if it has ended, and sends the events that it has missed.
  mutating func updateWatch(of server: Int, _ context: inout ClientContext) {
    let (client, member, now) = (loads[server].client, watches[server].member, context.now)
    let isLeaderless =
      context.isUnusable(member, for: client) && !context.isUnresponsive(member, for: client)
    let since = isLeaderless ? watches[server].leaderlessSince ?? now : nil
    watches[server].leaderlessSince = since
    let hasEnded =
      !context.clients.isOpen(watches[server].stream)
      || now - (since ?? now) >= Self.timeToFindLeader
    if hasEnded,
      let next = context.clients[client].endpoints.firstKnown(where: {
        context.clients[client][$0].isReady && !context.isUnusable($0, for: client)
      })
    {
      context.clients.close(watches[server].stream)
      watches[server].stream = context.clients.openStream(on: SubchannelID(client, next))
      watches[server].leaderlessSince = nil
    }
    if !context.isUnusable(watches[server].member, for: client) {
      sendWatchEvents(to: server, bytes: 0, &context)
    }
  }

  mutating func sendWatchEvents(to server: Int, bytes: Int, _ context: inout ClientContext) {
    let stream = watches[server].stream
    let revision = context.engine.members[stream.member].store.revision
    guard revision > watches[server].sentRevision, context.clients.isEstablished(stream) else {
      return
    }
    let connection = context.clients[stream.subchannel].connection
    let size = Engine.frameBytes + bytes
    let update = KubernetesClients.Event.Kind.cacheUpdate(
      server: Int16(server), revision: revision.rawValue)
    guard let arrival = context.engine.send(bytes: size, over: connection, .back) else {
      // The events do not count as sent, so that the watch resumes here if the connection ends.
      context.engine.hold(
        bytes: size, in: connection, .back, for: context.engine.clientActor(loads[0]),
        arrival: KubernetesClients.Event(kind: update, cluster: Int16(index)))
      return
    }
    watches[server].sentRevision = revision
    schedule(update, at: arrival, &context)
  }
}
