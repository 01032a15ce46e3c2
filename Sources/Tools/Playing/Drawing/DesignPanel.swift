import FedsimDocuments
import FedsimReporting
import FedsimResults
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// Draws the rows of one design.
struct DesignPanel {
  /// The latencies from which a bar has each further height.
  private static let barLimits: [SimDuration] = [5, 10, 30, 100, 300, 1_000, 3_000].map {
    .milliseconds($0)
  }
  /// The columns that the figure beside a chart takes, and the entries that a log shows.
  private static let figureWidth: Int = 10
  private static let logEntries: Int64 = 8

  let scene: Scene
  let label: String
  let color: Style
  let layout: RegionColumns
  let glyphs: Glyphs
  /// Whether all messages have labels, and whether each direction has a row of its own.
  let labelsMessages: Bool
  let separatesDirections: Bool

  var lines: [Line] {
    let title = Span(label, color)
    guard scene.lanes.count > 1 else {
      let (lane, fits) = (scene.lanes.first ?? [], terminalSafe(label).columns <= layout.labelWidth)
      let members = memberRows(of: lane, label: fits ? title : Span("  members"))
      return (fits ? [] : [Line([title])]) + members + trafficRows + holdingRows(of: lane)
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

  // MARK: Members

  private func memberRows(of lane: [Scene.Place?], label: Span) -> [Line] {
    [row(label, of: lane, cell: roles), row(Span("  log"), of: lane, cell: logs)]
  }

  private func style(of role: Scene.Member.Role) -> Style {
    switch role {
    case .leader: color
    case .follower, .learner: .plain
    case .candidate, .preCandidate, .down, .paused, .starting: .harm
    }
  }

  private func roles(of place: Scene.Place) -> [Span] {
    let hub = place.isHub ? ", hub" : ""
    if place.members.count == 1, let member = place.members.first {
      let role = "\(glyphs.symbol(of: member.role)) \(member.role.rawValue)"
      let texts = ["\(role), term \(member.term)\(hub)", "\(role), t\(member.term)\(hub)"]
      return [Span(layout.fitting(texts + ["\(role) t\(member.term)"]), style(of: member.role))]
    }
    let symbols = place.members.map { Span(glyphs.symbol(of: $0.role), style(of: $0.role)) }
    let terms = place.members.map { "\($0.term)" }
    let isUniform = terms.distinct.count == 1
    let text = (isUniform ? " term \(terms[0])" : " terms " + terms.joined(separator: " ")) + hub
    let warning = ", no leader"
    let hasRoom = symbols.count + text.count + warning.count <= layout.textWidth
    return symbols + [Span(text), Span(place.hasLeader || !hasRoom ? "" : warning, .harm)]
  }

  /// Draws the last entries of a single member's log, or else the last index of each member's.
  private func logs(of place: Scene.Place) -> [Span] {
    guard place.members.count == 1, let member = place.members.first else {
      let each = place.members.map {
        ($0.commitIndex < $0.lastIndex ? glyphs.uncommitted : glyphs.committed) + "\($0.lastIndex)"
      }
      let indexes = place.members.map(\.lastIndex).ordered().map(\.grouped)
      let range = [indexes[0], indexes[indexes.count - 1]].distinct.joined(separator: " to ")
      return [Span(layout.fitting([each.joined(separator: " "), range]))]
    }
    let first = max(1, place.highestIndex - Self.logEntries + 1)
    let entries = (first..<first + Self.logEntries).map { index -> String in
      if index <= member.commitIndex { return glyphs.committed }
      if index <= member.lastIndex { return glyphs.uncommitted }
      return index <= place.highestIndex ? glyphs.absent : " "
    }
    let (bar, index) = (entries.joined(), member.lastIndex.grouped)
    let missing = place.highestIndex - member.lastIndex
    guard missing >= Self.logEntries else { return [Span("\(bar) \(index)")] }
    let text = "\(index), \(missing.grouped) behind"
    return [Span(layout.fitting(["\(bar) \(text)", text]), style(of: member.role))]
  }

  // MARK: Messages and latencies

  private var trafficRows: [Line] {
    let hasClients = scene.clients.contains { $0 != nil }
    return messageRows + (hasClients ? [row(Span("  " + scene.requestNoun), cell: chart)] : [])
  }

  private var messageRows: [Line] {
    let hasSeveralRegions = scene.roundTrips != nil
    guard hasSeveralRegions else { return [] }
    let rightwards = scene.messages.filter { $0.to > $0.from }
    let leftwards = scene.messages.filter { $0.to < $0.from }
    let groups = separatesDirections ? [rightwards, leftwards] : [scene.messages]
    return groups.enumerated().map { index, messages in
      var row = MessageRow(layout, glyphs, walls: layout.visible.filter(hasWall))
      row.draw(messages, labelsAll: labelsMessages, color: color)
      let label = index == 0 ? "  messages" : ""
      return Line([Span(label.paddedRight(to: layout.labelWidth))] + row.spans)
    }
  }

  private func chart(of column: Int) -> [Span] {
    guard let clients = scene.clients[column] else { return [] }
    let width = max(1, layout.textWidth - Self.figureWidth)
    let current = [clients.currentSecond].filter { $0 != .idle }
    let seconds = (clients.seconds + current).suffix(width)
    var spans = [Span(String(repeating: " ", count: width - seconds.count))]
    var latest: SimDuration?
    for second in seconds {
      switch second {
      case .idle: spans.append(Span(" "))
      case .unserved: spans.append(Span(glyphs.failure, .harm))
      case .served(let latency):
        latest = latency
        spans.append(Span(glyphs.bars[Self.barLimits.count { $0 <= latency }], color))
      }
    }
    if clients.isUnserved {
      return spans + [Span(clients.isFailing ? " failing" : " no answer", .bad)]
    }
    if seconds.last == .idle,
      scene.disconnections.contains(where: { $0.column == column && $0.isLost })
    {
      return spans + [Span(" lost", .harm)]
    }
    return spans + [latest.map { Span(" " + $0.plainText) } ?? Span(" none", .faint)]
  }

  // MARK: Objects and services

  private func holdingRows(of lane: [Scene.Place?]) -> [Line] {
    let objects = scene.objectNames.enumerated().map { index, name in
      row(Span("  " + name), of: lane) { object($0.objects[index], isOwner: $0.owns[index]) }
    }
    let services = scene.serviceNames.enumerated().map { index, name in
      row(Span("  " + name), of: lane) { service($0.services[index]) }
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

  private func service(_ period: ObjectHistory.Period?) -> [Span] {
    guard let period else { return [] }
    let count = period.value?.split(separator: ObjectHistory.siblingSeparator).count ?? 0
    guard period.condition != .current else {
      guard let listed = period.value else { return [Span("not discovered", .faint)] }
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
