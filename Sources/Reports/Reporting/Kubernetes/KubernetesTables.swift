import FedsimResults

extension KubernetesFacts {
  /// Returns the latencies by verb and region, the events, and their causes. At most `maxUsers`
  /// regions are listed, the slowest ones.
  func blocks(maxUsers: Int) -> [ReportBlock] {
    var events = ReportTable("", preferred: 20)
    events.isFullWidth = true
    events.add(.text("", gap: 2))
    events.add(.text("", gap: 2))
    var rolloutStages: [String] = []
    let isQuiet = !outcome.isDisturbed && !occurs(.nodesNotReady) && !occurs(.managerLeaderless)
    for (index, item) in items.enumerated() {
      let details = item.details.compactMap { title, text in text.map { "\(title) \($0)" } }
      if index < rollouts.count {
        let count = details.count { detail in Self.deliveryStages.contains(where: detail.hasPrefix)
        }
        let parts = [("the change is", details[..<count]), ("all new pods are", details[count...])]
        let stages = parts.filter { !$1.isEmpty }.map {
          " Time until \($0) \($1.joined(separator: ", "))."
        }.joined()
        rolloutStages.append("\(item.title.capitalizedFirst): \(item.value ?? "").\(stages)")
      } else if !isQuiet, !item.isRare || item.value != "none" {
        events.addRow([item.title, item.value ?? "-", details.joined(separator: "; ")])
      }
    }
    (events.columns[0].title, events.columns[1].title) = ("what happens", "how much")
    let why =
      causes.isEmpty
      ? []
      : [
        ReportBlock.group([
          .paragraph("Why, with the keys of `kubernetes` that decide:"), .list(causes),
        ])
      ]
    let middle =
      clusterTable.map { [ReportBlock.table($0)] }
      ?? [.group(ReportBlock.paragraphs(Array(rolloutStages.prefix(maxUsers))))]
      + (events.rows.isEmpty ? [] : [.table(events)])
    return [latencyTable(maxUsers: maxUsers)] + middle + why
  }

  /// The clusters side by side; nil for one cluster, and for more than fit.
  private var clusterTable: ReportTable? {
    guard 2...6 ~= clusters.count else { return nil }
    let rows = clusters.map(\.facts).comparisonRows.filter { $0.cells.contains { $0 != nil } }
    var table = ReportTable("cluster", preferred: 20, labels: rows.map(\.title))
    table.isFullWidth = true
    for (index, cluster) in clusters.enumerated() {
      table.add(.number(cluster.name, gap: 2), rows.map { $0.cells[index] ?? "-" })
    }
    return table
  }

  private func latencyTable(maxUsers: Int) -> ReportBlock {
    let worst = users.enumerated().map { index, user in
      (range(.apiDowntime, user).upperBound, latency(.apiWrite, of: user) ?? 0, -index)
    }.sorted(by: >).prefix(maxUsers).map { -$0.2 }
    let shown = worst.sorted().map { users[$0] }
    var table = ReportTable("kubectl in", preferred: 12, labels: shown.map(name))
    table.caption =
      "Median API latency\(isBeforeFaults ? " before the fault" : "")"
      + (shown.count < users.count
        ? ", in the \(shown.count) worst of \(users.count) regions:" : ":")
    table.isFullWidth = true
    func addColumn(_ title: String, priority: Int = 0, _ time: (Labels) -> Int64?) {
      table.add(
        .number(title, gap: 2, priority: priority),
        shown.map { time($0).map(PlainNumber.duration) ?? "-" })
    }
    for verb in ["get", "list"] { addColumn(verb) { latency(.apiRead, of: $0, verb: verb) } }
    for verb in ["create", "patch", "delete"] {
      addColumn(verb) { latency(.apiWrite, of: $0, verb: verb) }
    }
    if outcome.isDisturbed {
      addColumn("patch in fault", priority: 1) {
        latency(.apiWrite, of: $0, verb: "patch", phase: .fault)
      }
    } else {
      addColumn("patch p99", priority: 1) { latency(.apiWrite, .p99, of: $0, verb: "patch") }
    }
    return .group([.only(.markdown, [.paragraph(table.caption)]), .table(table)])
  }

  /// The note that says how figures combine the seeds; nil for one seed.
  var seedNote: String? {
    outcome.runs.count > 1
      ? "Counts and total times are ranges over the \(outcome.runs.count) seeds. Other times are "
        + "medians over the seeds."
      : nil
  }
}

// Several Kubernetes scenarios side by side.
extension [KubernetesFacts] {
  /// Returns nil unless every outcome has a Kubernetes cluster.
  init?(_ outcomes: [Outcome]) {
    self = outcomes.compactMap(KubernetesFacts.init)
    if count < outcomes.count { return nil }
  }

  /// The rows of the comparison table.
  var comparisonRows: [ComparisonSummaryTable.Row] {
    typealias Row = ComparisonSummaryTable.Row
    let phase = contains(where: \.isBeforeFaults) ? " (no fault)" : ""
    var rows = [
      Row(
        title: "API write, "
          + "median\(phase)", cells: map { $0.latencyText(.apiWrite, verb: "patch") }),
      Row(title: "API read, median\(phase)", cells: map { $0.latencyText(.apiRead, verb: "get") }),
      Row(title: "kubectl apply\(phase)", cells: map { $0.latencyText(.kubectlApply) }),
    ]
    let items = map(\.items)
    let rollouts = flatMap { $0.rollouts.map($0.title) }.distinct
    let isQuiet = allSatisfy {
      !$0.outcome.isDisturbed && !$0.occurs(.nodesNotReady) && !$0.occurs(.managerLeaderless)
    }
    var endOfRollouts = rows.count
    for title in (rollouts + items.joined().map(\.title)).distinct
    where !isQuiet || rollouts.contains(title) {
      defer { if rollouts.contains(title) { endOfRollouts = rows.count } }
      let cells = items.map { $0.first { $0.title == title } }
      guard let any = cells.compactMap(\.self).first,
        !any.isRare || cells.contains(where: { $0?.value != "none" })
      else { continue }
      rows.append(Row(title: title, cells: cells.map { $0?.value }))
      // The stages of a rollout tell the designs apart if one has a hub or Git.
      let isDelivered = cells.contains {
        $0?.details.contains { $0.title == "applied" && $0.text != nil } == true
      }
      for (index, detail) in any.details.enumerated()
      where !rollouts.contains(title)
        || isDelivered && (KubernetesFacts.deliveryStages + ["ready"]).contains(detail.title)
      {
        rows.append(
          Row(
            title: " " + detail.title.replacing(":", with: ""),
            cells: cells.map { $0?.details[index].text }))
      }
    }
    var effects: [Row] = []
    if allSatisfy({ $0.cluster == nil }) {
      if contains(where: { $0.badVersionText != nil }) {
        effects.append(
          Row(title: "bad version deployed to", cells: map { $0.badVersionText ?? "none" }))
      }
      if !isQuiet {
        effects.append(Row(title: "time without deployments", cells: map(\.blockedText)))
        effects.append(Row(title: "cannot be changed", cells: map(\.frozenText)))
      }
      if contains(where: { $0.movedText != nil }) {
        effects.append(Row(title: "hub moves pods after", cells: map(\.movedText)))
      }
    }
    if !isQuiet {
      effects.append(
        Row(title: "time without API writes", cells: map { $0.timeText(.apiDowntime) }))
    }
    rows.insert(contentsOf: effects, at: endOfRollouts)
    return rows
  }

  /// What to keep in mind when one cluster is compared with several; nil for other comparisons.
  var comparisonNote: String? {
    let counts = map(\.clusters.count)
    guard counts.distinct.count > 1, contains(where: \.outcome.isDisturbed),
      !contains(where: { $0.outcome.hasFederation })
    else { return nil }
    return
      "Running pods keep serving without a control plane. A cluster restarts lost pods only on "
      + "its own nodes, so moving them between clusters needs a federation with a hub."
  }
}
