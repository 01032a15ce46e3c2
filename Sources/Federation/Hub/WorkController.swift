import FedsimKeyValue
import FedsimSimKernel

/// What a hub waits for before it writes the next Works of an object.
public enum WorkHold: Equatable, Sendable {
  /// A staged rollout needs a cluster's report that it runs this change, or an earlier one.
  case report
  case soak(until: SimTime)
  /// The object was created again, but a cluster has yet to confirm that its old copy is gone.
  case removal
}

/// Keeps one Work for each cluster that is chosen for an object. It releases changes in waves, and
/// withdraws an object from its old clusters when the new ones have taken over.
struct WorkController: Sendable {
  /// The Work that one member cluster should have.
  private typealias Assignment = (member: ClusterID, content: Value)

  /// The replicas that each of a workload's clusters gets.
  struct Division: Sendable {
    var targets: [ClusterID]
    var total: Int?
    var shares: [Int]
  }

  @Indirect var settings: HubSettings
  /// The time at which each object's next wave may begin. Never iterated.
  var soakEnds: [KeyID: SimTime] = [:]
  /// What has kept the current pass from writing Works; nil if nothing has.
  var hold: WorkHold?
  /// The division of each workload whose Works are not all written yet. Never iterated.
  var divisions: [KeyID: Division] = [:]

  /// Returns the transactions that can be made now, and whether all chosen clusters already have
  /// the right Work.
  mutating func reconcile(
    _ object: KeyID, _ template: Value, _ scheduler: inout HubScheduler, _ context: AgentContext
  ) -> (transactions: [[Mutation]], areWorksCurrent: Bool) {
    let outdated = outdatedWorks(of: object, template, scheduler, context)
    var transactions = nextWave(of: outdated, for: object, template, scheduler, context).map {
      [Mutation.put(context.catalogue.key(.work($0.member), of: object), $0.content)]
    }
    if hasBeenTakenOver(object, areWorksCurrent: outdated.isEmpty, &scheduler, context),
      let leaving = scheduler.leaving[object]
    {
      let rest = leaving.filter { context.record(.work($0), of: object) != nil }
      scheduler.leaving[object] = rest.isEmpty ? nil : rest
      transactions += rest.compactMap { removal(ofWorkFor: $0, of: object, context) }
    }
    return (transactions, outdated.isEmpty)
  }

  private mutating func outdatedWorks(
    of object: KeyID, _ template: Value, _ scheduler: HubScheduler, _ context: AgentContext
  ) -> [Assignment] {
    let targets = scheduler.targets[object]
    let works = targets.map { context.record(.work($0), of: object)?.value }
    let isRebalanced = scheduler.rebalancing.contains(object)
    let running = works.map { isRebalanced ? 0 : $0?.replicas ?? 0 }
    var wanted = contents(of: object, template, for: targets, running: running, scheduler.policy)
    if settings.waitsForPods(of: object) {
      // Dividing again after each wave would give the replicas of later waves to the earlier ones.
      let total = template.totalReplicas
      if let last = divisions[object], last.targets == targets, last.total == total, !isRebalanced {
        wanted = zip(wanted, last.shares).map { $0.running($1) }
      }
      let division = Division(targets: targets, total: total, shares: wanted.map(\.replicas))
      divisions[object] = works == wanted ? nil : division
    }
    return targets.indices.filter { index in
      let awaitsRemoval =
        settings.rules.removesFirst && works[index]?.isRemoval == true
        && !context.hasApplied(object, in: targets[index])
      if awaitsRemoval { hold = .removal }
      return works[index] != wanted[index] && !awaitsRemoval
    }.map { (targets[$0], wanted[$0]) }
  }

  /// Returns the copy of `object` that each of `targets` gets. For a workload, `running` holds the
  /// number of pods that each runs now.
  func contents(
    of object: KeyID, _ template: Value, for targets: [ClusterID], running: [Int],
    _ policy: HubPolicy
  ) -> [Value] {
    let copies = targets.map { template.adding(policy.addedBytes(for: $0)) }
    guard var workload = settings.workloads[object] else { return copies }
    workload.replicas = template.totalReplicas ?? workload.replicas
    let prefersLast =
      settings.rules.drawsReplicaTies && mixed(~settings.seed ^ UInt64(object.index)) & 1 == 1
    let shares = workload.shares(of: targets, current: running, prefersLast: prefersLast)
    return zip(copies, shares).map { $0.running($1) }
  }

  /// Returns those of the `outdated` Works that may be written now.
  private mutating func nextWave(
    of outdated: [Assignment], for object: KeyID, _ template: Value, _ scheduler: HubScheduler,
    _ context: AgentContext
  ) -> [Assignment] {
    guard let rollout = settings.rollout else { return outdated }
    guard !outdated.isEmpty else {
      soakEnds[object] = nil
      return []
    }
    let waitsForPods = settings.waitsForPods(of: object)
    // Replicas that move between clusters do not wait for a wave, and keep their cluster's version.
    let resized: [Assignment] = (waitsForPods ? outdated : []).compactMap { member, content in
      guard let work = context.record(.work(member), of: object)?.value, !work.isRemoval,
        work.replicas != content.replicas, work.totalReplicas == content.totalReplicas
      else { return nil }
      return (member, work.running(content.replicas))
    }
    if !resized.isEmpty { return resized }
    let isUnderWay = scheduler.targets[object].contains { member in
      guard let work = context.record(.work(member), of: object)?.value else { return false }
      // A cluster that is stuck on an earlier version must not hold up the one that repairs it.
      return work.template.identity == template.identity
        ? !context.isRunning(object, in: member, settings) : !context.hasApplied(object, in: member)
    }
    if isUnderWay {
      hold = .report
      return []
    }
    let isFirst = outdated.count == scheduler.targets[object].count
    if isFirst, waitsForPods { soakEnds[object] = nil }
    let start = soakEnds[object] ?? (isFirst ? context.now : context.now + rollout.soak)
    guard start <= context.now else {
      (soakEnds[object], hold) = (start, .soak(until: start))
      return []
    }
    soakEnds[object] = nil
    return Array(outdated.prefix(rollout.wave))
  }

  /// Returns whether the clusters that are no longer chosen may lose `object`.
  private func hasBeenTakenOver(
    _ object: KeyID, areWorksCurrent: Bool, _ scheduler: inout HubScheduler, _ context: AgentContext
  ) -> Bool {
    guard var end = scheduler.handovers[object] else { return true }
    if scheduler.evictionDeadlines[object] ?? .distantFuture > context.now {
      let targets = scheduler.targets[object]
      guard areWorksCurrent, targets.allSatisfy({ context.isRunning(object, in: $0, settings) })
      else {
        return false
      }
      if end == .distantFuture {
        let startTime = settings.waitsForPods(of: object) ? .zero : settings.startTime
        end = context.now + (targets.isEmpty ? settings.rules.emptiesAfter ?? .zero : startTime)
        scheduler.handovers[object] = end
      }
      guard end <= context.now else { return false }
    }
    scheduler.endHandover(of: object)
    return true
  }

  /// Returns the next transaction that removes the Work of `member`; nil if there is none yet. If
  /// the removal has to be confirmed, the Work is emptied first, and deleted after the report.
  func removal(ofWorkFor member: ClusterID, of object: KeyID, _ context: AgentContext)
    -> [Mutation]?
  {
    let key = context.catalogue.key(.work(member), of: object)
    guard let work = context.store.record(of: key) else { return nil }
    let isOrphaned =
      settings.deletion == .orphan && !work.value.isRemoval
      && context.store.record(of: object) == nil
    let needsConfirmation =
      settings.pushes || settings.deletion != .background || settings.rules.removesFirst
    if needsConfirmation, !isOrphaned {
      if !work.value.isRemoval { return [.put(key, .removal)] }
      if !context.hasApplied(object, in: member) { return nil }
    }
    var roles: [ObjectRole] = [.work(member), .report(member)]
    if settings.waitsForPods(of: object) { roles += [.readiness(member), .rolledOut(member)] }
    return roles.map { .delete(context.catalogue.key($0, of: object)) }
  }
}
