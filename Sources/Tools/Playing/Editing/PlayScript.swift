import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// What one key has changed in the scenarios of all designs.
struct WorldChange {
  /// The time at which it takes effect.
  let time: SimTime
  /// The sentence that the list of events shows for it.
  let sentence: String
  /// The edits of each design.
  let edits: [[ScenarioEdit]]
  /// The power of two by which the distances are multiplied from then on; nil if it leaves them.
  var distanceExponent: Int?
}

/// The scenarios of all designs, with the changes that keys have made to them.
struct PlayScript {
  /// The length up to which a run can be extended, and the time that one extension adds.
  static let longestExtended: SimDuration = .seconds(300)
  private static let addedByExtension: SimDuration = .seconds(60)

  let originals: [PlayedScenario]
  /// The short name of each design.
  let labels: [String]
  /// The regions of all designs, by their full and their short names. Each has one column.
  let regions: [String]
  let regionLabels: [String]
  private(set) var duration: SimDuration
  /// The changes in the order of their times.
  private(set) var changes: [WorldChange] = []
  /// The scenarios with all of `changes`.
  private(set) var scenarios: [PlayedScenario] = []

  /// Creates a script in which every design runs for as long as the longest of them.
  init(_ originals: [PlayedScenario]) throws(Refusal) {
    precondition(!originals.isEmpty, "there is nothing to play")
    self.originals = originals
    labels = Self.distinguishingParts(of: originals.map(\.plan.name))
    regions = originals.flatMap { $0.plan.regions.map(\.name) }.distinct
    let provider = regions.commonProvider
    regionLabels = regions.map { String($0.dropFirst(provider.count)) }
    duration = originals.map(\.plan.duration).reduce(.zero, max)
    try readScenarios()
  }

  var end: SimTime { .zero + duration }

  /// Returns the power of two by which keys have multiplied the distances at `time`.
  func distanceExponent(at time: SimTime) -> Int {
    changes.filter { $0.time <= time }.compactMap(\.distanceExponent).last ?? 0
  }

  /// Returns this script with `change` in place of all changes from its time on.
  func adding(_ change: WorldChange) throws(Refusal) -> PlayScript {
    var script = self
    script.changes = changes.filter { $0.time < change.time } + [change]
    try script.readScenarios()
    return script
  }

  /// Returns this script with a longer duration.
  func extended() throws(Refusal) -> PlayScript {
    guard duration < Self.longestExtended else {
      throw Refusal("A run cannot be extended beyond \(Self.longestExtended.plainText).")
    }
    var script = self
    script.duration = min(duration + Self.addedByExtension, Self.longestExtended)
    try script.readScenarios()
    return script
  }

  /// Returns the refusal of a key that the design with this index cannot take, for a `reason` that
  /// is a clause.
  func refusal(by design: Int, _ reason: String) -> Refusal {
    let subject = labels.count == 1 ? "Refused" : "Refused by \(labels[design])"
    return Refusal("\(subject): \(reason).")
  }

  private mutating func readScenarios() throws(Refusal) {
    scenarios = []
    for (design, original) in originals.enumerated() {
      do throws(Refusal) {
        let edits = changes.flatMap { $0.edits[design] }
        scenarios.append(try original.applying(edits, duration: duration))
      } catch {
        throw refusal(by: design, original.plan.outcome(of: []).withoutProvider(error.reason))
      }
    }
  }

  /// Returns two names without the words, separated by hyphens, with which both begin or end.
  private static func distinguishingParts(of names: [String]) -> [String] {
    guard names.count == 2 else { return names }
    var (first, second) = (names[0].split(separator: "-")[...], names[1].split(separator: "-")[...])
    while min(first.count, second.count) > 1 {
      if first.first == second.first {
        (first, second) = (first.dropFirst(), second.dropFirst())
      } else if first.last == second.last {
        (first, second) = (first.dropLast(), second.dropLast())
      } else {
        break
      }
    }
    let parts = [first, second].map { $0.joined(separator: "-") }
    return parts.contains("") || parts[0] == parts[1] ? names : parts
  }
}
