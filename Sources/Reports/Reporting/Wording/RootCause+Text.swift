import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimText

/// The words for a cause. They are printed, and never compared.
struct CauseWords: ExpressibleByStringInterpolation {
  /// Those whose behavior is the cause, such as "clients"; nil if `phrase` is a noun phrase.
  private(set) var agents: String?
  /// The noun phrase, or what the `agents` do.
  var phrase: String

  init(stringLiteral phrase: String) { self.phrase = phrase }

  init(_ phrase: String) { self.phrase = phrase }

  /// Creates the words for a cause in which `agents` do what `predicate` says.
  init(agents: String, _ predicate: String) { (self.agents, phrase) = (agents, predicate) }

  var text: String { agents.map { "\($0) that \(phrase)" } ?? phrase }
}

extension RootCause {
  /// The name of the affected service, or the words for several.
  private var owner: String {
    guard affected.count > 1 else { return affected.first ?? "" }
    let shown =
      affected.count > 5 ? affected.prefix(4) + ["\(affected.count - 4) other services"] : affected
    return "each of \(shown.listed)"
  }

  private var wordsWithoutEffect: CauseWords {
    detail?.words(service: owner) ?? kind.words(service: owner)
  }

  private var words: CauseWords {
    var words = wordsWithoutEffect
    switch effect {
    case .readOnly: words.phrase += ", which makes \(owner) read-only"
    case .noRepair: words.phrase += ", so that Kubernetes cannot repair \(owner)"
    case .pendingPods: words.phrase += ", so that its pods stay Pending"
    case .newLeaseGivenUp: words.phrase += " (a new lease is given up after 5 s)"
    case nil: break
    }
    return words
  }

  /// A noun phrase, such as "the round trip to the leader".
  var text: String { words.text }

  /// A shorter phrase for the verdict; nil if `text` serves there too.
  var brief: String? { effect == .readOnly || effect == .noRepair ? wordsWithoutEffect.text : nil }

  /// A label of a few words for a table or a chart.
  var shortName: String {
    switch (detail, kind) {
    case (.blocked(let blocker, let blockage), _): blocker.words(blockage, service: owner).title
    case (.leg(.hop, let region, _), _): "trip to \(owner) in \(region)"
    case (_, .leg(let leg)): leg == .commit ? "commit in \(owner)" : "trip to the cluster"
    case (_, .blocker(let blocker)): blocker.words(.unknown, service: owner).title
    case (_, .pod(let stage)): stage.words.title
    case (_, .failover(let stage)): stage.wordsOfWait.title
    case (_, .rollout(let stage)): stage.words.title
    case (_, .unstableLeader): "etcd elections"
    case (_, .apiServerTrip): "trip to API server"
    case (_, .rangeTime): "range"
    case (_, .latency(.clientTrip)): "trip"
    case (_, .unexplainedTime): "other"
    default: text
    }
  }

  /// Returns the text followed by the setting, with its value if the outcome has one. A duration is
  /// given in `scale`, so that its sentence has only one unit.
  package func textWithSetting(in outcome: Outcome, scale: Quantity.Scale? = nil) -> String {
    text + remarks(in: outcome, scale: scale, after: nil)
  }

  /// The words that give this cause in a sentence, from "because" on.
  var explanation: String {
    words.agents.map { "because \($0) \(words.phrase)" } ?? "because of \(words.phrase)"
  }

  /// Returns the `note` and the setting in parentheses, after a space; empty if there is neither.
  func remarks(in outcome: Outcome, scale: Quantity.Scale? = nil, after note: String?) -> String {
    let notes = [note, settingWithValue(in: outcome, scale: scale)].compactMap(\.self)
    return notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))"
  }

  private func settingWithValue(in outcome: Outcome, scale: Quantity.Scale?) -> String? {
    switch control(in: outcome) {
    case nil: nil
    case .provider: "the provider sets this"
    case .key(let key, let value?, let duration):
      if let scale, let duration {
        duration < scale.size / 10
          ? "`\(key)`" : "`\(key)` is \(PlainNumber.duration(duration, in: scale))"
      } else {
        "`\(key)` is \(value == "0ns" ? "0s" : value)"
      }
    case .key(let key, nil, _): "`\(key)`"
    }
  }
}
