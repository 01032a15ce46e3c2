import FedsimDocuments
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// The events of all designs and the changes that keys have made, in the order of their times.
struct EventList {
  private struct Event {
    let time: SimTime
    /// The design in which it happened; nil for the change of a key.
    let design: Int?
    let text: String
    let style: Style
  }

  private static let timeWidth: Int = 7

  private let labels: [String]
  private let events: [Event]

  init(_ script: PlayScript, _ scenes: [Scene]) {
    let changes = script.changes.filter { $0.time <= scenes.first?.time ?? .zero }
    var events = changes.map { Event(time: $0.time, design: nil, text: $0.sentence, style: .title) }
    let changeTimes = Set(changes.map(\.time))
    for (design, scene) in scenes.enumerated() {
      // The sentence of a key already describes its faults.
      let remarks = scene.remarks.filter {
        $0.topic != .disruption || !changeTimes.contains($0.time)
      }
      events += remarks.map {
        Event(
          time: $0.time, design: design, text: $0.text + ".",
          style: $0.topic == .harm ? .harm : .plain)
      }
    }
    let order = Array(events.indices).ordered { (events[$0].time, $0) < (events[$1].time, $1) }
    (labels, self.events) = (script.labels, order.map { events[$0] })
  }

  /// Returns the lines of the latest events that fit into `rows`.
  func lines(width: Int, rows: Int) -> [Line] {
    var newestFirst: [[Line]] = []
    var room = rows
    for event in events.reversed() {
      let own = lines(of: event, width: width)
      if own.count > room, !newestFirst.isEmpty { break }
      newestFirst.append(Array(own.prefix(room)))
      room -= min(room, own.count)
    }
    return newestFirst.reversed().flatMap { $0 }
  }

  private func lines(of event: Event, width: Int) -> [Line] {
    let time = (event.time.secondsText(decimals: 1) + " s").paddedLeft(to: Self.timeWidth) + "  "
    var head = [Span(time, .faint)]
    if let design = event.design, labels.count > 1 {
      head.append(Span(terminalSafe(labels[design]).cut(to: width / 5) + ": ", .series(design)))
    }
    let indent = Line(head).columns
    return terminalSafe(event.text).wrapped(to: width - indent).enumerated().map { index, text in
      Line(
        (index == 0 ? head : [Span(String(repeating: " ", count: indent))]) + [
          Span(text, event.style)
        ])
    }
  }
}
