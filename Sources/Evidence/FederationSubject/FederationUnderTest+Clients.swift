import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

// The actions of clients and operators.
extension FederationUnderTest {
  /// Answers a client's get, or commits its put as a write or a deletion of the object.
  mutating func serve(_ request: ClientRequest, _ io: inout NodeIO<AgentPayload>) {
    let number: Int
    switch request.command {
    case .get(let key), .put(let key, _): number = key % options.objects
    case .admin(let name, _, let value) where options.isScripted:
      return takeStep(named: name, object: Int(value), for: request.id, &io)
    default: return io.reply(.unsupported, to: request.id)
    }
    let key = KeyID(UInt32(catalogue.clusterCount + number))
    guard case .put(_, let value) = request.command else {
      if options.isScripted { return io.reply(.value(value(ofObject: number)), to: request.id) }
      let found = store.record(of: key)?.value
      let isThere = found?.isRemoval == false
      return io.reply(
        .value(isThere ? found.map { Int64(bitPattern: $0.identity) } : nil), to: request.id)
    }
    if let redirect = redirect(ofWriteTo: key) { return io.reply(redirect, to: request.id) }
    if options.variation[.cools] != nil, number > 0,
      io.incarnation > 0 || io.now - .zero > .seconds(2) * Int64(number)
    {
      return io.reply(.unsupported, to: request.id)
    }
    // A deletion depends on whether the object exists, which a pending write can change.
    if hasPendingWrite(key) { return io.reply(.refused, to: request.id) }
    guard !options.isScripted else {
      return commit([.put(key, scriptedContent(value))], .client(request.id), &io)
    }
    let mutation: Mutation =
      value % (options.variation[.deletes] == nil ? 5 : 2) == 0
      ? setup.deletion(of: key, in: store, catalogue, at: io.now)
      : .put(key, content(ofObject: number, forWrittenValue: value))
    commit([mutation] + occasionalDrainToggle(forWrittenValue: value), .client(request.id), &io)
  }

  /// Returns the response that names the owner of `key`; nil if this cluster may write it.
  func redirect(ofWriteTo key: KeyID) -> ClientReply? {
    guard let owner = catalogue.owner(of: key), owner != agent.cluster else { return nil }
    return .notLeader(hint: NodeID(Int(owner.index)))
  }

  /// Returns what a test's put of `value` stores. The invariants tell versions apart by their
  /// identity, so the next revision precedes the 32 bits of the value.
  private func scriptedContent(_ value: Int64) -> Value {
    let version = UInt64(store.revision.rawValue + 1)
    return Value(
      identity: version << 32 | UInt64(UInt32(truncatingIfNeeded: value)), sizeInBytes: 100)
  }

  /// Returns what a client's put of `value` stores in the object `number`.
  private func content(ofObject number: Int, forWrittenValue value: Int64) -> Value {
    let isWorkload = options.workload(number) != nil
    guard isWorkload, options.design.tracksReadiness else {
      // The lowest byte of a workload's identity holds its replica count.
      return Value(identity: UInt64(bitPattern: value) << (isWorkload ? 8 : 0), sizeInBytes: 100)
    }
    // The store's revision numbers the template, because `value` may need more than 16 bits.
    return Value(
      workloadOf: agent.cluster, number: Int(store.revision.rawValue % 0xFFFF) + 1,
      replicas: value % 3 == 0 ? TrialVariation.scaledReplicas : TrialVariation.replicas,
      sizeInBytes: 100)
  }

  /// Overwrites or deletes a random copy, which the federation must then restore.
  mutating func editCopyManually(_ io: inout NodeIO<AgentPayload>) {
    guard io.now - .zero < TrialVariation.disturbedPeriod,
      options.variation[.cools] == nil || io.incarnation == 0
    else { return }
    io.setTimer(Self.manualEditTimer, after: io.uniform(in: .milliseconds(1) ... .seconds(1)))
    let key = KeyID(
      UInt32(catalogue.clusterCount) + UInt32(io.uniform(below: UInt64(options.objects))))
    guard store.record(of: key)?.value.isRemoval == false, !hasPendingWrite(key) else { return }
    io.recordCoverage(.copyChangedByHand)
    let scribble = Value(identity: 1, sizeInBytes: 100)
    commit([io.uniform(below: 2) == 0 ? .delete(key) : .put(key, scribble)], .nobody, &io)
  }

  /// Returns whether this cluster should have deleted its service by `now`.
  func isServiceWithdrawalDue(at now: SimTime) -> Bool {
    options.variation[.withdraws] != nil && id.index == catalogue.clusterCount - 1
      && now - .zero > TrialVariation.disturbedPeriod / 2
  }

  /// Deletes the objects with which this cluster exports its service.
  mutating func deleteServiceExport(_ io: inout NodeIO<AgentPayload>) {
    let left = exportKeys.filter {
      store.record(of: $0)?.value.isRemoval == false && !hasPendingWrite($0)
    }
    guard !left.isEmpty else { return }
    io.log("deletes its export of the service")
    commit(left.map { .delete($0) }, .nobody, &io)
  }

  /// The keys of the objects with which this cluster exports its service; none for a hub.
  var exportKeys: [KeyID] { service?.export(from: agent.cluster, counter: 1).map(\.key) ?? [] }

  func hasPendingWrite(_ key: KeyID) -> Bool {
    commits.contains { $0.mutations.contains { $0.key == key } }
  }

  /// For every seventh `value` at a hub, returns the mutation that drains or uncordons a cluster.
  private func occasionalDrainToggle(forWrittenValue value: Int64) -> [Mutation] {
    guard value % 7 == 0, setup.authority == agent.cluster else { return [] }
    let members = (setup.placement?.members ?? []).map {
      catalogue.key(.cluster, of: catalogue.cursorKey(of: $0.id))
    }
    guard members.count > 1, !members.contains(where: hasPendingWrite) else { return [] }
    let drained = ClusterRecord(isDrained: true).value
    if let member = members.first(where: { store.record(of: $0)?.value == drained }) {
      return [.put(member, ClusterRecord(isDrained: false).value)]
    }
    return [.put(members[Int(value / 7) % members.count], drained)]
  }
}
