import FedsimDocuments
import FedsimSimKernel
import FedsimText

/// The lines of an outage's story. Events of one kind that follow each other closely share a line.
struct OutageLog {
  enum Layer: Int, CaseIterable {
    case etcd, kubernetes, federation, balancer, database, clients

    var name: String { self == .kubernetes ? "Kubernetes" : "\(self)" }
  }

  struct Entry {
    let layer: Layer
    let kind: StepKind
    /// What distinguishes it from other entries of its kind.
    let key: String
    var first: SimTime
    var last: SimTime
    /// The number of its events, and the different names that they have given.
    var count: Int = 0
    var names: [String] = []
    let text: (Entry) -> String

    /// Returns the number of events with the words that agree with it.
    func counting(_ singular: String, _ plural: String) -> String {
      "\(count.grouped) \(count == 1 ? singular : plural)"
    }
  }

  /// The most entries with one key. A further one takes the place of the last.
  private static let mostRepeats: Int = 20

  /// The longest pause between the events of one entry, unless a caller asks for another.
  var usualGap: SimDuration = .seconds(20)
  private(set) var entries: [Entry] = []
  /// The number of entries that have been begun, including those that others have replaced.
  private(set) var begunCount: Int = 0
  /// The index of the latest entry with each key, and the number of such entries. Never iterated.
  private var latest: [StepKind: [String: (index: Int, repeats: Int)]] = [:]

  /// Adds an event, to the latest entry with its kind and key if that has ended `within` this time.
  mutating func add(
    _ layer: Layer, _ kind: StepKind, key: String, name: String? = nil, at time: SimTime,
    within gap: SimDuration? = nil, text: @escaping (Entry) -> String
  ) {
    var (index, repeats) = latest[kind]?[key] ?? (0, 0)
    if repeats == 0 || time - entries[index].last > gap ?? usualGap {
      let entry = Entry(layer: layer, kind: kind, key: key, first: time, last: time, text: text)
      if repeats < Self.mostRepeats {
        index = entries.count
        entries.append(entry)
      } else {
        entries[index] = entry
      }
      repeats += 1
      begunCount += 1
      latest[kind, default: [:]][key] = (index, repeats)
    }
    entries[index].count += 1
    entries[index].first = min(entries[index].first, time)
    entries[index].last = max(entries[index].last, time)
    if let name, !entries[index].names.contains(name) { entries[index].names.append(name) }
  }

  /// Adds an event that has a line of its own.
  mutating func add(_ layer: Layer, _ kind: StepKind, key: String, at time: SimTime, _ text: String)
  {
    add(layer, kind, key: key, at: time, within: .zero) { _ in text }
  }

  func contains(_ kind: StepKind) -> Bool { entries.contains { $0.kind == kind } }

  /// Returns the steps of `period`. Of a kind that is repeated often, only the ends are drawn.
  func steps(
    in period: ClosedRange<SimTime>, essential: Set<StepKind>, where isWanted: (Entry) -> Bool
  ) -> [Diagram.Step] {
    let inside = entries.filter { period.contains($0.first) && isWanted($0) }
    return inside.enumerated().map { index, entry in
      let alike = inside.indices.filter {
        inside[$0].kind == entry.kind && inside[$0].key == entry.key
      }
      let span = entry.last - entry.first
      var text = entry.text(entry) + (span >= .seconds(2) ? ", over \(span.plainText)" : "")
      if alike.count > 3, index == alike.last {
        text += " (\(latest[entry.kind]?[entry.key]?.repeats ?? alike.count) times in this run)"
      }
      var step = Diagram.Step(entry.kind, text, .event(entry.layer.rawValue), at: entry.first)
      let isFirst = !inside[..<index].contains { $0.kind == entry.kind }
      step.importance =
        alike.dropFirst(2).dropLast().contains(index)
        ? .minor : isFirst && essential.contains(entry.kind) ? .key : .supporting
      return step
    }
  }
}
