import FedsimDocuments
import FedsimFindings
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The tables of a plan for Kubernetes.
extension DesignReport {
  /// The rows that can decide between designs, with their titles in the short table.
  private static let decidingRows: KeyValuePairs<ScoreRow, String> = [
    .cost: "cost per month", .callTail: "call, p99", .writeMedian: "kubectl write, median",
    .rollout: "rollout", .callDowntime: "outage: users down", .dataLoss: "outage: data lost",
    .deployBlocked: "outage: no deploys", .clusterFaultDowntime: "broken cluster: users down",
    .strandedWrites: "split brain: writes lost", .badVersion: "bad version: share of pods",
  ]
  /// Those that are shown even if all designs agree in them.
  private static let essentialRows: [ScoreRow] = [
    .cost, .callDowntime, .dataLoss, .clusterFaultDowntime, .strandedWrites, .badVersion,
  ]

  /// Every row of every design.
  var wholeTable: ScorecardLayout {
    let scores = ScorecardTable(
      cards: designs.map(\.card),
      provider: designs.flatMap(\.trials[0].outcome.regions).commonProvider,
      isComparable: (true, designs.allSatisfy(\.isWhole)))
    return ScorecardLayout(
      scores, names: designs.map(name),
      failureTitle: "Worst trial (\(time(request.outage.nanoseconds)) outage)")
  }

  /// Returns the legend of `shown`, and the table of the rows that decide between them.
  func blocks(of shown: [DesignAssessment], in frame: ReportFrame) -> [ReportBlock] {
    // A design that leaves its users down has few figures, and gives way if there is no room.
    let wanted = shown.filter { own in !own.staysDown || named.contains { $0.kind == own.kind } }
    let ordered = (wanted + shown.filter { $0.kind == .current } + shown).map(\.kind).distinct
    let columns = shown.filter { ordered.prefix(max(3, min(4, wanted.count))).contains($0.kind) }
    var table = ReportTable("")
    table.hasRule = false
    for design in columns {
      let name = name(of: design)
      var column = ReportTable.Column.number(name.text, gap: 2)
      (column.style, column.pageName) = (name.style, name)
      table.add(column)
    }
    for (row, title) in Self.decidingRows {
      let isWanted =
        Self.essentialRows.contains(row) || request.limit(on: row) != nil
        || row == .callTail && request.application.hasDatabase
        || row != .rollout && row != .deployBlocked
          && columns.contains { one in columns.contains { isWorse(one, than: $0, in: row) } }
      guard isWanted, columns.contains(where: { $0.card[row] != nil }) else { continue }
      table.rows.append([Span(title)] + cells(of: columns, in: row))
    }
    return [legendBlock(of: shown, in: frame), .table(table)]
  }

  /// Returns the downtime of the first design in its worst outage of each size, as bars.
  func downtimeBars(in frame: ReportFrame) -> ReportBlock {
    let best = designs[0]
    let worst = DesignEvent.Extent.allCases.map { extent in
      best.worstTrial { $0.kind == .outage && $0.extent == extent }
    }
    let rows = (worst + [best.worstTrial(of: .clusterFault)]).compactMap(\.self).compactMap {
      result in
      result.card[.callDowntime].map {
        (title: result.trial.kind == .outage ? result.trial.title : "a broken cluster", figure: $0)
      }
    }
    let texts = ScoreRow.callDowntime.texts(ofFigures: rows.map(\.figure))
    let longest = Double(max(1, rows.compactMap(\.figure.value).max() ?? 1))
    var table = ReportTable("Downtime of \(best.kind.rawValue) after", labels: rows.map(\.title))
    table.hasRule = false
    table.add(.number(frame.draws ? "" : "users down", gap: 2), texts)
    guard frame.draws else { return .table(table) }
    let room = max(5, min(30, frame.width - 4 - texts.width - max(34, rows.map(\.title).width)))
    let bars = rows.map {
      frame.charset.horizontalBar(Double($0.figure.value ?? 0) / longest, of: room)
    }
    table.add(.text("", gap: 1), cells: bars.map { Span($0, .series(0)) })
    return .table(table)
  }

  private func isWorse(_ one: DesignAssessment, than other: DesignAssessment, in row: ScoreRow)
    -> Bool
  {
    one.card[row] != nil && other.card[row] != nil
      && DesignRanking.separates(one, above: other, in: row)
  }

  /// Returns the figures of a row, in which the worst stand out if any other is clearly better.
  private func cells(of columns: [DesignAssessment], in row: ScoreRow) -> [Span] {
    let texts = row.texts(of: columns.map { $0.card[row].map(\.value) ?? 0 })
    return zip(columns, texts).map { design, text in
      guard let figure = design.card[row] else {
        return Span(design.isCovered ? "n/a" : "not tried", .faint)
      }
      let isWorst =
        figure.value == nil
        || columns.contains { isWorse(design, than: $0, in: row) }
          && !columns.contains { isWorse($0, than: design, in: row) }
      let bound =
        figure.isUnrecovered && figure.value != nil
        ? "over " + text : figure.isUnanswered ? "no answer" : text
      return Span(bound, isWorst ? .harm : .plain)
    }
  }

  // MARK: The sizing

  /// The sizing of the best proposed design with several regions.
  private var sizing: ApplicationSizing {
    (designs.first { [.flux, .stretched].contains($0.kind) } ?? designs.first {
      $0.kind == .oneRegion
    } ?? designs[0])
    .design.sizing
  }

  var sizedRegions: [ApplicationSizing.Region] { sizing.regions }

  /// Returns the role of `site` in the first database; nil if it has none.
  func role(of site: Site) -> String? {
    let services = request.application.services
    guard let index = services.firstIndex(where: \.isDatabase), let storage = sizing.storage[index],
      let position = storage.sites.firstIndex(of: site)
    else { return nil }
    if services[index].replication == .quorum { return position == 0 ? "leader" : "voter" }
    return position == 0 ? "primary" : storage.isSynchronous ? "sync replica" : "replica"
  }

  var sizingSection: ReportSection {
    let (regions, services) = (sizedRegions, request.application.services)
    var table = ReportTable("", labels: ["nodes"])
    for region in regions {
      table.add(.number(request.base.shortName(region.site), gap: 2), [region.nodes.grouped])
    }
    for (index, service) in services.enumerated() where service.replication != .managed {
      table.addRow(["replicas of \(service.name)"] + regions.map { $0.replicas[index].grouped })
    }
    if request.application.hasDatabase {
      table.addRow(["database"] + regions.map { role(of: $0.site) ?? "" })
    }
    let scaled = services.filter { $0.maxReplicas != nil }.map(\.name)
    let note =
      "The proposed designs with several regions run this, and keep calls in their region. "
      + (scaled.isEmpty
        ? "No service has an autoscaler." : "The autoscalers of \(scaled.listed) remain.")
      + (designs.contains { $0.kind == .standby } ? " The design standby starts smaller." : "")
    var section = ReportSection("The application", [.table(table)] + ReportBlock.paragraphs([note]))
    section.titleFormats = ReportFormat.documents
    return section
  }

  // MARK: The details

  func costSentence(of design: DesignAssessment) -> String {
    let cost = design.cost
    let parts = [
      (cost.machines, counted(cost.nodes, "node")),
      (cost.headroom, counted(cost.spareNodes, "spare node")),
      (cost.controlPlanes, "control planes"), (cost.traffic, "traffic"),
    ].filter { $0.0 > 0 }.map { "\(PlainNumber.dollars($0)) for \($1)" }
    return "\(title(of: design.design).capitalizedFirst) (\(design.kind.rawValue)): "
      + "\(PlainNumber.dollars(cost.total))\(parts.isEmpty ? "" : ": \(parts.listed)")."
  }

  func downtimeSentence(of design: DesignAssessment) -> String {
    let outages = design.trials.filter {
      [.outage, .clusterFault].contains($0.trial.kind) && $0.card[.callDowntime] != nil
    }
    let texts = ScoreRow.callDowntime.texts(ofFigures: outages.map { $0.card[.callDowntime] })
    return "\(design.kind.rawValue)\(design.isWhole ? "" : ", tried in part"): "
      + zip(outages, texts).map { "\($1) after \($0.trial.title)" }.listed + "."
  }
}
