import FedsimText

extension Application {
  /// The warnings about the parts of the application that the input does not show.
  var gaps: [String] {
    func names(where condition: (Int, ImportedService) -> Bool) -> String? {
      let all = services.enumerated().filter(condition).map(\.element.name)
      return all.isEmpty ? nil : all.abbreviated(to: 5)
    }
    let dropped = Set(
      services.indices.filter(graph.isReached).flatMap { services[$0].droppedReferences })
    let unselected = services.count { !$0.isSelected && $0.role == .application }
    return [
      names { graph.isReached($0) && $1.makesCalls && $1.namesOutsideStore }.map {
        "left out: a cache or a broker of \($0) that is not in the input"
      },
      names { graph.isReached($0) && $1.lacksConfigMap && $1.role == .application }.map {
        "the input lacks a ConfigMap of \($0), which may name further services"
      },
      names { index, _ in dropped.contains(index) }.map {
        "left out: the calls to \($0), because a user's call is assumed not to wait for a tool"
      },
      names { !graph.isReached($0) && $1.role != .loadGenerator && !dropped.contains($0) }.map {
        "no call of a user reaches \($0); add \"dependsOn\" if users need that"
      },
      names {
        $1.role == .loadGenerator && $1.isExposed && graph.entries.allSatisfy(\.isGuessed)
      }.map {
        "users do not call the exposed \($0), because the name is that of a load generator; set "
          + "\"service\" in their load if they do"
      },
      unselected == 0
        ? nil
        : "the input has no Service for \(counted(unselected, "workload")), so the default "
          + "routing is assumed",
    ].compactMap(\.self)
  }
}
