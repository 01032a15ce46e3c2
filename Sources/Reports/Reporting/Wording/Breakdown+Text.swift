import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimStatistics

extension Breakdown {
  /// Returns the sentence that names the main part.
  func sentence(in outcome: Outcome) -> String {
    let subject = subject.text(in: outcome)
    let part = Part(cause, parts.count == 1 ? total : gain)
    let scale = PlainNumber.commonScale(for: [total])
    let cause = part.cause.textWithSetting(in: outcome, scale: unit == .nanoseconds ? scale : nil)
    let isWhole = part.amount >= total - total / 50
    guard unit == .nanoseconds else {
      let share =
        isWhole
        ? (part.amount == total ? "All" : "Almost all")
        : PlainNumber.share(partsPerMillion(part.amount, of: total))
      return "\(share) of the \(subject) \(unit == .count ? "are" : "is") due to \(cause)."
        .capitalizedFirst
    }
    let (whole, own) = (
      PlainNumber.duration(total, in: scale), PlainNumber.duration(part.amount, in: scale)
    )
    guard !isStillBlocked || isWhole else {
      return "\(subject.capitalizedFirst) \(whole), and what still blocks the recovery is \(cause)."
    }
    let share = whole == own ? "all of which" : isWhole ? "almost all of which" : "of which \(own)"
    return "\(subject.capitalizedFirst) \(whole), \(share) is due to \(cause)."
  }

  /// The title of a table or chart of the parts, without its unit.
  func title(in outcome: Outcome) -> String {
    let subject = subject.text(in: outcome)
    return unit == .nanoseconds
      ? "\(subject.capitalizedFirst) \(Quantity.duration.plainText(total))"
      : "Causes of the \(subject)"
  }

  /// The title of a time, followed by the parts that take at least a fiftieth of it.
  func summary(in outcome: Outcome) -> String {
    let notable = parts.filter { $0.amount >= total / 50 }
    let list = notable.map { "\($0.title) \(Quantity.duration.plainText($0.amount))" }
    return "\(title(in: outcome)): \(list.joined(separator: ", "))."
  }
}

extension Breakdown.Part {
  /// The label in tables and charts.
  var title: String {
    switch label {
    case .phrase(let named): named.text
    case .shortName: cause.shortName
    case .component(let factor): factor.name
    case .recorded(let text): text
    case .delaysOnTheWay: "delays on the way"
    case .rareDelays: "rare delays"
    }
  }
}

extension Breakdown.Subject {
  /// Returns a clause that the total time completes, or else the noun for what is counted.
  func text(in outcome: Outcome) -> String {
    func place(_ preposition: String) -> String {
      region.map { " \(preposition) \(outcome.withoutProvider($0))" } ?? ""
    }
    let opening = occasion?.opening(in: outcome) ?? ""
    let atLeast = isLowerBound ? " at least" : ""
    switch kind {
    case .callDowntime: return "calls\(place("in")) fail for\(atLeast)"
    case .apiDowntime: return "\(opening)the API downtime\(place("in")) lasts\(atLeast)"
    case .missingPods: return "lost pods are missing for\(atLeast)"
    case .hubFailover: return "the hub's move of the pods to other clusters takes"
    case .rollout: return "the longest rollout takes"
    case .deadLease: return "a dead holder's lease lasts\(atLeast)"
    case .blockedDeployments(let isEverywhere):
      let clause = isEverywhere ? "nothing can be deployed" : "a cluster or region cannot deploy"
      return "\(clause) for\(atLeast)"
    case .call(let load):
      let called = load.map { " of the load \($0)" } ?? ""
      return "\(opening)the average call\(called)\(place("in")) takes"
    case .requests(let operation, let sample, let layer, let cluster):
      let origin = place("from") + (cluster.map { " to the cluster \($0)" } ?? "")
      return opening + sample.clause(about: operation, layer, origin: origin)
    case .serializableRead: return "\(opening)the average serializable read\(place("from")) takes"
    case .change(let isAverage, let isAmongOthers):
      let target = region == nil && isAmongOthers ? " among the other regions" : place("to")
      let change = isAverage ? "the average change" : "the slowest change"
      guard let occasion, occasion.phase == .normal else {
        return "\(opening)\(change)\(target) takes\(atLeast)"
      }
      // A change in a backlog can still be waiting when the fault begins.
      return "\(change)\(target) made \(occasion.text(in: outcome)) takes\(atLeast)"
    case .failedCalls: return "failed calls\(place("in"))"
    case .failedRequests(let areOfKubectl):
      let time = occasion.map { " " + $0.text(in: outcome) } ?? ""
      return "failed \(areOfKubectl ? "kubectl " : "")requests\(place("in"))\(time)"
    case .lostLeases: return "lost leases"
    case .lostWrites: return "lost writes"
    case .uncopiedChanges: return "changes that are not copied"
    case .emptyLookups: return "empty lookups"
    }
  }
}

extension Breakdown.Subject.Sample {
  fileprivate func clause(
    about operation: Attribution.Operation, _ layer: RequestLayer, origin: String
  ) -> String {
    let name = operation == .watch ? "watch event" : operation == .read ? "read" : operation.noun
    let (noun, scope) = (layer.prefix + name, origin + layer.omission)
    return switch self {
    case .slowest: "the slowest 1% of \(noun)s\(scope) take"
    case .average: "the average \(noun)\(scope) takes"
    case .median(let isOfSeveralSeeds):
      "the median \(noun)\(scope)\(isOfSeveralSeeds ? ", averaged over the seeds," : "") takes"
    }
  }
}

extension RequestLayer {
  /// The words before and after the name of a request that say what its waits cover.
  var prefix: String { self == .client ? "" : self == .etcd ? "etcd " : "API " }
  var omission: String { self == .apiWithoutServer ? " (without the API server's own time)" : "" }
}

extension Occasion {
  /// Returns the words for this time, such as "during the fault".
  func text(in outcome: Outcome) -> String { PeriodWords(outcome, period)[phase] }

  /// Returns those words as the beginning of a clause.
  func opening(in outcome: Outcome) -> String { text(in: outcome) + ", " }
}
