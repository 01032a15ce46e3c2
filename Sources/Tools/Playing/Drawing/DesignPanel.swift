import FedsimDocuments
import FedsimReporting
import FedsimResults
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// Draws the rows of one design.
struct DesignPanel {
  /// How many rows a design gets, from the fewest. Each level adds to the one before.
  enum Detail: CaseIterable, Comparable {
    case compact
    /// Messages have a row for each direction.
    case directions
    /// The members that share a region have an election timer each.
    case timers
    case tallCharts
    /// Those members also have a log each.
    case logs
  }

  private static let tallChartHeight: Int = 3

  let scene: Scene
  let label: String
  let color: Style
  let layout: RegionColumns
  let glyphs: Glyphs
  /// Whether all messages have labels.
  let labelsMessages: Bool
  let detail: Detail

  private var hasTitleRow: Bool {
    scene.lanes.count > 1 || terminalSafe(label).columns > layout.labelWidth
  }

  private var chartHeight: Int { detail >= .tallCharts ? Self.tallChartHeight : 1 }

  /// The number of `lines`, which is much cheaper to compute than they are.
  var height: Int {
    let messageRows = scene.roundTrips == nil ? 0 : detail >= .directions ? 2 : 1
    let chartRows = scene.clients.contains { $0 != nil } ? chartHeight : 0
    let namedRows = (scene.lanes.count > 1 ? 2 : 1) + (scene.objectNames + scene.serviceNames).count
    let laneRows = scene.lanes.map { lane in
      let members = lane.compactMap { $0?.members.count }.reduce(1, max)
      return namedRows + (detail >= .timers ? members : 1) + (detail >= .logs ? members : 1)
    }
    let otherRows = (hasTitleRow ? 1 : 0) + (scene.hiddenClusterCount > 0 ? 1 : 0)
    return messageRows + chartRows + laneRows.reduce(0, +) + otherRows
  }

  var lines: [Line] {
    let title = Span(label, color)
    guard scene.lanes.count > 1 else {
      let lane = scene.lanes.first ?? []
      let members = memberRows(of: lane, label: hasTitleRow ? Span("  members") : title)
      return (hasTitleRow ? [Line([title])] : []) + members + trafficRows + holdingRows(of: lane)
    }
    var lines = [Line([title])] + trafficRows
    for lane in scene.lanes {
      lines.append(row(Span("  cluster"), of: lane) { [Span($0.cluster, .title)] })
      lines += memberRows(of: lane, label: Span("  members")) + holdingRows(of: lane)
    }
    guard scene.hiddenClusterCount > 0 else { return lines }
    let hidden = counted(scene.hiddenClusterCount, "more cluster")
    return lines + [Line("  There is no room for \(hidden).", .faint)]
  }

  private func hasWall(before column: Int) -> Bool {
    column > 0 && scene.disconnections.contains { (column - 1...column).contains($0.column) }
  }

  private func row(_ label: Span, cell: (Int) -> [Span]) -> Line {
    layout.row(label, wall: { hasWall(before: $0) ? Span(glyphs.wall, .harm) : nil }, cell: cell)
  }

  private func row(_ label: Span, of lane: [Scene.Place?], cell: (Scene.Place) -> [Span]) -> Line {
    row(label) { column in lane.dropFirst(column).first?.map(cell) ?? [] }
  }

  /// Returns as many rows as the highest cell needs, with the `label` in the row `labelRow`.
  private func rows(_ label: String, labelRow: Int = 0, cells: [[[Span]]]) -> [Line] {
    (0..<cells.map(\.count).reduce(0, max)).map { index in
      row(Span(index == labelRow ? "  " + label : "")) { cells[$0].dropFirst(index).first ?? [] }
    }
  }

  private func memberRows(of lane: [Scene.Place?], label: Span) -> [Line] {
    let cells = MemberCells(color: color, width: layout.textWidth, glyphs: glyphs)
    let elections = lane.map { $0.map { cells.election(in: $0, listsEach: detail >= .timers) } }
    let logs = lane.map { $0.map { cells.logs(in: $0, listsEach: detail >= .logs) } }
    return [row(label, of: lane, cell: cells.roles)]
      + rows("election", cells: elections.map { $0 ?? [] })
      + rows("log", cells: logs.map { $0 ?? [] })
  }

  // MARK: Messages and latencies

  private var trafficRows: [Line] {
    let chart = LatencyBars(
      color: color, width: layout.textWidth,
      height: chartHeight, glyphs: glyphs)
    let cells = scene.clients.enumerated().map { column, clients in
      let isLost = scene.disconnections.contains { $0.column == column && $0.isLost }
      return clients.map { chart.rows(of: $0, isLost: isLost) } ?? []
    }
    return messageRows + rows(scene.requestNoun, labelRow: chart.height - 1, cells: cells)
  }

  private var messageRows: [Line] {
    let hasSeveralRegions = scene.roundTrips != nil
    guard hasSeveralRegions else { return [] }
    let rightwards = scene.messages.filter { $0.to > $0.from }
    let leftwards = scene.messages.filter { $0.to < $0.from }
    let groups = detail >= .directions ? [rightwards, leftwards] : [scene.messages]
    return groups.enumerated().map { index, messages in
      var row = MessageRow(layout, glyphs, walls: layout.visible.filter(hasWall))
      row.draw(messages, labelsAll: labelsMessages, color: color)
      let label = index == 0 ? "  messages" : ""
      return Line([Span(label.paddedRight(to: layout.labelWidth))] + row.spans)
    }
  }

  // MARK: Objects and services

  private func holdingRows(of lane: [Scene.Place?]) -> [Line] {
    let objects = scene.objectNames.enumerated().map { index, name in
      row(Span("  " + name), of: lane) { object($0.objects[index], isOwner: $0.owns[index]) }
    }
    let services = scene.serviceNames.enumerated().map { index, name in
      row(Span("  " + name), of: lane) {
        service($0.services[index], isExported: scene.isExported[index])
      }
    }
    return objects + services
  }

  private func object(_ period: ObjectHistory.Period?, isOwner: Bool) -> [Span] {
    guard let period else { return [] }
    let value = period.value ?? ObjectHistory.absent
    switch period.condition {
    case .current: return [Span(value), Span(isOwner ? ", owner" : "")]
    case .notShared, .notPlaced: return [Span(period.condition.text, .faint)]
    case .stale:
      let age = (scene.time - SimTime(nanoseconds: period.start)).plainText
      return [Span(layout.fitting(["\(value), stale for \(age)", "\(value), stale"]), .bad)]
    default:
      let condition = period.condition.text
      return [Span(layout.fitting(["\(value), \(condition)", condition]), .harm)]
    }
  }

  private func service(_ period: ObjectHistory.Period?, isExported: Bool) -> [Span] {
    guard let period else { return [] }
    let count = period.value?.split(separator: ObjectHistory.siblingSeparator).count ?? 0
    guard period.condition != .current else {
      guard let listed = period.value else {
        return [Span(isExported ? "not discovered" : "not exported", .faint)]
      }
      let shorter = count > 1 ? ["in \(count) clusters"] : []
      return [Span(layout.fitting(["in \(listed)"] + shorter))]
    }
    var texts = [period.conditionText]
    if let listed = period.value, listed != period.affected {
      texts.insert("in \(listed); \(period.conditionText)", at: 0)
    }
    if let affected = period.affected?.split(separator: ObjectHistory.siblingSeparator).count,
      affected <= count, period.condition != .missing
    {
      texts.append("\(affected) of \(count) \(period.condition.text)")
    }
    return [Span(layout.fitting(texts + [period.condition.text]), .harm)]
  }
}
