// Descriptions of store operations for traces and failure reports.

extension StoreNote: CustomStringConvertible {
  public var description: String {
    switch self {
    case .applied(let index, let command, let answer): "\(index): \(command) -> \(answer)"
    case .content(let index, let revision, let items):
      "has \(items.count) keys at revision \(revision), index \(index)"
    case .read(let index, let query, let answer): "reads \(query) at index \(index) -> \(answer)"
    case .looksAfterLeases(let does): (does ? "starts" : "stops") + " managing lease expiry"
    case .renewed(let lease): "renews lease \(lease)"
    case .expired(let lease): "lease \(lease) expired"
    case .watching(let watcher, let watch): "watch \(watcher) of \(watch)"
    case .delivered(let watcher, let delivery): "watch \(watcher): \(delivery)"
    }
  }
}

extension StoreKeys: CustomStringConvertible {
  public var description: String { high == low + 1 ? "\(low)" : "\(low)..<\(high)" }
}

extension StoreOperation: CustomStringConvertible {
  public var description: String {
    switch self {
    case .put(let key, let value, let lease):
      "put \(key)=\(value)" + (lease == 0 ? "" : " lease \(lease)")
    case .delete(let keys), .remove(let keys): "delete \(keys)"
    case .range(let keys, let revision, let limit):
      "range \(keys)" + (revision == 0 ? "" : " at revision \(revision)")
        + (limit == 0 ? "" : " limit \(limit)")
    case .update(let key, let value, let lease, _):
      "put \(key)" + (value.map { "=\($0)" } ?? " keeping its value")
        + (lease.map { $0 == 0 ? "" : " lease \($0)" } ?? " keeping its lease")
    case .query(let query): "range \(query)"
    }
  }
}

extension StoreQuery: CustomStringConvertible {
  public var description: String {
    "\(keys)" + (revision == 0 ? "" : " at revision \(revision)")
      + (limit == 0 ? "" : " limit \(limit)") + (countOnly ? " count only" : "")
      + (keysOnly ? " keys only" : "") + (sort.map { " by \($0)" } ?? "")
  }
}

extension StoreCondition: CustomStringConvertible {
  public var description: String {
    switch self {
    case .version(let key, let relation, let number): "version \(key) \(relation.sign) \(number)"
    case .createRevision(let key, let relation, let number):
      "createRevision \(key) \(relation.sign) \(number)"
    case .modRevision(let key, let relation, let number):
      "modRevision \(key) \(relation.sign) \(number)"
    case .value(let key, let relation, let number): "value \(key) \(relation.sign) \(number)"
    case .lease(let key, let relation, let number): "lease \(key) \(relation.sign) \(number)"
    case .each(let keys, let field, let relation, let number):
      "each \(field) of \(keys) \(relation.sign) \(number)"
    }
  }
}

extension StoreCondition.Relation {
  fileprivate var sign: String {
    switch self {
    case .equal: "="
    case .notEqual: "!="
    case .less: "<"
    case .greater: ">"
    }
  }
}

extension StoreCommand: CustomStringConvertible {
  public var description: String {
    func list(_ parts: [some CustomStringConvertible], _ separator: String) -> String {
      parts.isEmpty ? "nothing" : parts.map(\.description).joined(separator: separator)
    }
    return switch self {
    case .operation(let operation): operation.description
    case .transaction(let conditions, let then, let otherwise):
      (conditions.isEmpty ? "" : "if \(list(conditions, " and ")) ") + "{\(list(then, "; "))}"
        + (otherwise.isEmpty ? "" : " else {\(list(otherwise, "; "))}")
    case .batch(let conditions, let operations):
      (conditions.isEmpty ? "" : "if \(list(conditions, " and ")) ") + list(operations, "; ")
    case .compact(let revision): "compact to revision \(revision)"
    case .grant(let lease, let ttl): "grant lease \(lease) for \(ttl) s"
    case .revoke(let lease): "revoke lease \(lease)"
    case .nothing: "nothing"
    }
  }
}

extension StoreItem: CustomStringConvertible {
  public var description: String {
    "\(key)=\(value) (revision \(modRevision), created \(createRevision), version \(version)"
      + (lease == 0 ? ")" : ", lease \(lease))")
  }
}

extension StoreResult: CustomStringConvertible {
  public var description: String {
    switch self {
    case .put: "put"
    case .deleted(let count): "deleted \(count)"
    case .range(let items, let count): "\(items), count \(count)"
    case .replaced(let item): "replaced \(item)"
    case .removed(let items): "removed \(items)"
    case .found(let finding):
      "\(finding.items), count \(finding.count)" + (finding.hasMore ? ", more follow" : "")
        + ", revision \(finding.revision)"
    }
  }
}

extension StoreAnswer: CustomStringConvertible {
  public var description: String {
    switch self {
    case .done(let revision, let succeeded, let results):
      (succeeded ? "" : "conditions not met, ") + "revision \(revision)"
        + (results.isEmpty ? "" : ": " + results.map(\.description).joined(separator: "; "))
    case .failed(let failure): "failed: \(failure.rawValue)"
    }
  }
}

extension StoreWatch: CustomStringConvertible {
  public var description: String {
    "\(keys) from revision \(from == 0 ? present + 1 : from)"
      + (dropsPuts ? ", without puts" : "") + (dropsDeletes ? ", without deletes" : "")
  }
}

extension StoreEvent: CustomStringConvertible {
  public var description: String {
    isDelete ? "delete \(item.key) at revision \(item.modRevision)" : "put \(item)"
  }
}

extension WatchDelivery: CustomStringConvertible {
  public var description: String {
    switch self {
    case .events(let events, let isFragment):
      events.map(\.description).joined(separator: "; ") + (isFragment ? " ..." : "")
    case .progress(let revision): "progress notification at revision \(revision)"
    case .caughtUp(let revision): "caught up with revision \(revision)"
    case .compacted(let oldest): "canceled because revisions before \(oldest) are compacted"
    case .ended: "ends"
    }
  }
}
