import FedsimKeyValue
import FedsimSimKernel

/// Carries out what other clusters ask to have written here.
struct RemoteWriter: Sendable {
  private struct Job: Sendable {
    var write: RemoteWrite
    var caller: ClusterID
  }

  /// By number of the transaction; never iterated.
  private var jobs: [UInt64: Job] = [:]
  private var transactions: UInt64 = 0
  /// The time that the cluster's API server adds to a write.
  private let writeTime: SimDuration

  init(writeTime: SimDuration) { self.writeTime = writeTime }

  /// The next step for a request.
  enum Step: Sendable {
    /// To be proposed under this number.
    case commit(UInt64, [Mutation])
    /// The write is done, and its caller can be told so.
    case answer(to: ClusterID, number: UInt64)
    /// The store already has this write or a newer one.
    case superseded(RemoteWrite, from: ClusterID)
  }

  /// Applies `write` unless the store has a newer version, and answers its `caller`.
  mutating func handle(_ write: RemoteWrite, from caller: ClusterID, _ context: inout AgentContext)
  {
    perform(receive(write, from: caller, context.store, context.catalogue), &context)
  }

  /// Adds the effects of `step` to the context.
  func perform(_ step: Step?, _ context: inout AgentContext) {
    switch step {
    case .commit(let number, let mutations):
      context.effects.append(
        .commit(
          CommitToken(part: .writer, number: number), mutations,
          after: writeTime))
    case .answer(let caller, let number) where number != 0:
      context.effects.append(.send(.written(number), to: caller, .control))
    case .superseded(let write, let caller):
      context.effects.append(.ignoredWrite(write, from: caller))
      perform(.answer(to: caller, number: write.number), &context)
    case .answer, nil: break
    }
  }

  /// Returns the step that applies `write`, unless its version is not newer than the stored one. A
  /// write of the stored version is applied again if the copy has been edited since.
  private mutating func receive(
    _ write: RemoteWrite, from caller: ClusterID, _ store: Store, _ catalogue: ObjectCatalogue
  ) -> Step {
    switch write.content {
    case .claim, .condition: return .answer(to: caller, number: write.number)
    case .copy, .tombstone, .report, .readiness: break
    }
    let stored = store.record(of: versionKey(of: write, from: caller, catalogue))?.value.identity
    let version = write.version
    return stored ?? 0 < version || stored == version && hasDrifted(from: write.content, store)
      ? apply(write, from: caller, store, catalogue) : .superseded(write, from: caller)
  }

  /// Returns the step that applies `write` and stores its version, provided that no other write of
  /// the record commits first.
  mutating func apply(
    _ write: RemoteWrite, from caller: ClusterID, _ store: Store, _ catalogue: ObjectCatalogue
  ) -> Step {
    var (mutations, size): ([Mutation], UInt32) = ([], MirrorCursor.sizeInBytes)
    switch write.content {
    case .copy(let key, let value): mutations = [value.map { .put(key, $0) } ?? .delete(key)]
    case .tombstone, .claim, .condition: break
    case .report(let key), .readiness(let key, _):
      // A deleted Work needs no report.
      guard store.record(of: catalogue.key(.work(caller), of: key)) != nil else {
        return .answer(to: caller, number: write.number)
      }
      size = RemoteWrite.reportBytes
      if case .readiness(_, let status) = write.content {
        mutations = [.put(catalogue.key(.rolledOut(caller), of: key), status.rolledOutValue)]
      }
    }
    let key = versionKey(of: write, from: caller, catalogue)
    let version = Value(identity: write.version, sizeInBytes: size)
    mutations.append(
      .compareAndSwap(key, expected: store.record(of: key)?.modRevision ?? Revision(0), version))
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

  /// Returns the key that stores the version of the record that `write` changes.
  private func versionKey(
    of write: RemoteWrite, from caller: ClusterID, _ catalogue: ObjectCatalogue
  ) -> KeyID {
    switch write.content {
    case .report(let key), .claim(let key), .condition(let key):
      catalogue.key(.report(caller), of: key)
    case .readiness(let key, _): catalogue.key(.readiness(caller), of: key)
    case .copy(let key, _), .tombstone(let key): catalogue.key(.stamp, of: key)
    }
  }
}
