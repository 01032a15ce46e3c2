import Experiments
import Plans
import Results
import ScenarioFormat
import Statistics

/// A whole run of a preset on the clusters hub, a, b and c, which are 20 ms apart.
struct RunTrial {
  let preset: String
  /// Keys of the federation, the load and the faults, as a scenario has them.
  var keys: [String] = []
  var load = RunTrial.writes("1/m", to: 1)
  var faults: [String] = []
  var seconds = 30

  static func writes(_ rate: String, to count: Int) -> String {
    #""from": "hub", "arrivals": { "fixed": "\#(rate)" }, "#
      + #""keys": { "count": \#(count), "exist": true }"#
  }

  static func calls(_ rate: String, from place: String = "a") -> String {
    #""from": "\#(place)", "arrivals": { "fixed": "\#(rate)" }, "#
      + #""operation": "call", "service": "s", "timeout": "1s""#
  }

  static func service(_ keys: String) -> String { #""services": [{ "name": "s", \#(keys) }]"# }

  static func fault(_ kind: String, _ place: String, for seconds: Int, at start: Int = 20) -> String
  {
    let key = kind == "partition" ? "isolate" : kind == "crash" ? "target" : "region"
    return #"{ "at": "\#(start)s", "for": "\#(seconds)s","#
      + #" "kind": "\#(kind)", "\#(key)": "\#(place)" }"#
  }

  var experiment: Experiment {
    let text = """
      { "duration": "\(seconds)s", "warmup": "5s", "regions": [
          { "name": "hub", "rtt": { "a": "20ms", "b": "20ms", "c": "20ms" } },
          { "name": "a", "rtt": { "b": "20ms", "c": "20ms" } },
          { "name": "b", "rtt": { "c": "20ms" } }, "c"],
        "groups": [{ "name": "l", "perRegion": 1, "heartbeat": "400ms", "electionTimeout": "2s" }],
        "federation": { \(keys.map { $0 + ", " }.joined())"preset": "\(preset)" },
        "load": [{ \(load) }], "faults": [\(faults.joined(separator: ", "))] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: preset)
    guard let plan = read.plan else { preconditionFailure("\(text): \(read.diagnostics)") }
    return Experiment(plan: plan)
  }
}

extension Outcome {
  /// Times are in seconds, and infinite where there was none.
  func figure(_ metric: Metric, _ statistic: Statistic = .value, _ labels: Labels.Pair...) -> Double
  {
    let found = value(metric, statistic, filter: Labels(labels)).merged.map { Double($0) }
    return metric.entry.unit == .duration && statistic != .count
      ? (found ?? .infinity) / 1e9 : found ?? 0
  }

  func last(_ kind: String) -> Double { figure(.aftermath, .max, .init(.kind, kind)) }
  func count(_ kind: String) -> Double { figure(.aftermath, .count, .init(.kind, kind)) }

  /// Per cent of the calls that were too quick to have left their region.
  var localCalls: Double {
    let calls = histogram(.callLatency)
    let quick = calls.nonZero.reduce(0) { $1.value < 15_000_000 ? $0 + $1.count : $0 }
    return calls.count == 0 ? .infinity : 100 * Double(quick) / Double(calls.count)
  }
}
