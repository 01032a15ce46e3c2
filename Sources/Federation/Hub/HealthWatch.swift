import FedsimSimKernel

/// The rule by which a hub notices that a member is gone, and the time for which it tolerates that.
public struct HealthRule: Equatable, Sendable {
  public var preset: HealthPreset
  /// From the verdict until the member's objects go elsewhere; nil for never, as Karmada has it
  /// since 1.12 (pkg/features/features.go).
  public var evictAfter: SimDuration?
  /// The same where a probe or the member's agent says that it is not ready; nil for no difference.
  public var evictUnreadyAfter: SimDuration?
  /// The time for which a member that was given up must have been back until objects return to it;
  /// nil for never.
  public var failbackAfter: SimDuration?
  /// Silence of the hub after which a member stops what it runs for it; nil for never.
  public var fenceAfter: SimDuration?
  /// The number by which the times of the preset are divided, as trials are short; at least 1.
  public var haste: Int64 = 1

  public init(
    _ preset: HealthPreset, evictAfter: SimDuration? = nil, evictUnreadyAfter: SimDuration? = nil,
    fenceAfter: SimDuration? = nil
  ) {
    self.preset = preset
    self.evictAfter = evictAfter
    self.evictUnreadyAfter = evictUnreadyAfter
    self.fenceAfter = fenceAfter
  }
}

extension HealthRule {
  /// Karmada 1.11 with the defaults of its programs, whose monitor looks each 5 s. It taints a
  /// silent member at the first look more than 300 s after the one that saw the last renewal
  /// (--failover-eviction-timeout), 260 s after the verdict, and policies tolerate the taint for
  /// 300 s (--default-unreachable-toleration-seconds). For one that is not ready, both waits count
  /// from the verdict.
  public static let karmada111 = HealthRule(
    .karmadaPull, evictAfter: .seconds(260 + 300), evictUnreadyAfter: .seconds(300 + 300))
  /// The same with the 30 s and 30 s that its operator and artifacts/deploy set: the taint comes at
  /// the look after the verdict on a silent member.
  public static let karmada111Operator = HealthRule(
    .karmadaPull, evictAfter: .seconds(5 + 30), evictUnreadyAfter: .seconds(30 + 30))
}

extension HealthRule {
  /// The halves of the preset, with its `haste`.
  var detector: HealthDetector { preset.detector.hastened(by: haste) }
  var renewals: RenewalRule? {
    preset.renewals.map {
      RenewalRule(period: $0.period / haste, jitterPerMille: $0.jitterPerMille)
    }
  }
  /// Whether the hub judges a Lease by the timestamp that the member has written into it.
  package var trustsTimestamps: Bool {
    guard case .listening(let listener) = detector else { return false }
    return listener.rule.basis == .sending
  }
  var statusLasts: SimDuration? { preset.statusLasts.map { $0 / haste } }

  /// The time until a member is given up that `input` has shown to be gone.
  func patience(after input: HealthInput) -> SimDuration? {
    let isUnready = if case .unready = input { true } else { preset.renewals == nil }
    return (isUnready ? evictUnreadyAfter : nil) ?? evictAfter
  }
}

/// The hub's judgement of all its members.
struct HealthWatch: Sendable {
  private struct Member: Sendable {
    var detector: HealthDetector
    /// The instant at which its objects go elsewhere.
    var evictedAt = SimTime.distantFuture
    var isEvicted = false
    /// While the hub does not hear anybody, when it looks whether it does.
    var pausedUntil: SimTime?
    /// The instant at which objects return to it.
    var returnsAt = SimTime.distantFuture
  }

  /// The result of an input, beside the actions that the detector requests.
  enum Turn: Sendable { case none, evicted, readmitted, proven }

  let rule: HealthRule
  /// By cluster.
  private var members: ContiguousArray<Member>
  private var draws: Draws

  init(_ rule: HealthRule, clusterCount: Int, draws: Draws) {
    self.rule = rule
    self.draws = draws
    members = ContiguousArray(
      repeating: Member(detector: rule.detector), count: clusterCount)
  }

  /// Begins to look after `member`, anew perhaps; that it was given up is not forgotten, as it is
  /// written in its record.
  mutating func start(
    _ member: ClusterID, at now: SimTime, renewal: SimTime? = nil, isSettled: Bool = false,
    into effects: inout [HealthEffect]
  ) {
    // A process that starts looks at everybody soon.
    let span = isSettled ? rule.detector.period : .seconds(1)
    let phase = draws.duration(below: span)
    let publishPhase = isSettled ? rule.detector.publishPeriod.map { draws.phase(below: $0) } : nil
    members[Int(member.index)].detector = rule.detector
    members[Int(member.index)].evictedAt = .distantFuture
    members[Int(member.index)].detector.start(
      at: now, phase: phase, renewal: renewal, isSettled: isSettled, publishPhase: publishPhase,
      into: &effects)
  }

  /// Whether `member` is to be looked at now: not while the hub's own store does not answer. Then
  /// it hears of nobody, which says nothing of them, and begins anew afterwards.
  mutating func looks(
    at member: ClusterID, isServing: Bool, _ now: SimTime, renewal: SimTime,
    into effects: inout [HealthEffect]
  ) -> Bool {
    let i = Int(member.index)
    if let time = members[i].pausedUntil, now < time { return false }
    if !isServing {
      members[i].pausedUntil = now + .seconds(1)
      effects.append(.wake(at: now + .seconds(1)))
      return false
    }
    guard members[i].pausedUntil != nil else { return true }
    members[i].pausedUntil = nil
    start(member, at: now, renewal: renewal, into: &effects)
    return false
  }

  mutating func step(
    _ member: ClusterID, _ input: HealthInput, at now: SimTime, into effects: inout [HealthEffect]
  ) -> Turn {
    let i = Int(member.index)
    members[i].detector.step(input, at: now, draws: &draws, into: &effects)
    for case .verdict(let verdict) in effects {
      switch verdict {
      case .bad:
        members[i].returnsAt = .distantFuture
        guard let wait = rule.patience(after: input) else { continue }
        members[i].evictedAt = now + wait
        effects.append(.wake(at: now + wait))
      case .good:
        members[i].evictedAt = .distantFuture
        if members[i].isEvicted {
          members[i].isEvicted = false
          if let wait = rule.failbackAfter {
            members[i].returnsAt = now + wait
            effects.append(.wake(at: now + wait))
          }
          return .readmitted
        }
      case .unknown: break
      }
    }
    if members[i].returnsAt <= now {
      members[i].returnsAt = .distantFuture
      return .proven
    }
    guard !members[i].isEvicted, members[i].evictedAt <= now else { return .none }
    members[i].isEvicted = true
    return .evicted
  }
}
