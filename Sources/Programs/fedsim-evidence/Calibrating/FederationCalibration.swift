import FedsimCommands
import FedsimExperiments
import FedsimRunner
import FedsimValidation

extension SystemCalibration {
  /// Simulates the trials of `files`, and returns one result for each system that they measure.
  static func federations(
    _ files: [FederationMeasurement], _ work: CalibrationWork
  ) throws(CommandFailure) -> [SystemCalibration] {
    let (trials, seed) = (files.flatMap { file in file.trials.map { (file.name, $0) } }, work.seed)
    let pool = WorkerPool(count: trials.count) { number throws(SimulatorBug) -> [ComparisonRow] in
      do throws(ExperimentError) {
        return try trials[number].1.run(seed: seed)
      } catch {
        throw SimulatorBug(scenario: trials[number].0, seed: seed, reason: "\(error)")
      }
    }
    let (results, isInterrupted) =
      trials.isEmpty
      ? ([], false) : try pool.run(label: "calibrate", threads: work.jobs, in: work.context)
    var rest = results[...]
    let compared = files.map { file in
      defer { rest = rest.dropFirst(file.trials.count) }
      let rows = rest.prefix(file.trials.count).flatMap { $0 ?? [] }
      return ComparedFile(name: file.name, rows: rows, knownMisses: file.knownMisses)
    }
    return MeasuredSystem.allCases.map { system in
      SystemCalibration(
        system: system.rawValue, heading: system.heading,
        files: zip(files, compared).filter { $0.0.system == system }.map(\.1),
        isInterrupted: isInterrupted)
    }
  }
}
