/// The path from a client to a server, and the path back.
public typealias RoundTripPath = (out: PathID, back: PathID)

extension Engine {
  public mutating func openPaths(between client: Station, and server: Station) -> RoundTripPath {
    (openPath(from: client, to: server), openPath(from: server, to: client))
  }

  /// Returns whether a partition cuts `path` in either direction.
  public func isCut(_ path: RoundTripPath) -> Bool {
    network.isCut(path.out) || network.isCut(path.back)
  }
}
