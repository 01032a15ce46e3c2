import FedsimTestSupport

/// The targets of `Package.swift`, read from its text.
enum Manifest {
  struct Target {
    /// The names in the target's `needs`, without the prefix of internal targets.
    var dependencies: [String]
    /// Whether the target is compiled with SwiftPM's default flags.
    var isStandard: Bool
  }

  /// Returns the targets by the names that their declarations give.
  static func targets() throws -> [String: Target] {
    var targets: [String: Target] = [:]
    let declaration = /\n    (?:library|program|support|tests)\(\s*"([\w-]+)"([^)]*)\)/
    for match in try Repository.text(of: "Package.swift").matches(of: declaration) {
      let needs = match.output.2.firstMatch(of: /needs: \[([^\]]*)\]/)?.output.1 ?? ""
      targets[String(match.output.1)] = Target(
        dependencies: needs.matches(of: /[\w-]+/).map { String($0.output) },
        isStandard: match.output.2.contains(".standard"))
    }
    return targets
  }

  /// Returns all that `target` needs, directly or through others.
  static func dependencies(of target: String, in table: [String: [String]]) -> Set<String> {
    var found: Set<String> = []
    var rest = table[target] ?? []
    while let next = rest.popLast() {
      if found.insert(next).inserted { rest += table[next] ?? [] }
    }
    return found
  }
}
