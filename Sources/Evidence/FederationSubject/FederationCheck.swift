import ConsensusTesting
import FedsimHostileWorld
import FedsimSimKernel

/// The check of federations: hostile worlds of three to five clusters, then a time without faults
/// that is long enough for every strategy to converge.
public enum FederationCheck {
  /// From the end of the faults until all must be equal: a stream found dead (3 s), the longest
  /// wait (1 s), a listing and what waits behind rate limits.
  public static let convergence = SimDuration.seconds(12)

  public static var configuration: SimulationConfiguration {
    var configuration = SimulationConfiguration()
    configuration.messageStormLimit = nil
    configuration.checks = [.recovers, .deterministic]
    configuration.source = Source()
    configuration.load.putWeight = 6
    configuration.load.getWeight = 1
    configuration.load.swapWeight = 0
    configuration.load.keys = 6
    configuration.timescale = .milliseconds(600)
    configuration.duration = .seconds(20)
    return configuration
  }

  public static func trial(seed: UInt64, _ configuration: SimulationConfiguration = configuration)
    -> Trial
  {
    Source().trial(seed: seed, configuration)
  }

  public static func runner(
    _ options: FederationOptions, _ configuration: SimulationConfiguration = configuration
  ) -> TrialRunner {
    let runner = TrialRunner.of(FederationUnderTest.self, options: options, configuration) {
      observer(of: $0, options)
    }
    // Saved failures know the subject by this name.
    return runner.named("FederatedCluster")
  }

  /// Returns the observer that checks all invariants of the federation in `trial`.
  public static func observer(of trial: Trial, _ options: FederationOptions) -> some WorldObserver {
    BothObservers(
      BothObservers(ObjectInvariants(trial, options), ServiceInvariants(trial, options)),
      BothObservers(
        BothObservers(WorkInvariants(trial, options), DelayInvariants(trial, options)),
        ReadinessInvariants(trial, options)))
  }

  /// Returns `fault` with an exponential delay in place of a Pareto one, with which a single
  /// message could hold up all that follow it until long after the faults.
  package static func withoutLongTail(_ fault: Fault) -> Fault {
    guard fault.kind == .delay, fault.number(.shape) == LatencyShape.pareto.rawValue else {
      return fault
    }
    var fault = fault
    fault.numbers[.shape] = LatencyShape.exponential.rawValue
    return fault
  }

  /// Returns sentences for those options of `trial` that change what users of the federation do.
  package static func explainOptions(of trial: Trial) -> [String] {
    let withdraws = TrialVariation.Option.withdraws.rawValue
    guard trial.options.contains(where: { $0.name == withdraws && $0.value > 0 }) else { return [] }
    return [
      "with \(withdraws)=1, \(NodeID(trial.members - 1)) deletes its export of the service soon "
        + "after \(TrialVariation.disturbedPeriod / 2)"
    ]
  }

  struct Source: TrialSource {
    /// Of eight trials two are plain, one has light loss alone, and five are varied: one of them
    /// with all limits at their least, three with crashes within steps.
    func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
      var trial = plainTrial(seed: seed, configuration)
      var draws = Draws(seed: seed, .swarm, 4)
      let kind = draws.below(8)
      if kind == 2 {
        trial.faults = FaultPlan([])
        trial.options = [OptionWord(TrialVariation.Option.lostMessages.rawValue, 8)]
        if draws.isOne(in: 2) { trial.options += TrialVariation.narrowWindow }
      }
      if kind > 2 { trial.options = TrialVariation.randomOptions(&draws) }
      if kind == 3 { TrialVariation.minimizeLimits(&trial.options) }
      if kind > 4, configuration.faultKinds.contains(.crashAtStep), configuration.maximumFaults > 0
      {
        addCrashes(to: &trial, &draws)
      }
      for option in TrialVariation.clientOptions where kind > 2 && draws.isOne(in: 2) {
        trial.options.append(OptionWord(option.rawValue, 1))
      }
      return trial
    }

    /// Crashes between two effects of one step while clients write, and above all when they come
    /// to an end: later writes would mend what a crash has left undone.
    private func addCrashes(to trial: inout Trial, _ draws: inout Draws) {
      var faults = trial.faults.faults
      for _ in 0...draws.below(6) {
        let node = draws.below(3) == 0 ? 0 : Int(draws.below(UInt64(trial.members)))
        let effect: StepPoint.Effect = [.write, .sync, .send, .reply][Int(draws.below(4))]
        let armed = SimDuration.milliseconds(Int64(max(draws.below(9_000), draws.below(9_000))))
        faults.append(
          .crashAtStep(
            id: (faults.last?.id ?? 0) + 1, .nodes([NodeID(node)]),
            .before(effect, in: nil, count: 1 + Int(draws.below(4))), armedAt: .at(.zero + armed),
            downtime: .milliseconds(draws.logUniform(in: 10...8_000))))
      }
      trial.faults = FaultPlan(faults)
    }

    /// Returns the trial of `seed` without varied limits, store refusals or added crashes.
    func plainTrial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
      var trial = DefaultTrialSource().trial(seed: seed, configuration)
      trial.healing?.settling = FederationCheck.convergence
      // Long enough for the others to notice.
      trial.faults = FaultPlan(
        trial.faults.faults.map { fault in
          var fault = fault
          if fault.kind == .crash { fault.duration = fault.duration.map { $0 * 4 } }
          return withoutLongTail(fault)
        })
      return trial
    }
  }
}
