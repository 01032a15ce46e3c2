/// A name under a number: the path of a field, or the name of a port. Numbers are dense in their
/// table.
public struct Symbol: Hashable, Comparable, Sendable {
  public var index: UInt32
  public init(_ index: Int) { self.index = UInt32(index) }
  public static func < (a: Symbol, b: Symbol) -> Bool { a.index < b.index }
}

/// A spec or a status: fields in order of their paths, each path once. A list's elements are keyed
/// by their merge key inside the path.
public struct Fields: Equatable, Sendable {
  public struct Field: Equatable, Sendable {
    public var path: Symbol
    public var value: Int64

    public init(path: Symbol, value: Int64) {
      self.path = path
      self.value = value
    }
  }

  public private(set) var entries: [Field] = []

  public init() {}

  /// The fields of `entries`; the last of several with one path stands.
  public init(_ entries: [Field]) {
    for entry in entries { self[entry.path] = entry.value }
  }

  /// The value at `path`; nil removes the field. O(log fields) to read, O(fields) to write.
  public subscript(path: Symbol) -> Int64? {
    get {
      let i = position(of: path)
      return i < entries.count && entries[i].path == path ? entries[i].value : nil
    }
    set {
      let i = position(of: path)
      let isPresent = i < entries.count && entries[i].path == path
      switch (isPresent, newValue) {
      case (true, nil): entries.remove(at: i)
      case (true, let value?): entries[i].value = value
      case (false, nil): break
      case (false, let value?): entries.insert(Field(path: path, value: value), at: i)
      }
    }
  }

  private func position(of path: Symbol) -> Int {
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].path < path { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
