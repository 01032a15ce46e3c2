import FedsimFederationSubject
import FedsimRaftSubject
import FedsimSwarm
import FedsimTestSupport
import Foundation
import XCTest

/// Checks that the default campaign of `fedsim check` finds every mutant. The seed that exposed a
/// mutant last time is tried first, and the campaign is searched only if that trial now passes.
final class MutantReplayTests: XCTestCase {
  private static let path: String = "Tests/CommandLineTests/testdata/mutant-seeds.txt"

  /// A mutant, with the options of `fedsim check` that run a trial with it and without it.
  private struct Subject {
    let name: String
    let mutated: String
    let correct: String
  }

  private var subjects: [Subject] {
    Catalogue.all.filter { !$0.id.hasPrefix("G") }.map {
      Subject(name: $0.name, mutated: "--mutant \($0.name)", correct: "")
    }
      + FederationOptions.Strategy.allCases.compactMap { strategy in
        strategy.sound.map {
          Subject(
            name: strategy.rawValue, mutated: "--federation \(strategy.rawValue)",
            correct: "--federation \($0.rawValue)")
        }
      }
  }

  func testEveryMutantIsCaught() throws {
    let programs = try Programs.release()
    let campaign = (0..<2_000).map { String(SweepSeeds(campaign: 1).seed($0)) }
    let recorded = try Repository.text(of: Self.path).split(separator: "\n").map {
      $0.split(separator: " ").map(String.init)
    }
    var (lines, correctTrials): ([String], Set<String>) = ([], [])
    for subject in subjects {
      let known = recorded.first { $0[0] == subject.name && campaign.contains($0[1]) }?[1]
      let search = try programs.run(
        """
        for seed in \(known ?? "") \(campaign.joined(separator: " ")); do
          fedsim check --seed $seed --shrink 0 \(subject.mutated) >/dev/null
          case $? in 0 | 4) ;; 2) printf $seed; exit 0 ;; *) exit 1 ;; esac
        done
        exit 1
        """)
      guard search.status == 0 else {
        XCTFail("\(subject.name) is not found. \(search.output)")
        continue
      }
      lines.append("\(subject.name) \(search.output)\n")
      correctTrials.insert("fedsim check --seed \(search.output) \(subject.correct)")
    }
    for command in correctTrials.sorted() {
      XCTAssertEqual(try programs.run(command).status, 0, "`\(command)` fails without a mutant.")
    }
    XCTAssertGreaterThanOrEqual(lines.count, 137)
    if Pinned.isUpdating { try Pinned.write(lines.joined(), to: Self.path) }
  }

  /// A mutant of the test harness shows only in a whole campaign, so no single seed exposes it.
  func testEveryMutantOfTheHarnessIsCaught() throws {
    let names = Catalogue.all.filter { $0.id.hasPrefix("G") }.map { "--mutant \($0.name)" }
    let length = LongRun.isSample ? "--runs 20" : ""
    let result = try Programs.release().run(
      "fedsim check --mutants \(names.joined(separator: " ")) \(length)")
    XCTAssertEqual(result.status, 0, result.output)
    XCTAssertTrue(result.output.hasSuffix("5 of 5 mutants found\n"), result.output)
  }
}
