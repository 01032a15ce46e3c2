import Commands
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
    let floors = SwarmProfile.raftFloors.filter { mutant.lackingFacts.contains($0.fact) }
    let shortfalls = try campaign(of: blinded, in: context).health.shortfalls(of: floors)
    if let first = shortfalls.first {
      return Verdict(mutant: mutant, isCaught: true, reason: first)
    }
    guard let sentinel = mutant.sentinel else {
      return Verdict(mutant: mutant, isCaught: false, reason: "not detected")
    }
    let seesIt = try campaign(of: RaftCheck().planting([sentinel]), in: context).failed > 0
    let isBlind = try campaign(of: blinded.planting([sentinel]), in: context).failed == 0
    let escapes = seesIt && isBlind
    return Verdict(
      mutant: mutant, isCaught: escapes,
      reason: escapes ? "\(sentinel.name) is no longer found" : "\(sentinel.name) is still found")
  }

  /// Runs a whole campaign of `check`. Throws if it is interrupted, since a part proves nothing.
  private func campaign(
    of check: RaftCheck, in context: CommandContext
  ) throws(CommandFailure) -> SweepSummary {
    let sweep = CheckSweep(
      check: .raft(check), seeds: SweepSeeds(campaign: 1), runs: runs, jobs: jobs)
    let (summary, isInterrupted) = try sweep.perform(in: context)
    if isInterrupted { throw CommandFailure(.interrupted) }
    return summary
  }
}
