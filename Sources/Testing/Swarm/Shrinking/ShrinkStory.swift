import FedsimHostileWorld
import FedsimSimKernel

/// The facts that a shrinker reads from the trace of a failing run.
struct ShrinkStory {
  /// Faults that began, in their order, with their instants, and the node that was hit if it was
  /// one.
  var begun: [(id: Int, time: SimTime, node: NodeID?)] = []
  /// The nodes that faults brought down, with their instants.
  var crashes: [(id: Int, time: SimTime, node: NodeID)] = []
  /// The calls of the clients with their instants, in the order of the calls.
  var calls: [(client: Int, time: SimTime)] = []
  /// Moments that a trigger would recognise.
  var moments: [(time: SimTime, trigger: FaultTrigger)] = []

  init(_ records: [TraceRecord]) {
    var elections = 0
    var commit: UInt64 = 0
    for record in records {
      switch record.kind {
      case .faultBegin:
        if let id = Int(record.text.dropFirst().prefix { $0.isNumber }) {
          begun.append((id, record.time, record.node))
        }
      case .crash:
        if let id = Int(record.text.dropFirst()), let node = record.node {
          crashes.append((id, record.time, node))
        }
      case .call:
        if let client = record.client { calls.append((client, record.time)) }
      case .role where record.text.hasPrefix(NodeRole.leader.letter):
        elections += 1
        moments.append((record.time, .leaderElected(elections)))
      case .commit:
        guard let index = UInt64(record.text), index > commit else { continue }
        commit = index
        moments.append((record.time, .commitAdvanced(index)))
      default: break
      }
    }
  }

  /// `fault` at the time at which it began, on the node that it hit: what led to its trigger may
  /// then go. Nil if it waits for nothing, or never began. `isAfter` says whether it comes after
  /// what else happened at that instant.
  func pinned(_ fault: Fault, isAfter: Bool = true) -> Fault? {
    let gap = SimDuration(nanoseconds: isAfter ? 1 : 0)
    if fault.kind == .crashAtStep, let first = crashes.first(where: { $0.id == fault.id }) {
      let nodes = crashes.filter { $0.id == fault.id }.map(\.node)
      var numbers = fault.numbers
      (numbers[.count], numbers[.moment]) = (nil, nil)
      return Fault(
        id: fault.id, .crash, .nodes(nodes),
        at: .at(first.time + gap), for: fault.duration, numbers: numbers)
    }
    if case .at = fault.start, fault.numbers[.moment] == nil { return nil }
    guard let begin = begun.first(where: { $0.id == fault.id }) else { return nil }
    var fault = fault
    fault.numbers[.moment] = nil
    fault.start = .at(begin.time + gap)
    if let node = begin.node, fault.target == .trigger || fault.target == .leader {
      fault.target = .nodes([node])
    }
    return fault.target == .trigger ? nil : fault
  }

  /// `trial` with every call at the time at which it came, so that calls do not move when others
  /// go; calls that never came are left out.
  func timed(_ trial: Trial) -> Trial {
    var trial = trial
    for i in trial.clients.indices {
      let times = calls.filter { $0.client == trial.clients[i].id }.map(\.time)
      let count = min(times.count, trial.clients[i].operations.count)
      trial.clients[i].operations = (0..<count).map {
        PlannedOperation(trial.clients[i].operations[$0].command, .at(times[$0]))
      }
    }
    trial.clients.removeAll(where: \.operations.isEmpty)
    return trial
  }
}
