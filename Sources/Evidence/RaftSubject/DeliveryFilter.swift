import FedsimHostileWorld
import FedsimSimKernel

/// A record of the forwarded requests that have been seen: a connection delivers each once, and
/// ends with the process at either end.
struct DeliveryFilter: Sendable {
  private var seen: [(sender: NodeID, life: UInt32, number: UInt64)] = []
  /// The lives of the others that were heard of.
  private var lives: [PeerLife] = []
  /// The index in `lives` of each node, by its own index.
  private var places: [Int?] = []
  /// The tick at which each was heard last, by its index; -1 for never.
  private var last: [Int] = []

  private struct PeerLife {
    var node: NodeID
    var life: UInt32
    var heard: SimTime?
  }

  mutating func heard(_ life: UInt32, from node: NodeID, at now: SimTime, tick: Int) {
    while last.count <= node.index {
      last.append(-1)
      places.append(nil)
    }
    last[node.index] = tick
    guard let place = places[node.index] else {
      places[node.index] = lives.count
      return lives.append(PeerLife(node: node, life: life, heard: now))
    }
    lives[place].life = max(lives[place].life, life)
    lives[place].heard = now
  }

  /// The ticks from when `node` was heard last until `tick`; nil if it never was.
  func silence(of node: NodeID, at tick: Int) -> Int? {
    node.index < last.count && last[node.index] >= 0 ? tick - last[node.index] : nil
  }

  /// A node that was heard, but not since `time`; each silence is told once.
  mutating func takeSilent(since time: SimTime) -> NodeID? {
    guard let place = lives.firstIndex(where: { $0.heard.map { $0 < time } ?? false }) else {
      return nil
    }
    lives[place].heard = nil
    return lives[place].node
  }

  /// Whether `node` was heard, and its silence was not told since.
  func isHeard(_ node: NodeID) -> Bool { lives.contains { $0.node == node && $0.heard != nil } }

  func life(of node: NodeID) -> UInt32? {
    guard node.index < places.count, let place = places[node.index] else { return nil }
    return lives[place].life
  }

  mutating func isFirst(_ payload: RaftPayload, from sender: NodeID, to life: UInt32) -> Bool {
    guard payload.peerLife == life else { return false }
    if seen.contains(where: {
      $0.number == payload.number && $0.sender == sender && $0.life == payload.life
    }) {
      return false
    }
    seen.append((sender, payload.life, payload.number))
    return true
  }
}
