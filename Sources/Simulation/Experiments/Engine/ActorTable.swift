import Federation
import SimKernel

/// The actors of a run, as the numbers that break ties between events: its members, then the
/// clients of each load, then the federation agents of each cluster, and the faults last.
struct ActorTable: Sendable {
  let members: Int
  let loads: Int
  let clusters: Int

  var count: Int { members + loads + clusters + 1 }
  var faults: ActorID { ActorID(count - 1) }
  func clients(of load: LoadPlace) -> ActorID { ActorID(members + load.number) }
  func agents(of cluster: ClusterID) -> ActorID { ActorID(members + loads + cluster.number) }
}

extension ActorID {
  init(_ member: MemberPlace) { self.init(member.number) }
}
