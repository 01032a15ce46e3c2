import FedsimPlans
import FedsimSimKernel

/// A replica in the role of the primary or leader, with what can stop it from taking writes.
struct Primary: Sendable {
  /// The time for which failsafe mode waits for each replica (patroni, ha.py).
  private static let failsafeTimeout: SimDuration = .seconds(2)

  let replica: Int
  /// Its lock; nil unless the replication is `lock`.
  private(set) var lock: PrimaryLock?
  /// Whether it is up and has not made itself read-only.
  private(set) var isWritable: Bool = true
  /// Whether it runs without a synchronous standby until one connects, so that writes wait for
  /// nobody. Patroni or an operator decides that, or the person who promotes it.
  private(set) var isAlone: Bool
  /// The time at which one of them will do that; nil while there is a standby, or if neither will.
  private var givesUpAt: SimTime?

  init(_ replica: Int, lock: PrimaryLock?, isAlone: Bool = false, aloneFrom: SimTime? = nil) {
    self.replica = replica
    self.lock = lock
    self.isAlone = isAlone
    givesUpAt = aloneFrom
  }

  /// Returns the next time after `now` at which its state can change by itself; nil for none.
  func nextUpdate(after now: SimTime) -> SimTime? {
    [lock?.nextUpdate, givesUpAt].compactMap(\.self).filter { $0 > now }.min()
  }

  /// Renews or loses the lock, and works out whether it takes writes.
  mutating func update(_ plan: ServicePlan, _ view: ReplicaView, at now: SimTime) {
    let own = view[replica]
    let passesFailsafe =
      plan.patroni.hasFailsafeMode
      && view.replicas.indices.allSatisfy {
        view[$0].cluster != own.cluster || view[$0].state == .removed
          || view.connects(replica, $0) && view.link(replica, $0).roundTrip <= Self.failsafeTimeout
      }
    lock?.update(own.isUp ? own.lockWrites : nil, passesFailsafe: passesFailsafe, at: now)
    isWritable =
      plan.replication == .quorum
      ? view.reachesMajority(replica) : own.isUp && lock?.isDemoted != true
  }

  /// Lets an operator give up standbys of which none is ready. It needs the Kubernetes API to tell
  /// the primary.
  mutating func giveUpStandbys(_ standbys: [Int], _ view: ReplicaView) {
    guard isWritable, view[replica].reachesAPI else { return }
    isAlone = isAlone || !standbys.contains { view[$0].isReady }
  }

  /// Lets Patroni give up a missing synchronous standby, or use one again. It records that decision
  /// in the Kubernetes API, so it cannot give one up without it.
  mutating func watchStandby(
    isConnected: Bool, isSilent: Bool, _ view: ReplicaView, at now: SimTime
  ) {
    if isConnected {
      isAlone = false
      givesUpAt = nil
    }
    guard let lock, !isConnected else {
      isAlone = isAlone || givesUpAt ?? .distantFuture <= now
      return
    }
    let time = givesUpAt ?? lock.timeToGiveUpStandby(lostAt: now, isSilent: isSilent)
    givesUpAt = time
    isAlone = isAlone || time <= now && isWritable && view[replica].reachesAPI
  }
}
