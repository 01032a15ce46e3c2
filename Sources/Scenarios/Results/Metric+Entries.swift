// Shorthands for the rows of the catalogue.
extension Metric {
  func durations(_ title: String, _ meaning: String, _ labels: [LabelName]) -> Entry {
    Entry(
      title: title, meaning: meaning, kind: .distribution, unit: .duration, better: .lower,
      aliases: [], labels: labels)
  }

  func latency(_ title: String, _ meaning: String, _ aliases: [String]) -> Entry {
    Entry(
      title: title, meaning: meaning, kind: .distribution, unit: .duration, better: .lower,
      aliases: aliases, labels: [.cluster, .load, .region])
  }

  func watch(_ title: String, _ meaning: String, _ aliases: [String]) -> Entry {
    Entry(
      title: title, meaning: meaning, kind: .distribution, unit: .duration, better: .lower,
      aliases: aliases, labels: [.cluster, .from, .to])
  }

  func scalar(
    _ title: String, _ meaning: String, _ unit: Unit, _ better: Better,
    _ labels: [LabelName] = [.region]
  ) -> Entry {
    Entry(
      title: title, meaning: meaning, kind: .scalar, unit: unit, better: better,
      aliases: [String(rawValue.split(separator: ".").last ?? "")], labels: labels)
  }
}
