import Federation
import HostileWorld
import KeyValue
import SimKernel

// What clients and operators do.
extension FederatedCluster {
  mutating func serve(_ request: ClientRequest, _ io: inout NodeIO<AgentPayload>) {
    let number: Int
    switch request.command {
    case .get(let key), .put(let key, _): number = key % options.objects
    default: return io.reply(.unsupported, to: request.id)
    }
    let key = KeyID(UInt32(catalogue.clusterCount + number))
    guard case .put(_, let value) = request.command else {
      let found = store.record(of: key)?.value
      let isThere = found?.isRemoval == false
      return io.reply(
        .value(isThere ? found.map { Int64(bitPattern: $0.identity) } : nil), to: request.id)
    }
    if case .notOwner(let owner)? = catalogue.refusal(ofWriteTo: key, by: plane.cluster) {
      return io.reply(.notLeader(hint: NodeID(Int(owner.index))), to: request.id)
    }
    if options.variation[.cools] != nil, number > 0,
      io.incarnation > 0 || io.now - .zero > .seconds(2) * Int64(number)
    {
      return io.reply(.unsupported, to: request.id)
    }
    // Whether it is there to be marked is not known before that.
    if isBeingWritten(key) {
      return io.reply(.refused, to: request.id)
    }
    // The lowest byte of a workload is for its pods.
    let identity = UInt64(bitPattern: value) << (options.workload(number) == nil ? 0 : 8)
    let mutation: Mutation =
      value % (options.variation[.deletes] == nil ? 5 : 2) == 0
      ? setup.deletion(of: key, in: store, catalogue, at: io.now)
      : .put(key, Value(identity: identity, sizeInBytes: 100))
    commit([mutation] + order(value), .client(request.id), &io)
  }

  /// Somebody overwrites or deletes a copy, where the hub is to put that right.
  mutating func changeByHand(_ io: inout NodeIO<AgentPayload>) {
    guard io.now - .zero < Variation.unrest, options.variation[.cools] == nil || io.incarnation == 0
    else { return }
    io.setTimer(Self.handTimer, after: io.uniform(in: .milliseconds(1) ... .seconds(1)))
    let key = KeyID(
      UInt32(catalogue.clusterCount) + UInt32(io.uniform(below: UInt64(options.objects))))
    guard store.record(of: key)?.value.isRemoval == false, !isBeingWritten(key) else { return }
    io.mark(.copyChangedByHand)
    let scribble = Value(identity: 1, sizeInBytes: 100)
    commit([io.uniform(below: 2) == 0 ? .delete(key) : .put(key, scribble)], .nobody, &io)
  }

  /// Whether it is the cluster that exports its service no more.
  func hasWithdrawn(at now: SimTime) -> Bool {
    options.variation[.withdraws] != nil && id.index == catalogue.clusterCount - 1
      && now - .zero > Variation.unrest / 2
  }

  mutating func withdraw(_ io: inout NodeIO<AgentPayload>) {
    let keys = service?.export(from: plane.cluster, counter: 1).map(\.key) ?? []
    let left = keys.filter { store.record(of: $0)?.value.isRemoval == false && !isBeingWritten($0) }
    if !left.isEmpty { commit(left.map { .delete($0) }, .nobody, &io) }
  }

  private func isBeingWritten(_ key: KeyID) -> Bool {
    commits.contains { $0.mutations.contains { $0.key == key } }
  }

  /// Now and then the operator of a hub has one of its members emptied, or takes that back.
  private func order(_ value: Int64) -> [Mutation] {
    guard value % 7 == 0, setup.authority == plane.cluster, let placement = setup.placement,
      placement.members.count > 1
    else {
      return []
    }
    let members = placement.members.map { member in
      catalogue.key(.cluster, of: catalogue.cursorKey(of: member.id))
    }
    guard !members.contains(where: isBeingWritten) else {
      return []
    }
    let (empty, full) = (
      ClusterRecord(isDrained: true).value, ClusterRecord(isDrained: false).value
    )
    if let drained = members.first(where: { store.record(of: $0)?.value == empty }) {
      return [.put(drained, full)]
    }
    return [.put(members[Int(value / 7) % members.count], empty)]
  }
}
