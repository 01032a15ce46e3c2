import FedsimSimKernel

extension Fault: CustomStringConvertible {
  /// One line: "f2 crash n1 when an entry reaches index 7, restarts after 150 ms".
  public var description: String { text(moment: nil) }

  /// Returns the description. `moment` says what happened when the fault began, if that is known.
  package func text(moment: String?) -> String {
    var text = "\(title) \(target)"
    if !words.isEmpty { text += " [" + words.joined(separator: " ") + "]" }
    let unnamed: [FaultParameter] =
      [.moment] + (flickers ? [.periodNs, .phaseNs, .ratePPM, .scope] : [])
    var named = numbers.entries.filter { !unnamed.contains($0.parameter) }.map {
      kind == .cut && $0.parameter == .count ? "burst of \($0.value) requests" : Self.text(of: $0)
    }
    if flickers {
      let period = SimDuration(nanoseconds: number(.periodNs)).text
      let subject =
        switch FlickerScope(rawValue: number(.scope)) {
        case .kinds: "each kind of message on each link"
        case .broadcasts: "broadcasts reach only a bare quorum"
        default: "each link on its own"
        }
      let share = number(.ratePPM) / 10_000
      named.append(subject + (share == 100 ? "" : ", in \(share)% of the periods of \(period)"))
    }
    if !named.isEmpty { text += " (" + named.joined(separator: ", ") + ")" }
    if let moment {
      text += " " + moment
    } else if let selector = numbers[.moment], selector != 0 {
      let awaited =
        switch selector {
        case MomentLog.response: "a response"
        case MomentLog.firstPoint...: "a point"
        default: "a rare moment"
        }
      text += " \(start), waiting for \(awaited)"
    } else {
      text += " \(start)"
    }
    if isSyncFailure { return text }
    let happensOnce = kind.rule.isInstant || kind == .crashAtStep || kind == .upgrade
    guard let duration else { return happensOnce ? text : text + ", until the end" }
    switch kind {
    case .crash, .crashAtStep, .upgrade: return text + ", restarts after \(duration.text)"
    default: return text + ", for \(duration.text)"
    }
  }

  /// The ID and kind, as in traces: "f2 crash".
  var title: String {
    "f\(id) " + (flickers ? "flickering " : "") + (isSyncFailure ? "syncFailure" : kind.rawValue)
  }

  private static func text(of entry: FaultNumbers.Entry) -> String {
    let name = entry.parameter.rawValue
    switch (entry.parameter, entry.value) {
    case (.direction, 0): return "both directions"
    case (.direction, 1): return "inbound only"
    case (.direction, 2): return "outbound only"
    case (.power, 0): return "process only"
    case (.power, 1): return "power failure"
    default: break
    }
    if name.hasSuffix("Ns") {
      return "\(name.dropLast(2)) \(SimDuration(nanoseconds: entry.value).text)"
    }
    if name.hasSuffix("PPM") { return "\(name.dropLast(3)) \(entry.value) ppm" }
    return "\(name) \(entry.value)"
  }
}

extension FaultStart: CustomStringConvertible {
  public var description: String {
    switch self {
    case .at(let time): "at \(time.text)"
    case .when(let trigger): "\(trigger)"
    }
  }
}

extension FaultTrigger: CustomStringConvertible {
  public var description: String {
    switch self {
    case .leaderElected(let count): "when leader number \(count) is elected"
    case .entryAppended(let index): "when a log reaches index \(index)"
    case .commitAdvanced(let index): "when index \(index) is committed"
    case .snapshotSending: "when a snapshot is sent"
    case .configEntryUnapplied: "when a membership change is waiting to be applied"
    case .leaseWithin(let time): "when a lease ends within \(time.text)"
    case .after(let fault, let delay): "\(delay.text) after f\(fault)"
    }
  }
}

extension FaultTarget: CustomStringConvertible {
  public var description: String {
    func list(_ nodes: [NodeID]) -> String {
      nodes.map(\.description).joined(separator: ",")
    }
    return switch self {
    case .all: "all"
    case .nodes(let nodes): list(nodes)
    case .links(let links): links.map(\.description).joined(separator: ",")
    case .groups(let groups): groups.map(list).joined(separator: " | ")
    case .regions(let regions):
      "region " + regions.map { "\($0)" }.joined(separator: ",")
    case .leader: "leader"
    case .trigger: "the triggering node"
    }
  }
}

extension Trial {
  /// Its size: "5 nodes, 2 faults, 40 operations, 10 s".
  public var sizeText: String {
    func count(_ number: Int, _ noun: String) -> String {
      "\(number) \(noun)" + (number == 1 ? "" : "s")
    }
    let operations = clients.reduce(0) { $0 + $1.operations.count }
    return [
      count(nodes, "node"), count(faults.faults.count, "fault"), count(operations, "operation"),
      duration.text,
    ].joined(separator: ", ")
  }
}
