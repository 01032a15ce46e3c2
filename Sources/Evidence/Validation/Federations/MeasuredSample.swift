import FedsimScenarioFormat

/// The values that the trials of one set-up measured for one quantity.
struct MeasuredSample: Sendable {
  /// The values in ascending order; never empty.
  private let values: [Double]
  /// Why the quantity is not judged; nil if it is.
  var exemption: Exemption?

  init(_ value: Double, exemption: Exemption?) { (values, self.exemption) = ([value], exemption) }

  /// Keeps the trials without a mark. If there are none, it keeps those that are limited by CPU,
  /// and otherwise all. Returns nil without trials.
  init?(_ trials: [(value: Double, exemption: Exemption?)]) {
    let choices = [
      trials.filter { $0.exemption == nil }, trials.filter { $0.exemption == .cpuLimited }, trials,
    ]
    guard let used = choices.first(where: { !$0.isEmpty }) else { return nil }
    (values, exemption) = (used.map(\.value).sorted(), used[0].exemption)
  }

  /// Reads a value from each trial that has one. Returns nil if none has.
  init?(
    of trials: [MeasuredValue], _ read: (MeasuredValue) throws(MeasurementProblem) -> Double?
  ) throws(MeasurementProblem) {
    var found: [(value: Double, exemption: Exemption?)] = []
    for trial in trials {
      if let value = try read(trial) { found.append((value, try trial.exemption())) }
    }
    self.init(found)
  }

  /// Reads an outcome from each trial, as 1 or 0. An outcome counts even if the trial was limited
  /// by CPU.
  init?(
    outcomesOf trials: [MeasuredValue], _ read: (MeasuredValue) throws(MeasurementProblem) -> Bool
  ) throws(MeasurementProblem) {
    var found: [(value: Double, exemption: Exemption?)] = []
    for trial in trials {
      found.append((try read(trial) ? 1 : 0, try trial.exemption()?.forCounts))
    }
    self.init(found)
  }

  var median: Double { (values[(values.count - 1) / 2] + values[values.count / 2]) / 2 }
  var range: ClosedRange<Double> { values[0]...values[values.count - 1] }

  /// Returns a row that accepts a difference from the median of `share` of it or of `floor`,
  /// whichever is larger.
  func row(
    _ section: String, _ title: String, simulated: Double?, within share: Double,
    or floor: Double = 0
  ) -> ComparisonRow {
    ComparisonRow(
      section: section, title: title, measured: median, simulated: simulated,
      tolerance: max(floor, abs(median) * share), exemption: exemption)
  }

  /// Returns a row that accepts the measured range, and values within 25% of the median.
  func rangeRow(_ section: String, _ title: String, simulated: Double?) -> ComparisonRow {
    ComparisonRow(
      section: section, title: title, measured: median, simulated: simulated,
      tolerance: abs(median) / 4, measuredRange: values.count > 1 ? range : nil,
      exemption: exemption)
  }

  /// Returns a row that accepts each outcome that was measured.
  func outcomeRow(_ section: String, _ title: String, simulated: Bool?) -> ComparisonRow {
    ComparisonRow(
      section: section, title: title, measured: values.reduce(0, +) / Double(values.count),
      simulated: simulated.map { $0 ? 1 : 0 }, tolerance: 0, measuredRange: range, isOutcome: true,
      exemption: exemption)
  }
}
