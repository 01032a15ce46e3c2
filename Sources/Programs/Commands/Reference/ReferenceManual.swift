import FedsimInvariantCatalogue
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat

/// The entries that `fedsim explain` prints, generated from the scenario schema and the catalogs.
enum ReferenceManual {
  /// The scenario itself, followed by all of its keys, depth first.
  static let keys: [ReferenceEntry] =
    [
      ReferenceEntry(
        kind: .key, name: "scenario", summary: ScenarioSchema.root.summary,
        children: ScenarioSchema.root.fields.map { ($0.key, $0.summary) })
    ] + entries(of: ScenarioSchema.root, below: "")

  static let metrics: [ReferenceEntry] = Metric.allCases.map { metric in
    let entry = metric.entry
    let unit = entry.unit == .rate ? "rate per second" : entry.unit.noun
    return ReferenceEntry(
      kind: .metric, name: metric.rawValue, aliases: entry.aliases, summary: entry.meaning,
      facts: [
        ("Title", entry.title),
        ("Type", entry.kind == .distribution ? "distribution of \(unit)s" : unit),
        ("Labels", entry.labels.map(\.rawValue).joined(separator: ", ")),
      ])
  }

  static let diagnostics: [ReferenceEntry] = DiagnosticCode.allCases.map { code in
    ReferenceEntry(
      kind: .diagnostic, name: code.rawValue, summary: code.explanation,
      facts: [("Severity", code.severity.rawValue)])
  }

  static let invariants: [ReferenceEntry] = InvariantDescription.all.map { invariant in
    ReferenceEntry(
      kind: .invariant, name: invariant.name, summary: invariant.meaning,
      facts: [
        ("Title", invariant.title), ("Class", invariant.kind.rawValue),
      ])
  }

  /// The charts. Some share their name with a key or a topic, so they are looked up in addition.
  static let charts: [ReferenceEntry] = ChartKind.allCases.map { kind in
    ReferenceEntry(
      kind: .chart, name: kind.rawValue, summary: kind.meaning,
      facts: [("Use", "--chart \(kind.rawValue)")])
  }

  static var all: [ReferenceEntry] { keys + metrics + diagnostics + invariants }

  /// Returns the entries called `name`, ignoring case and indexes, or else those whose name ends in
  /// it: `groups.0.heartbeat` and `heartbeat` both find `groups.heartbeat`.
  static func entries(named name: String) -> [ReferenceEntry] {
    let meant = metricsOfHeading(name).flatMap { metric in
      metrics.filter { $0.name == metric.rawValue }
    }
    guard meant.isEmpty else { return meant }
    let parts = name.lowercased().split { ".[]".contains($0) }
    let wanted = parts.filter { $0 != "*" && Int($0) == nil }.joined(separator: ".")
    func entries(where matches: (String) -> Bool) -> [ReferenceEntry] {
      all.filter { ([$0.name] + $0.aliases).contains { matches($0.lowercased()) } }
    }
    let exact = entries { $0 == wanted && $0.contains(".") }
    let own = all.filter { $0.name.lowercased() == wanted }
    return [own, exact].first { !$0.isEmpty }
      ?? entries { !wanted.isEmpty && ".\($0)".hasSuffix(".\(wanted)") }
  }

  /// Returns the metrics that a heading of the table by region can mean, such as "sync max".
  private static func metricsOfHeading(_ name: String) -> [Metric] {
    if name == Metric.downtimeName { return [.regionDowntime, .downtime] }
    guard Metric.named(name) == nil, !all.contains(where: { $0.name.hasSuffix(name) }),
      let reference = try? MetricReference.read(name)
    else { return [] }
    return [reference.metric]
  }

  private static func entries(of object: SchemaObject, below path: String) -> [ReferenceEntry] {
    let cases = object.variants?.cases ?? []
    var entries = object.fields.flatMap { field in
      self.entries(of: field, below: path, values: field.key == object.variants?.key ? cases : [])
    }
    for variant in cases {
      entries.append(
        ReferenceEntry(
          kind: .variant, name: path + variant.value,
          aliases: variant.formerValues.map { path + $0 }, summary: variant.summary,
          facts: [("Use", "\"\(object.variants?.key ?? "")\": \"\(variant.value)\"")],
          children: variant.fields.map { ($0.key, $0.summary) }))
      entries += variant.fields.flatMap { self.entries(of: $0, below: path + variant.value + ".") }
    }
    return entries
  }

  /// Returns the entry of `field`, followed by those of the keys below it.
  private static func entries(
    of field: SchemaField, below path: String, values: [SchemaObject.Case] = []
  ) -> [ReferenceEntry] {
    let objects = field.type.objects
    let entry = ReferenceEntry(
      kind: .key, name: path + field.key, aliases: field.formerKeys.map { path + $0 },
      summary: field.summary,
      facts: [
        ("Type", field.type.reference), ("Default", field.isRequired ? "required" : field.fallback),
        ("Real flag", field.flag),
        (
          "Old values",
          field.formerValues.map { "\"\($0.name)\" for \"\($0.currentName)\"" }.joined(
            separator: ", ")
        ),
      ],
      children: objects.flatMap(\.fields).map { ($0.key, $0.summary) }
        + values.map { ($0.value, $0.summary) })
    return [entry] + objects.flatMap { entries(of: $0, below: entry.name + ".") }
  }
}

extension Metric.Unit {
  fileprivate var noun: String {
    switch self {
    case .duration: "duration"
    case .count: "count"
    case .bytes: "size"
    case .rate: "rate"
    case .ratio: "ratio"
    }
  }
}
