import FedsimDocuments
import FedsimText

/// The lines that explain the keys and the symbols.
package struct KeyGuide {
  /// Every key, with what it does.
  package static let keys: [(name: String, effect: String)] = [
    ("1 to 9, Tab", "Select a region. The keys c, k, K, p and g act there."),
    ("c", "Cut the region off, or heal it."),
    ("k, K", "Kill a member, the leader first, or restart it. K kills another."),
    ("p, g", "Put a new value of an object, or get its value."),
    ("d, D", "Double or halve the distances between all regions."),
    ("Space, n", "Pause or go on. n runs to the next event."),
    ("Left, Right", "Go back or ahead. A change discards the later ones."),
    ("-, +", "Slow down to single messages, or speed up."),
    ("e", "Extend the run by a minute, up to five minutes."),
    ("l", "List the events. Up and Down scroll."),
    ("s", "Save the scenarios, which 'fedsim run' repeats."),
    ("?, q", "Show the help, or quit."),
  ]

  let glyphs: Glyphs
  let width: Int

  /// Returns the lines at the bottom of a frame. If it `isBrief`, they name only two keys.
  func footer(regionCount: Int, isBrief: Bool) -> [Line] {
    let exits: [(String, String)] = [("?", "help"), ("q", "quit")]
    let regionKeys = regionCount > 3 ? "Tab" : regionCount > 1 ? "1-\(regionCount)" : "1"
    let world: [(String, String)] = [
      (regionKeys, "region"),
      ("c", "cut or heal"), ("k", "kill or restart"), ("p", "put"), ("g", "get"),
      ("d D", "distance"),
    ]
    let time: [(String, String)] = [
      ("space", "pause"), ("n", "next"), (glyphs.horizontalKeys, "time"), ("- +", "speed"),
      ("l", "events"), ("s", "save"),
    ]
    let full = [world, time + exits].map(line)
    return isBrief || full.contains { $0.columns > width } ? [line(of: exits)] : full
  }

  private func line(of keys: [(name: String, effect: String)]) -> Line {
    let spans = keys.map { [Span($0.name, .title), Span(" " + $0.effect)] }
    return Line(Array(spans.joined(separator: [Span("  ")])))
  }

  /// Returns the page that `?` shows, which names the first object and service of `scenes`.
  func helpPage(for scenes: [Scene]) -> [Line] {
    let roles: [Scene.Member.Role] = [.leader, .follower, .candidate, .learner, .paused, .down]
    let symbols = roles.map { "\(glyphs.symbol(of: $0)) \($0.rawValue)" }
    let entries =
      "\(glyphs.committed) committed, \(glyphs.uncommitted) not yet, or \(glyphs.absent) missing"
    let timer = String(repeating: glyphs.remaining, count: 3) + glyphs.elapsed
    var legend: [(name: String, effect: String)] = [
      ("members", symbols.joined(separator: ", ")),
      ("election", "\(timer) A timer runs down until a heartbeat refills it."),
      ("log", "The last index. An entry is \(entries)."),
      ("messages", "Each goes to the region with the number at its arrow."),
      ("writes", "The median of each second, on a log scale; \(glyphs.failure) no success."),
    ]
    if let object = scenes.flatMap(\.objectNames).first {
      legend.append((object, "An object, with the value that each region holds."))
    }
    if let service = scenes.flatMap(\.serviceNames).first {
      legend.append((service, "A service, with the clusters in which it has been discovered."))
    }
    let marks = "\(glyphs.fault) faults, \(glyphs.present) now, \(glyphs.laterChange) later changes"
    legend.append(("time line", marks))
    // Every footer has the last two keys.
    return (legend + Self.keys.dropLast()).flatMap(lines)
  }

  private func lines(of entry: (name: String, effect: String)) -> [Line] {
    let nameWidth = 13
    return entry.effect.wrapped(to: width - nameWidth).enumerated().map { index, text in
      let name = index == 0 ? terminalSafe(entry.name).cut(to: nameWidth - 1) : ""
      return Line([Span(name.paddedRight(to: nameWidth), .title), Span(text)])
    }
  }
}
