import KeyValue
import SimKernel

/// Carries out what other clusters ask to have written here.
struct RemoteWriter: Sendable {
  private struct Job: Sendable {
    var write: RemoteWrite
    var caller: ClusterID
  }

  /// Whether it writes what it is told, be it older than what it has: a planted fault.
  let isGullible: Bool
  /// By number of the transaction; never iterated.
  private var jobs: [UInt64: Job] = [:]
  private var transactions: UInt64 = 0

  init(isGullible: Bool = false) { self.isGullible = isGullible }

  /// The next step for a request.
  enum Step: Sendable {
    /// To be proposed under this number.
    case commit(UInt64, [Mutation])
    /// It holds: now, or since before.
    case answer(to: ClusterID, number: UInt64)
  }

  mutating func receive(
    _ write: RemoteWrite, from caller: ClusterID, _ store: Store, _ catalogue: ObjectCatalogue
  ) -> Step {
    guard let mutations = mutations(for: write, from: caller, store, catalogue) else {
      return .answer(to: caller, number: write.number)
    }
    transactions += 1
    jobs[transactions] = Job(write: write, caller: caller)
    return .commit(transactions, mutations)
  }

  /// The transaction was applied.
  mutating func committed(_ transaction: UInt64) -> Step? {
    jobs.removeValue(forKey: transaction).map { .answer(to: $0.caller, number: $0.write.number) }
  }

  /// Another write of the record came first: the request is looked at again.
  mutating func rejected(
    _ transaction: UInt64, _ store: Store, _ catalogue: ObjectCatalogue
  ) -> Step? {
    guard let job = jobs.removeValue(forKey: transaction) else { return nil }
    return receive(job.write, from: job.caller, store, catalogue)
  }

  /// Nobody knows whether it was applied; the caller will ask again. Tells who that is, and what
  /// about.
  mutating func lost(_ transaction: UInt64) -> (write: RemoteWrite, caller: ClusterID)? {
    jobs.removeValue(forKey: transaction).map { ($0.write, $0.caller) }
  }

  mutating func restart() { jobs.removeAll() }

  /// Whether somebody changed a copy since the hub wrote it.
  private func hasDrifted(from content: RemoteWrite.Content, _ store: Store) -> Bool {
    guard case .copy(let key, let value?) = content else { return false }
    return store.record(of: key)?.value != value
  }

  /// Returns the mutations that fulfil the request; nil if the store has it, or something newer.
  private func mutations(
    for write: RemoteWrite, from caller: ClusterID, _ store: Store, _ catalogue: ObjectCatalogue
  ) -> [Mutation]? {
    let (object, role): (KeyID, ObjectRole) =
      switch write.content {
      case .copy(let key, _), .tombstone(let key): (key, .stamp)
      case .report(let key): (key, .report(caller))
      }
    let guardKey = catalogue.key(role, of: object)
    let guarding = store.record(of: guardKey)
    let stamp = UInt64(bitPattern: write.stamp.rawValue)
    guard
      guarding?.value.identity ?? 0 < stamp || isGullible
        || guarding?.value.identity == stamp && hasDrifted(from: write.content, store)
    else { return nil }
    let size = role == .stamp ? MirrorCursor.sizeInBytes : RemoteWrite.reportBytes
    let fence = Mutation.compareAndSwap(
      guardKey, expected: guarding?.modRevision ?? Revision(0),
      Value(identity: stamp, sizeInBytes: size))
    switch write.content {
    case .copy(let key, let value?): return [.put(key, value), fence]
    case .copy(let key, nil): return [.delete(key), fence]
    case .tombstone: return [fence]
    case .report:
      // A work that is gone needs no report.
      return store.record(of: catalogue.key(.work(caller), of: object)) == nil ? nil : [fence]
    }
  }
}
