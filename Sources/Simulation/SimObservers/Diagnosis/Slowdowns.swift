import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// The delays that faults add to links and disks. It remembers each after its fault has ended, for
/// the work that was in flight.
struct Slowdowns: Sendable {
  private struct Slowdown: Sendable {
    var added: SimDuration
    var until: SimTime = .distantFuture
  }

  /// The slowdowns by the index of the link, and by member. Iterated only to update each.
  private var links: [Int: Slowdown] = [:]
  private var disks: [MemberIndex: Slowdown] = [:]

  var isEmpty: Bool { links.isEmpty && disks.isEmpty }

  /// Takes over the delays that are in force after a fault has begun or ended.
  mutating func update(_ engine: Engine) {
    func update(_ known: inout Slowdown?, to added: SimDuration) {
      if added > .zero {
        known = Slowdown(added: added)
      } else if known?.until == .distantFuture {
        known?.until = engine.now
      }
    }
    if !engine.activeLinkFaults.isEmpty || !links.isEmpty {
      for link in engine.plan.links.indices {
        update(&links[link], to: engine.addedDelay(onLink: link))
      }
    }
    for member in engine.members.indices {
      update(&disks[member], to: engine.members[member].disk.extra)
    }
  }

  /// Returns the one-way delay that a fault has added to `link` at any time since `start`.
  func delay(ofLink link: Int, since start: SimTime) -> SimDuration {
    links[link].map { $0.until >= start ? $0.added : .zero } ?? .zero
  }

  /// Returns the time that a fault has added to each fsync of `member` at any time since `start`.
  func delay(ofDiskAt member: MemberIndex, since start: SimTime) -> SimDuration {
    disks[member].map { $0.until >= start ? $0.added : .zero } ?? .zero
  }
}

extension SimDuration {
  /// Returns whether a delay of this length can account for `wait`. Work can meet it a few times,
  /// and behind a saturated resource it also queues.
  func explains(_ wait: SimDuration) -> Bool {
    self > .zero && self >= min(wait / 4, OverloadMeter.saturatedWait)
  }
}
