import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// An event in the engine's queue that may stand for a message on its way.
package enum PendingDelivery {
  case raft(Message, from: MemberIndex, to: MemberIndex, sent: SimTime)
  case owner(OwnerEvent)

  /// Calls `visit` for each Raft message in flight and each event of an owner, with its due time.
  package static func forEach(in engine: Engine, _ visit: (PendingDelivery, SimTime) -> Void) {
    engine.agenda.forEachPending { event, due in
      switch event {
      case .owner(let event): visit(.owner(event), due)
      case .member(let target, .packetArrived(let slot)):
        let packet = engine.packets[slot]
        let message = packet.outgoing.message
        visit(.raft(message, from: packet.sender, to: target, sent: packet.sent), due)
      case .member: break
      }
    }
  }
}
