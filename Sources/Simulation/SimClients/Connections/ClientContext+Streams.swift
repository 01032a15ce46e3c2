import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// A gRPC stream of watch events or of keepalives. It ends with its connection at the latest.
public struct ClientStream: Sendable {
  public let subchannel: SubchannelID
  let generation: UInt32

  public var member: MemberIndex { subchannel.member }
}

extension ClientContext {
  /// Opens a stream to the next endpoint of `client`. Returns nil if no connection is ready. A
  /// learner refuses streams, so the client passes over it if it can.
  public mutating func openStream(of client: ClientIndex) -> ClientStream? {
    guard var member = nextReadyEndpoint(of: client) else { return nil }
    for _ in clients[client].endpoints.members where engine.members[member].node.isLearner {
      member = readyEndpoint(of: client, after: member) ?? member
    }
    return openStream(on: SubchannelID(client, member))
  }

  public mutating func openStream(on id: SubchannelID) -> ClientStream {
    clients[id].streamCount += 1
    return ClientStream(subchannel: id, generation: clients[id].generation)
  }

  public mutating func close(_ stream: ClientStream) {
    if isOpen(stream) { clients[stream.subchannel].streamCount -= 1 }
  }

  /// Returns whether the client believes that `stream` is open.
  public func isOpen(_ stream: ClientStream) -> Bool {
    isCurrent(stream.subchannel, generation: stream.generation)
  }

  /// Returns whether both ends have the connection of `stream`.
  public func isEstablished(_ stream: ClientStream) -> Bool {
    isOpen(stream) && clients[stream.subchannel].status == .open
  }
}
