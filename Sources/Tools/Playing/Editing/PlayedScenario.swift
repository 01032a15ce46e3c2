import FedsimJSON
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText

/// The reason why a key has no effect, as one or more sentences.
package struct Refusal: Error {
  package let reason: String

  init(_ reason: String) { self.reason = reason }
}

/// One change of a scenario's document.
enum ScenarioEdit {
  case addFault(JSONNode)
  /// Gives the entry of `faults` with this index a length, which ends it.
  case endFault(entry: Int, after: SimDuration)
  case addStep(JSONNode)
}

/// The scenario of one design. Its plan is always read from `text`, so a saved file is exactly what
/// has been played.
package struct PlayedScenario {
  package typealias FileLoader = (String) -> Result<[UInt8], FileProblem>

  /// The keys that describe the original run, and that an edit could make false.
  private static let claims: [String] = ["expect", "published", "question"]

  @Indirect package private(set) var plan: Plan
  /// The scenario as a JSON file.
  package private(set) var text: String = ""
  private var document: JSONNode
  private let loadFile: FileLoader

  /// Takes the document of `plan`. `loadFile` reads the matrix that it may name.
  package init(_ plan: Plan, loadFile: @escaping FileLoader) {
    let parsed = ScenarioSyntax.parse(Array(plan.document.utf8), name: "played.json")
    guard let root = parsed.document.root else { preconditionFailure("a plan has no document") }
    (self.plan, self.loadFile) = (plan, loadFile)
    document = Self.claims.reduce(root) { $0.without($1) }
    document.update("steps") { $0.eachObject { $0.without("returns") } }
    // Whether heartbeats can be skipped depends on faults and steps that are still to come.
    let everyHeartbeat = JSONNode.bool(false)
    document.update("groups") { groups in
      groups.eachObject { $0.setting("skipIdleHeartbeats", to: everyHeartbeat) }
    }
    document.update("kubernetes") { clusters in
      clusters.eachObject { cluster in
        let etcd = (cluster["etcd"] ?? [:]).setting("skipIdleHeartbeats", to: everyHeartbeat)
        return cluster.setting("etcd", to: etcd)
      }
    }
  }

  /// Replaces the path of the scenario's matrix, if it has one, by what `relocate` returns.
  package mutating func relocateMatrix(_ relocate: (String) -> String) {
    document.update("matrix") { node in node.string.map { .string(relocate($0)) } ?? node }
  }

  /// The entries of `faults` and of `steps` in the document.
  var faultEntries: [JSONNode] { document["faults"]?.elements ?? [] }
  var stepEntries: [JSONNode] { document["steps"]?.elements ?? [] }

  /// Returns this scenario with `edits` and `duration`. Throws the reader's first error.
  func applying(_ edits: [ScenarioEdit], duration: SimDuration) throws(Refusal) -> PlayedScenario {
    var (faults, steps) = (faultEntries, stepEntries)
    for edit in edits {
      switch edit {
      case .addFault(let fault): faults.append(fault)
      case .addStep(let step): steps.append(step)
      case .endFault(let entry, let length):
        faults[entry] = faults[entry].without("restartAfter")
          .setting("for", to: .string(length.compactText))
      }
    }
    var edited = self
    edited.document = document.setting("duration", to: .string(duration.compactText))
    for (key, entries) in [("faults", faults), ("steps", steps)] where !entries.isEmpty {
      edited.document = edited.document.setting(key, to: .array(entries))
    }
    edited.text = edited.document.text(.rows) + "\n"
    let result = ScenarioReader.read(
      bytes: Array(edited.text.utf8), name: plan.name + ".json", loadFile: loadFile)
    guard let plan = result.plan else {
      throw Refusal(result.diagnostics.first { $0.severity == .error }?.message ?? "")
    }
    edited.plan = plan
    return edited
  }

  /// Returns the index of the entry of `faults` from which the plan's `fault` comes. Returns nil if
  /// it may be one of the occurrences of an entry that repeats.
  func entry(ofFault fault: Int) -> Int? {
    let entries = faultEntries
    let repeating = entries.indices.filter { entries[$0]["every"] != nil }
    guard let first = repeating.first, let last = repeating.last, fault >= first else {
      return fault
    }
    let countedFromEnd = entries.count - (plan.faults.count - fault)
    return countedFromEnd > last ? countedFromEnd : nil
  }
}

extension JSONNode {
  /// Returns this object with `value` under `key`, which keeps its position if it exists.
  fileprivate func setting(_ key: String, to value: JSONNode) -> JSONNode {
    guard self[key] != nil else { return self + .object([(key, value)]) }
    return .object((members ?? []).map { ($0.key, $0.key == key ? value : $0.value) })
  }

  /// Replaces the value under `key`, if there is one.
  fileprivate mutating func update(_ key: String, _ change: (JSONNode) -> JSONNode) {
    if let old = self[key] { self = setting(key, to: change(old)) }
  }

  /// Returns this object, or this list of objects, with `change` applied to each.
  fileprivate func eachObject(_ change: (JSONNode) -> JSONNode) -> JSONNode {
    elements.map { .array($0.map(change)) } ?? change(self)
  }
}
