import FedsimCommands
import FedsimExperiments
import FedsimRunner
import FedsimScenarioFormat
import FedsimValidation

extension SystemCalibration {
  /// Simulates those of `models` that measured Kubernetes.
  static func kubernetes(
    _ models: [MeasuredCluster], _ work: CalibrationWork
  ) throws(CommandFailure) -> SystemCalibration {
    var result = SystemCalibration(system: "kubernetes", heading: "a Kubernetes control plane")
    let trials = models.compactMap(KubernetesTrials.init)
    let (batches, seed) = (trials.flatMap { file in file.batches.map { (file, $0) } }, work.seed)
    guard !trials.isEmpty else { return result }
    let pool = WorkerPool(count: batches.count) { number throws(SimulatorBug) -> [ComparisonRow] in
      do throws(ExperimentError) {
        return try batches[number].0.run(batches[number].1, seed: seed)
      } catch {
        throw SimulatorBug(scenario: batches[number].0.name, seed: seed, reason: "\(error)")
      }
    }
    let (results, isInterrupted) = try pool.run(
      label: "calibrate", threads: work.jobs, in: work.context)
    result.isInterrupted = isInterrupted
    var rest = results[...]
    for file in trials {
      let count = file.batches.count
      let rows = rest.prefix(count).flatMap { $0 ?? [] }
      result.files.append(
        ComparedFile(name: file.name, rows: rows, knownMisses: file.knownMisses))
      rest = rest.dropFirst(count)
    }
    return result
  }
}
