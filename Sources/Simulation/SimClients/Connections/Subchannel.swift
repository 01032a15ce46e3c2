import FedsimSimEngine
import FedsimSimKernel

/// Identifies the subchannel from one client to one member.
public struct SubchannelID: Hashable, Sendable, BitwiseCopyable {
  private let clientNumber: Int32
  private let memberNumber: Int32

  public init(_ client: ClientIndex, _ member: MemberIndex) {
    (clientNumber, memberNumber) = (Int32(client.number), Int32(member.number))
  }

  public var client: ClientIndex { ClientIndex(Int(clientNumber)) }
  public var member: MemberIndex { MemberIndex(Int(memberNumber)) }
}

/// A client's one connection to a member, which all its requests and streams share, and the dialer
/// that replaces it. gRPC calls this a subchannel.
public struct Subchannel: Sendable {
  enum Status: Sendable {
    case closed, open
    /// The member has closed the connection or has died, and the client does not know that yet.
    case halfOpen
  }

  public let path: RoundTripPath
  public let connection: ConnectionID
  var dialer: Dialer
  /// While a member stops gracefully, the connection is still open and the dialer is at work.
  var status: Status
  /// The number of connections that have ended, which identifies the current one.
  var generation: UInt32 = 0
  var streamCount: Int = 0
  public var keepAlive: KeepAlive

  /// Whether the client sends new requests on the connection.
  public var isReady: Bool { dialer.state == .ready }

  /// Ends the current connection, with its streams and timeouts.
  mutating func close() {
    (status, generation, streamCount) = (.closed, generation + 1, 0)
    keepAlive.cancel()
  }
}

/// A gRPC stream of watch events or of keepalives. It ends with its connection at the latest.
public struct ClientStream: Sendable {
  public let subchannel: SubchannelID
  let generation: UInt32

  public var member: MemberIndex { subchannel.member }
}

extension IndexedTable<ClientIndex, EtcdClient> {
  public subscript(id: SubchannelID) -> Subchannel {
    @_transparent _read { yield self[id.client][id.member] }
    @_transparent _modify { yield &self[id.client][id.member] }
  }

  /// Returns whether the client has not closed the connection of this `generation`.
  public func isCurrent(_ id: SubchannelID, generation: UInt32) -> Bool {
    self[id].generation == generation
  }

  public mutating func openStream(on id: SubchannelID) -> ClientStream {
    self[id].streamCount += 1
    return ClientStream(subchannel: id, generation: self[id].generation)
  }

  public mutating func close(_ stream: ClientStream) {
    if isOpen(stream) { self[stream.subchannel].streamCount -= 1 }
  }

  /// Returns whether the client believes that `stream` is open.
  public func isOpen(_ stream: ClientStream) -> Bool {
    isCurrent(stream.subchannel, generation: stream.generation)
  }

  /// Returns whether both ends have the connection of `stream`.
  public func isEstablished(_ stream: ClientStream) -> Bool {
    isOpen(stream) && self[stream.subchannel].status == .open
  }
}
