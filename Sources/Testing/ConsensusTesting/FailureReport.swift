import FedsimText

/// The report of a counterexample: verdict, how to see it again, the trial in words, and a
/// diagram. Its lines have at most 80 columns, commands and paths aside.
public struct FailureReport {
  private let example: Counterexample

  private let hasColor: Bool
  private let width: Int

  /// `hasColor` marks by colour what words say as well; `width` is that of the diagram.
  public init(_ example: Counterexample, hasColor: Bool = false, width: Int = 80) {
    self.example = example
    self.hasColor = hasColor
    self.width = width
  }

  public var text: String {
    let place = isTest ? "\(example.site.fileID):\(example.site.line): " : ""
    var lines = Fold.lines(place + headline, most: 6) + [""]
    lines += details.flatMap { Fold.lines($0, most: isUserInvariant ? 6 : 3) }
    lines += reproduction
    lines += example.remarks.flatMap { Fold.lines("note      " + $0, most: 3) }
    lines += advice.flatMap { Fold.lines("note      " + $0, most: 7) }
    lines += trial.flatMap { Fold.lines($0, most: 3) }
    lines += network.flatMap { Fold.lines($0, most: 3) }
    lines += states.flatMap { Fold.lines($0, most: 3) }
    lines += story(height: min(30, max(8, 50 - lines.count)))
    return lines.joined(separator: "\n")
  }

  /// The trial, the nodes' states and the diagram of a run that has not failed.
  var runSoFar: String {
    var style = SpaceTimeDiagram.Style()
    style.height = 60
    let diagram = SpaceTimeDiagram(
      inDetail: example.result.trace, of: finding, nodes: example.trial.nodes, style: style,
      completeHeight: style.height)
    let facts = example.remarks.map { "note      " + $0 } + trial + network + states
    let lines = facts.flatMap { Fold.lines($0, most: 3) } + diagram.lines
    return (lines + SpaceTimeDiagram.legend(for: example.result.trace)).joined(separator: "\n")
  }

  private var finding: Finding { example.finding }

  /// Whether a test asked; else a command did, which says itself how to ask again.
  private var isTest: Bool { !example.site.filePath.isEmpty }

  private var isUserInvariant: Bool { finding.invariant == Finding.userInvariant }

  /// The settings that help if the protocol is correct, but makes other assumptions than Raft.
  private var advice: [String] {
    guard isTest else { return [] }
    if let note = distanceNote { return [note] }
    var notes: [String] = []
    if Self.raftRules.contains(finding.invariant) {
      notes.append(
        "this is a rule of Raft; if your protocol does not promise it, add "
          + "\"\(finding.invariant)\" "
          + "to disabledInvariants")
    }
    if finding.kind == .liveness, example.downLimit == nil, !example.isScripted,
      mostNodesDown * 2 >= example.trial.members
    {
      notes.append(
        "\(mostNodesDown) of \(example.trial.nodes) nodes were down at once; if your protocol need "
          + "not survive that, set downLimit")
    }
    if finding.invariant == "L2" {
      notes.append(
        "if your protocol is only slow to recover, for example while it repairs a log, raise "
          + "recoveryLimit")
    }
    if lacksNotes, finding.kind == .client || finding.invariant == "L2" {
      notes.append(
        "the nodes report no actions, so this shows only what clients saw; with io.note, a "
          + "report names the first wrong step")
    }
    if finding.isMissedDeadline, !example.isScripted {
      notes.append("if the nodes are only slow to get there, raise `within`")
    }
    if finding.invariant == "Trap", example.hasUserInvariants {
      notes.append(
        "the trap may also be in one of your invariants, whose `nodes` omits the nodes that "
          + "are down"
      )
    }
    return notes
  }

  /// Whether several nodes run a protocol that makes no notes.
  private var lacksNotes: Bool { example.trial.nodes > 1 && example.result.counts.noteKinds == 0 }

  /// Explains a lack of progress by the time that a vote takes; nil if that is short enough.
  private var distanceNote: String? {
    let (counts, network) = (example.result.counts, NetworkDescription(example.trial))
    guard finding.kind == .liveness, counts.probedRuns > 0, let quorum = network.fastestQuorum
    else { return nil }
    let outcome = counts.leaderChanges == 0 ? "no leader was ever elected: " : ""
    let need = outcome + "the nearest quorum needs \(quorum)"
    guard let timeout = example.electionTimeout else {
      let isFar = example.trial.network.regionNames != nil
      return isFar && !outcome.isEmpty ? need + "; check that your election timeout is longer" : nil
    }
    // A candidate and a voter each sync their vote.
    guard timeout < network.longestRoundTrip + network.sync * 2 else { return nil }
    let advised = (network.longestRoundTrip + network.sync) * 10
    return need + ", the longest one takes \(network.longestRoundTrip.roundedText) and a sync on "
      + "this trial's disk \(network.sync.roundedText), but the election timeout is only "
      + "\(timeout.text); members time out before responses arrive, so raise electionTimeout to "
      + "about \(advised.roundedText), which is ten such round trips and syncs"
  }

  /// The regions if the test has named them, and all delays if a latency limit was exceeded.
  private var network: [String] {
    let isLate = [TimeLimit.requestLatency, .replicationLag].contains {
      $0.code == finding.invariant
    }
    guard isLate || example.trial.network.regionNames != nil else { return [] }
    let description = NetworkDescription(example.trial)
    return [description.placement] + description.roundTrips + (isLate ? [description.delays] : [])
  }

  /// The invariants that correct protocols of other kinds are known to break.
  private static let raftRules: Set<String> = ["R3", "R4", "R5", "R8", "R10"]

  private var mostNodesDown: Int {
    var down = NodeSet()
    return example.result.trace.reduce(0) { most, record in
      guard let node = record.node else { return most }
      if record.kind == .crash || record.kind == .halt { down.insert(node) }
      if record.kind == .start { down.remove(node) }
      return max(most, down.count)
    }
  }

  var headline: String {
    let first = finding.message.split(separator: "\n").first ?? ""
    let isTimed = finding.time > .zero || !example.result.trace.isEmpty
    return "\(finding.kind.rawValue.uppercased()) \(finding.invariant): \(first)"
      + (isTimed ? " (\(finding.time.text))" : "")
  }

  /// The rest of the finding's message. What decides comes last; of a long one the middle is left
  /// out.
  private var details: [String] {
    let rest = finding.message.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
      .map(String.init)
    guard rest.count > 22 else { return rest.isEmpty ? [] : rest + [""] }
    return rest.prefix(3) + ["..."] + rest.suffix(18) + [""]
  }

  static let releaseCommand: String = "swift test -c release -Xswiftc -enable-testing"
  #if DEBUG
    private static let command = "swift test"
  #else
    private static let command = releaseCommand
  #endif

  private var reproduction: [String] {
    var lines: [String] = []
    if let title = InvariantTable.title(of: finding.invariant) {
      lines.append("invariant \(finding.invariant): \(title)")
    }
    if let fixture = example.fixture {
      lines.append("saved     \(fixture)")
    }
    if isTest {
      let seed = example.seed.map { "FEDSIM_SEED=\($0) " } ?? ""
      lines.append("rerun     \(seed)\(Self.command) --filter \(shellQuoted(example.site.filter))")
      if finding.invariant == "Trap" {
        lines.append("stack     rerun with FEDSIM_TRAPS=0 to get a stack trace")
        lines.append("          if that passes, the code belongs to an actor such as MainActor;")
        lines.append("          set catchesTraps = false to run it on the test's thread")
      }
    }
    if let path = example.tracePath { lines.append("trace     \(path)") }
    lines.append("signature \(finding.signature)")
    lines.append("digest    \(example.result.digest)")
    return lines
  }

  private var trial: [String] {
    let trial = example.trial
    var lines: [String] = []
    if let shrunk = example.shrunk, shrunk.original != trial {
      lines.append("shrunk    in \(shrunk.runs) runs from \(shrunk.original.sizeText)")
    }
    // A seed that the shrinker found draws nothing by itself.
    let hasOwnSeed = example.seed == trial.seed
    lines += ["trial     " + (hasOwnSeed ? "seed \(trial.seed): " : "") + trial.sizeText]
    if !trial.options.isEmpty { lines.append("options   " + words) }
    if trial.ties != .fixed { lines.append("          simultaneous events run in random order") }
    let begun = begunFaults
    let most = isTest && example.shrunk != nil ? 40 : details.count > 8 ? 6 : 12
    for fault in begun.suffix(most) { lines.append("          \(fault)") }
    let others = trial.faults.faults.count - min(most, begun.count)
    if others > 0 {
      let number = "\(others) other fault" + (others == 1 ? "" : "s")
      lines.append("          and \(number), not listed (earlier, or not yet started)")
    }
    return lines
  }

  private var words: String {
    example.trial.options.prefix(6).map { word in
      "\(word.name)=\(word.value)" + (word.node.map { "@\($0)" } ?? "")
    }.joined(separator: " ")
  }

  /// The faults that had begun when it happened, in the order in which they did.
  private var begunFaults: [String] {
    let (trace, faults) = (example.result.trace, example.trial.faults.faults)
    guard !trace.isEmpty else { return faults.map(\.description) }
    return trace.filter { $0.kind == .faultBegin && $0.time <= finding.time }.compactMap { record in
      faults.first { record.text.hasPrefix("f\($0.id) ") }.map {
        var fault = $0
        // "leader" does not tell a reader which column to look at.
        if let node = record.node, fault.target == .leader || fault.target == .trigger {
          fault.target = .nodes([node])
        }
        return fault.text(moment: moment(of: fault, record))
      }
    }
  }

  /// Returns the time and the event at which `fault` began; nil if it is not tied to an event.
  private func moment(of fault: Fault, _ begin: TraceRecord) -> String? {
    guard !example.isScripted else { return nil }
    guard begin.detail.isEmpty else { return "at \(begin.time.text), \(begin.detail)" }
    guard case .at = fault.start, begin.time - .zero > SimDuration(nanoseconds: 1) else {
      return nil
    }
    // The shrinker replaces a moment with its time, plus a nanosecond.
    let instant = example.result.trace.prefix(begin.number - 1).reversed()
      .prefix { begin.time - $0.time <= SimDuration(nanoseconds: 1) }
    let verbs: [(TraceRecord.Kind, String)] = [
      (.receive, "received"), (.role, "became"), (.send, "sent"),
    ]
    return verbs.lazy.compactMap { kind, verb in
      instant.first { $0.kind == kind }.flatMap { event in
        event.node.map { "at \(begin.time.text), when \($0) \(verb) \(event.text)" }
      }
    }.first
  }

  /// Returns the voters as the node at `index` knows them, where they have changed.
  private func voters(of index: Int) -> String {
    let known = example.result.configurations
    guard Set(known.compactMap(\.self)).count > 1, index < known.count, let own = known[index]
    else { return "" }
    func list(_ nodes: NodeSet) -> String {
      nodes.nodes.map { "\($0.index + 1)" }.joined(separator: ",")
    }
    return " voters {" + list(own.voters) + (own.outgoing.isEmpty ? "" : "|" + list(own.outgoing))
      + "}"
  }

  /// The last state that each node showed.
  private var states: [String] {
    let shown = example.result.probes.enumerated().map { index, probe in
      guard let probe else { return "\(NodeID(index)) down or no probe" }
      return "\(NodeID(index)) \(probe.role.letter)\(probe.term) last \(probe.lastIndex) "
        + "commit \(probe.commit) applied \(probe.applied)" + voters(of: index)
    }
    guard example.result.probes.contains(where: { $0 != nil }) else { return [] }
    let perLine = shown.allSatisfy { $0.count <= 33 } ? 2 : 1
    let lines = stride(from: 0, to: shown.count, by: perLine).map {
      shown[$0..<min(shown.count, $0 + perLine)].joined(separator: "   ")
    }
    return lines.enumerated().map { ($0.offset == 0 ? "state     " : "          ") + $0.element }
  }

  private func story(height: Int) -> [String] {
    guard !example.result.trace.isEmpty else { return [] }
    return diagram(compactHeight: height).lines + [lastStep].compactMap(\.self)
      + SpaceTimeDiagram.legend(for: example.result.trace)
  }

  /// Whether the diagram omits steps of the trace, such as the file operations before a crash.
  var omitsSteps: Bool {
    let trace = example.result.trace
    return trace.contains(where: \.isFileOperation) && trace.contains { $0.kind == .crash }
      || !diagram(compactHeight: 8).isComplete
  }

  /// A command draws a compact diagram, because `fedsim explain` shows more of a saved trial. So
  /// does a test that fails for lack of progress, of which only the end is telling.
  private func diagram(compactHeight: Int) -> SpaceTimeDiagram {
    var style = SpaceTimeDiagram.Style()
    style.hasColor = hasColor
    style.width = width
    let (trace, nodes) = (example.result.trace, example.trial.nodes)
    guard isTest, finding.kind != .liveness, finding.kind != .nondeterminism else {
      style.height = compactHeight
      return SpaceTimeDiagram(trace, of: finding, nodes: nodes, style: style, extraHeight: 100)
    }
    style.height = 130
    return SpaceTimeDiagram(
      inDetail: trace, of: finding, nodes: nodes, style: style, completeHeight: 200)
  }

  /// The event that broke the promise, which the diagram may have no sign for.
  private var lastStep: String? {
    let trace = example.result.trace
    guard let end = trace.last, end.kind == .violation, 1...trace.count ~= end.cause else {
      return nil
    }
    let event = trace[end.cause - 1]
    let place = event.node.map { "\($0)" } ?? event.client.map { "c\($0)" } ?? "simulator"
    let peer = event.peer.map { " from \($0)" } ?? ""
    let action = event.kind.rawValue + (event.text.isEmpty ? "" : " \(event.text)") + peer
    let text = "\(place) " + (event.isQueuedEvent ? "handles the queued \(event.detail)" : action)
    return "  " + event.time.secondsText(decimals: 3)
      + " ! \(finding.invariant): \(text)".prefix(70)
  }
}
