import FedsimKeyValue

/// The contents of a hub's binding of an object.
struct BindingRecord: Equatable, Sendable {
  /// The revision of the template that it follows.
  var template: Revision
  /// Whether members were chosen.
  var isScheduled: Bool
}

extension BindingRecord {
  init(identity: UInt64) {
    template = Revision(Int64(identity >> 1))
    isScheduled = identity & 1 == 1
  }

  init?(_ record: Store.KeyRecord?) {
    guard let identity = record?.value.identity else { return nil }
    self.init(identity: identity)
  }

  /// Bytes (assumed).
  var value: Value {
    Value(
      identity: UInt64(template.rawValue) << 1 | (isScheduled ? 1 : 0), sizeInBytes: 800)
  }
}
