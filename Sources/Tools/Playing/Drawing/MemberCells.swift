import FedsimDocuments
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// Draws the roles, election timers and logs of the members that one cluster has in one region.
struct MemberCells {
  /// The columns that the text beside a timer or a log takes, and the length of the longest bar.
  private static let captionWidth: Int = 13
  private static let longestBar: Int = 16
  private static let shortNameWidth: Int = 4

  let color: Style
  /// The columns of a cell.
  let width: Int
  let glyphs: Glyphs

  private func style(of role: Scene.Member.Role) -> Style {
    switch role {
    case .leader: color
    case .follower, .learner: .plain
    case .candidate, .preCandidate, .down, .paused, .starting: .harm
    }
  }

  private func symbol(of member: Scene.Member) -> Span {
    Span(glyphs.symbol(of: member.role), style(of: member.role))
  }

  private func barLength(in room: Int) -> Int {
    min(max(room - Self.captionWidth, 3), Self.longestBar)
  }

  /// Returns a row for each member, with its short name and the `cell` that fits the rest.
  private func listing(_ place: Scene.Place, cell: (Scene.Member, _ room: Int) -> [Span])
    -> [[Span]]
  {
    let names = place.members.map { terminalSafe($0.shortName).cut(to: Self.shortNameWidth) }
    let nameWidth = names.map(\.columns).reduce(0, max) + 1
    return zip(names, place.members).map { name, member in
      [Span(name.paddedRight(to: nameWidth), .faint)] + cell(member, width - nameWidth)
    }
  }

  // MARK: Roles

  func roles(of place: Scene.Place) -> [Span] {
    let hub = place.isHub ? ", hub" : ""
    if place.members.count == 1, let member = place.members.first {
      let role = "\(glyphs.symbol(of: member.role)) \(member.role.rawValue)"
      let texts = [
        "\(role), term \(member.term)\(hub)", "\(role), t\(member.term)\(hub)",
        "\(role) t\(member.term)",
      ]
      return [Span(texts.first(fitting: width), style(of: member.role))]
    }
    let symbols = place.members.map(symbol)
    let terms = place.members.map { "\($0.term)" }
    let isUniform = terms.distinct.count == 1
    let text = (isUniform ? " term \(terms[0])" : " terms " + terms.joined(separator: " ")) + hub
    let warning = ", no leader"
    let hasRoom = symbols.count + text.count + warning.count <= width
    return symbols + [Span(text), Span(place.hasLeader || !hasRoom ? "" : warning, .harm)]
  }

  // MARK: Elections

  /// Returns the rows with the timers and votes. Unless it `listsEach` member, several members
  /// share a row, which is that of a candidate or else that of the timer that expires first.
  func election(in place: Scene.Place, listsEach: Bool) -> [[Span]] {
    if listsEach, place.members.count > 1 {
      return listing(place) { member, room in
        guard member.timer == nil else { return election(of: member, in: room) }
        return [Span(member.role.rawValue, style(of: member.role))]
      }
    }
    func urgency(of member: Scene.Member) -> (Int, SimDuration) {
      let rank = [.candidate, .preCandidate, .follower, .paused].firstIndex(of: member.role)
      return (rank ?? .max, member.timer?.remaining ?? .zero)
    }
    let shown = place.members.min { urgency(of: $0) < urgency(of: $1) }
    return [shown.map { election(of: $0, in: width) } ?? []]
  }

  private func election(of member: Scene.Member, in room: Int) -> [Span] {
    guard let timer = member.timer else { return [] }
    let length = barLength(in: room)
    let filled = Int(Int64(length) * timer.remaining.nanoseconds / timer.timeout.nanoseconds)
    let captions: [String]
    switch member.ballot {
    case nil: captions = [timer.remaining.plainText]
    case .cast(let candidate): captions = ["voted for \(candidate)"]
    case .counting(let granted, let quorum):
      let nouns = (member.role == .preCandidate ? [" pre-votes"] : []) + [" votes", ""]
      captions = nouns.map { "\(granted) of \(quorum)\($0)" }
    }
    let style = style(of: member.role)
    return [
      Span(String(repeating: glyphs.remaining, count: filled), style),
      Span(String(repeating: glyphs.elapsed, count: length - filled), .faint),
      Span(" " + captions.first(fitting: room - length - 1), style),
    ]
  }

  // MARK: Logs

  /// Returns the rows with the last entries of each log. Unless it `listsEach` member, several
  /// members share a row, which has only their last indexes.
  func logs(in place: Scene.Place, listsEach: Bool) -> [[Span]] {
    if place.members.count == 1 { return [log(of: place.members[0], in: place, room: width)] }
    if listsEach { return listing(place) { log(of: $0, in: place, room: $1) } }
    let each = place.members.map {
      ($0.commitIndex < $0.lastIndex ? glyphs.uncommitted : glyphs.committed) + "\($0.lastIndex)"
    }
    let indexes = place.members.map(\.lastIndex).ordered().map(\.grouped)
    let range = [indexes[0], indexes[indexes.count - 1]].distinct.joined(separator: " to ")
    return [[Span([each.joined(separator: " "), range].first(fitting: width))]]
  }

  private func log(of member: Scene.Member, in place: Scene.Place, room: Int) -> [Span] {
    let length = Int64(barLength(in: room))
    let first = max(1, place.highestIndex - length + 1)
    let entries = (first..<first + length).map { index -> String in
      if index <= member.commitIndex { return glyphs.committed }
      if index <= member.lastIndex { return glyphs.uncommitted }
      return index <= place.highestIndex ? glyphs.absent : " "
    }
    let (bar, index) = (entries.joined(), member.lastIndex.grouped)
    let missing = place.highestIndex - member.lastIndex
    guard missing >= length else { return [Span("\(bar) \(index)")] }
    let text = "\(index), \(missing.grouped) behind"
    return [Span(["\(bar) \(text)", text].first(fitting: room), style(of: member.role))]
  }
}
