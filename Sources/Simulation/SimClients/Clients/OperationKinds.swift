import FedsimPlans

extension LoadPlan.Operation {
  /// Whether a learner serves the operation (etcd v3rpc/util.go, isRPCSupportedForLearner).
  var isServedByLearners: Bool {
    self == .serializableGet || self == .serializableRange || namesService
  }

  /// A constant for each operation, which is added to the run's digest.
  var digestCode: UInt64 {
    switch self {
    case .put: 1
    case .linearizableGet: 2
    case .serializableGet: 3
    case .delete: 4
    case .compareAndSwap: 5
    case .resolve: 6
    case .txn: 7
    case .update: 8
    case .linearizableRange: 9
    case .serializableRange: 10
    case .deleteRange: 11
    case .lease: 12
    case .watch: 13
    case .call: 14
    }
  }

  /// Whether the operation may change an object, so that the object's owner must execute it.
  public var changesObjects: Bool { !isRead && self != .lease }

  /// Whether the operation only reads, so that it is safe to repeat.
  public var isRead: Bool {
    switch self {
    case .linearizableGet, .serializableGet, .resolve, .linearizableRange, .serializableRange,
      .watch, .call:
      true
    case .put, .delete, .compareAndSwap, .txn, .update, .deleteRange, .lease: false
    }
  }
}
