import FedsimSimEngine

/// The index of a site: one of `EndpointTable.sites`, or in a federation one of `siteStations`.
public struct SiteIndex: TypedIndex {
  public let number: Int

  public init(_ number: Int) { self.number = number }
}

/// The index of a node among the nodes for pods of all clusters.
public struct NodeIndex: TypedIndex {
  public let number: Int

  public init(_ number: Int) { self.number = number }
}

/// The index of a pod among all pods that the services have ever had.
public struct PodIndex: TypedIndex {
  public let number: Int

  public init(_ number: Int) { self.number = number }
}

extension IndexedTable {
  /// The index that the next appended element gets.
  var nextIndex: Index { Index(count) }

  public func firstIndex(where isWanted: (Element) -> Bool) -> Index? {
    enumerated().first { isWanted($0.element) }.map { Index($0.offset) }
  }
}
