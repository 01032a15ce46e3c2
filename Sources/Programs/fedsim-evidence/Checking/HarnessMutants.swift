import Commands
import HostileWorld
import RaftSubject
import Results
import Swarm

/// The faults of the tests themselves, G1 to G5: each must show, by a mutant that escapes or by the
/// health of the generator.
struct HarnessMutants {
  let jobs: Int
  /// Trials that a blinded check has.
  let runs: Int

  struct Verdict {
    let mutant: Mutant
    let isCaught: Bool
    let reason: String

    var cells: [String] {
      [mutant.id, mutant.name, isCaught ? "caught" : "no", "-", "-", "-", reason, "-"]
    }
  }

  /// As many as there is time for: the rest is left out after Ctrl-C.
  func verdicts(
    _ mutants: [Mutant], in context: CommandContext
  ) throws(CommandFailure) -> [Verdict] {
    var verdicts: [Verdict] = []
    for mutant in mutants {
      do throws(CommandFailure) {
        verdicts.append(try verdict(of: mutant, in: context))
      } catch {
        guard error.status == .interrupted else { throw error }
        break
      }
    }
    return verdicts
  }

  private func verdict(
    of mutant: Mutant, in context: CommandContext
  ) throws(CommandFailure) -> Verdict {
    if mutant.harness == .memoComparesHashes { return SoundHistories.verdict(of: mutant) }
    let blinded = RaftCheck().blinded(by: mutant)
    let sweep = CheckSweep(
      check: .raft(blinded), seeds: SweepSeeds(campaign: 1), runs: runs, jobs: jobs)
    let floors = SwarmProfile.raftFloors.filter { mutant.lackingFacts.contains($0.fact) }
    let shortfalls = try whole(sweep, in: context).health.shortfalls(of: floors)
    if let first = shortfalls.first {
      return Verdict(mutant: mutant, isCaught: true, reason: first)
    }
    guard let sentinel = mutant.sentinel else {
      return Verdict(mutant: mutant, isCaught: false, reason: "not detected")
    }
    let seesIt = try finds(sentinel, RaftCheck(), in: context)
    let isBlind = try !finds(sentinel, blinded, in: context)
    let escapes = seesIt && isBlind
    return Verdict(
      mutant: mutant, isCaught: escapes,
      reason: escapes ? "\(sentinel.name) is no longer found" : "\(sentinel.name) is still found")
  }

  private func finds(
    _ mutant: Mutant, _ check: RaftCheck, in context: CommandContext
  ) throws(CommandFailure) -> Bool {
    let sweep = CheckSweep(
      check: .raft(check.planting([mutant])), seeds: SweepSeeds(campaign: 1), runs: runs,
      jobs: jobs)
    return try whole(sweep, in: context).failed > 0
  }

  /// A part of a campaign proves nothing here.
  private func whole(
    _ sweep: CheckSweep, in context: CommandContext
  ) throws(CommandFailure) -> SweepSummary {
    let (summary, isInterrupted) = try sweep.perform(in: context)
    if isInterrupted { throw CommandFailure(.interrupted) }
    return summary
  }
}
