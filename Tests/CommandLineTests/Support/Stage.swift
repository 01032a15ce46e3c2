import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands
@testable import fedsim_evidence

/// A terminal that keeps what is written, and a quick simulator: commands run in this process.
final class Stage: Sendable {
  private let output = Mutex<[UInt8]>([])
  private let error = Mutex<[UInt8]>([])
  let surroundings: ProcessEnvironment
  let input: [UInt8]
  let simulator: Simulator
  let interrupt: Interrupt
  let outputResult: Terminal.WriteResult

  init(
    variables: [String: String] = [:], output: ProcessEnvironment.Stream = .pipe,
    error: ProcessEnvironment.Stream = .pipe, input: String = "", simulator: Simulator = .quick,
    interrupt: Interrupt = .never, outputResult: Terminal.WriteResult = .written
  ) {
    surroundings = ProcessEnvironment(variables: variables, output: output, error: error)
    (self.input, self.simulator, self.interrupt) = (Array(input.utf8), simulator, interrupt)
    self.outputResult = outputResult
  }

  var terminal: Terminal {
    Terminal(
      surroundings: surroundings,
      writeOutput: { bytes in
        self.output.withLock { $0 += bytes }
        return self.outputResult
      },
      writeError: { bytes in
        self.error.withLock { $0 += bytes }
        return .written
      },
      readInput: { _ in .success(self.input) })
  }

  @discardableResult
  func run(_ words: String...) -> ExitCode { run(words) }

  @discardableResult
  func run(_ words: [String]) -> ExitCode {
    let (simulator, interrupt) = (simulator, interrupt)
    let evidence = EvidenceProgram { words, terminal in
      Invocation(
        terminal: terminal, simulator: simulator, interrupt: interrupt,
        commands: FedsimEvidence.commands
      ).run(words)
    }
    return Invocation(
      terminal: terminal, simulator: simulator, interrupt: interrupt, evidence: evidence
    ).run(words)
  }

  /// Runs the command with the release build if there is one, and otherwise in this process. The
  /// release build gets only the stage's input, and simulates with the real simulator.
  @discardableResult
  func runFastest(_ words: String...) -> ExitCode { runFastest(words) }

  @discardableResult
  func runFastest(_ words: [String]) -> ExitCode {
    guard Programs.hasRelease else { return run(words) }
    do {
      let result = try Programs.release().run(arguments: words, input: input)
      output.withLock { $0 += result.output }
      error.withLock { $0 += result.errors.utf8 }
      return try XCTUnwrap(ExitCode(rawValue: result.status), result.errors)
    } catch {
      XCTFail("The release build did not run \(words): \(error)")
      return .simulatorBug
    }
  }

  /// What a command is given that runs here, without options.
  func context() throws -> CommandContext {
    CommandContext(
      terminal: terminal, options: try GlobalOptions(ParsedArguments(spec: RunCommand.spec)),
      simulator: simulator, interrupt: interrupt, words: [], evidence: .system)
  }

  /// Everything on standard output.
  var printed: String { String(decoding: output.withLock { $0 }, as: UTF8.self) }
  /// Everything on standard error.
  var complained: String { String(decoding: error.withLock { $0 }, as: UTF8.self) }
}

extension Interrupt {
  static let never = Interrupt(listen: {}, isRaised: { false })
}

extension Simulator {
  /// The real simulator, in the release build if there is one. It cannot be interrupted.
  static let fastest: Simulator = Simulator(
    run: { plan, seed, _ throws(SimulatorBug) in
      do {
        return try plan.simulated(seed: seed).runs[0]
      } catch {
        throw SimulatorBug(scenario: plan.name, seed: seed, reason: "\(error)")
      }
    }, outcome: Simulator.experiments.outcome)

  /// Ends at once; seed n has n failed operations and n ms of write p50.
  static let quick = Simulator(
    run: { plan, seed, control throws(SimulatorBug) in
      SeedResult.made(seed: seed, isComplete: !control.isStopped, plan: plan)
    },
    outcome: Simulator.experiments.outcome)
}

extension SeedResult {
  static func made(seed: UInt64, isComplete: Bool, plan: Plan) -> SeedResult {
    SeedResult(
      seed: seed, digest: String(repeating: "ab", count: 16), isComplete: isComplete, events: 10,
      endTime: plan.duration.nanoseconds,
      records: [
        MetricRecord(metric: .operationsFailed, labels: .none, value: .scalar(Int64(seed)))
      ],
      attributions: [], timeline: [], series: [], violations: [])
  }
}
