/// The interpretation of region names by somebody who knows the regions.
public struct RegionSpelling {
  /// The name that all spellings of one region have in common; a name that means nothing is its
  /// own.
  let full: (_ name: String) -> String
  /// The one of `names` that a mistyped one was meant to be.
  let nearest: (_ name: String, _ names: [String]) -> String?

  public init(
    full: @escaping (_ name: String) -> String = { $0 },
    nearest: @escaping (_ name: String, _ names: [String]) -> String? = { _, _ in nil }
  ) {
    (self.full, self.nearest) = (full, nearest)
  }

  /// Returns what a row's name must share with a column's, in whatever letter case.
  func key(_ name: String) -> String {
    name.utf8.count > 200 ? name : full(name).lowercased()
  }

  /// Returns a spelling that resolves each name only once.
  func caching() -> RegionSpelling {
    var known: [String: String] = [:]
    return RegionSpelling(
      full: { name in
        if let found = known[name] { return found }
        let found = full(name)
        known[name] = found
        return found
      }, nearest: nearest)
  }
}
