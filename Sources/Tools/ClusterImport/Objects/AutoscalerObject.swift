import FedsimJSON

/// A HorizontalPodAutoscaler.
struct AutoscalerObject {
  /// Its workload.
  let target: ObjectName
  let minReplicas: Int
  /// Nil if the object has no valid limit.
  let maxReplicas: Int?
  /// The utilization of the requested CPU that it aims at, in percent; nil if it has none.
  let utilization: Int?
  /// Whether more calls would raise any of its metrics. They do not raise the use of memory.
  let followsCalls: Bool
  /// The settings that a scenario cannot express.
  private(set) var ignored: [String] = []

  init(namespace: String, spec: JSONNode) {
    func number(_ node: JSONNode?) -> Int? {
      node?.wholeNumber.flatMap { 1...10_000 ~= $0 ? $0 : nil }
    }
    target = ObjectName(spec["scaleTargetRef"]?["name"]?.text ?? "", in: namespace)
    minReplicas = number(spec["minReplicas"]) ?? 1
    maxReplicas = number(spec["maxReplicas"])
    let metrics = (spec["metrics"]?.elements ?? []).map {
      $0["resource"] ?? $0["containerResource"]
    }
    let targets = metrics.map { metric -> Int? in
      guard metric?["name"]?.text == "cpu" else { return nil }
      return number(metric?["target"]?["averageUtilization"] ?? metric?["targetAverageUtilization"])
    }
    utilization =
      number(spec["targetCPUUtilizationPercentage"]) ?? targets.compactMap(\.self).first
      ?? (metrics.isEmpty ? 80 : nil)
    followsCalls = metrics.isEmpty || metrics.contains { $0?["name"]?.text != "memory" }
    if !followsCalls {
      ignored.append("an autoscaler on memory, which calls do not raise; only its minimum applies")
    } else if targets.contains(nil) {
      ignored.append("an autoscaler's metric other than the utilization of CPU")
    }
    if followsCalls, spec["behavior"]?.members?.isEmpty == false {
      ignored.append("an autoscaler's behavior; it scales at the default pace")
    }
  }
}
