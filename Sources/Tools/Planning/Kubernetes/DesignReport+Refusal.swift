import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimText

// The verdict of a plan in which no design meets the requirements.
extension DesignReport {
  /// The smallest changes of the requirements with which a design would pass.
  var refusal: [String] {
    let hasLonePod = request.application.services.contains(where: \.isLonePod)
    let reason = cause(in: designs[0]).flatMap { hasLonePod ? nil : $0 }.map {
      "After \(designs[0].worstOutage.trial.title), calls fail in "
        + "\(label(of: designs[0])) \($0)."
    }
    guard !designs.allSatisfy(\.staysDown) else {
      let domain = request.base.survives.rawValue
      let advice: String? =
        designs.allSatisfy { $0.design.workers.count == 1 } && request.base.survives != .zone
        ? "That needs a second \(domain) at least 100 km away. Add one with --regions or "
          + "--matrix, or use --survive zone."
        : reason
          ?? (hasLonePod ? nil : "Try a longer --outage, in which a slow recovery can finish.")
      let extent: DesignEvent.Extent = request.base.survives == .zone ? .zone : .site
      let isAsked =
        designs[0].worstTrial { $0.kind == .outage && $0.extent == extent }?.card[.callDowntime]?
        .value == nil
      let outage = isAsked ? "the loss of a \(domain)" : "every outage"
      return ["No design serves its users again during \(outage).", advice]
        .compactMap(\.self) + remedies
    }
    let advice = ranking.nearMisses.map { design in
      let changes = design.failures(request.limits).map { limit in
        ranking.limit(metBy: design, in: limit.row).map {
          "raise \(limit.option) from \(limit.valueText) to \($0.valueText)"
        } ?? "drop \(limit.option)"
      }
      let hasMargin = design.failures(request.limits).contains {
        design.judgedValue(of: $0.row) != design.worstValue(of: $0.row)
      }
      return "\(label(of: design).capitalizedFirst) passes if you \(changes.listed)"
        + (hasMargin ? ", which includes a safety margin." : ".")
    }
    let isSlow = designs[0].failures(request.limits).contains { $0.row == .callDowntime }
    return ["No design meets all requirements."] + passingPromotion + synchronyAdvice + advice
      + routingSentence
      + (isSlow ? [reason].compactMap(\.self) + remedies : [])
  }

  /// What to try against the causes of the first design's downtime, where an option or a key could
  /// remove them.
  private var remedies: [String] {
    let lone = request.application.services.filter(\.isLonePod).map(\.name)
    guard lone.isEmpty else {
      return [
        lone.count == 1
          ? "Calls need the only pod of \(lone[0]), whose volume cannot move. Give it "
            + "`replication`."
          : "Calls need \(lone.listed), each a single pod whose volume cannot move. Give "
            + "them `replication`."
      ]
    }
    let single = request.application.services.filter {
      $0.isDatabase && $0.replication != .managed && $0.replicas == 1
    }
    guard single.isEmpty else {
      return [
        "Raise `replicas` of \(single.map(\.name).listed), so that a local standby takes over."
      ]
    }
    let kinds = designs[0].worstOutage.outcome.labelValues(.kind, of: .callRootCauses)
    guard request.balancer != .anycast, designs[0].design.workers.count > 1 else { return [] }
    if kinds.contains(Blocker.keptConnection.rawValue), request.connection == .http2 {
      return ["Try --clients http2Pings or --balancer anycast."]
    }
    let isBalancer =
      kinds.contains(CallFailure.staleDNS.rawValue)
      && !kinds.contains(Blocker.promotion.rawValue)
    return isBalancer ? ["Try --balancer anycast, which moves users sooner than DNS."] : []
  }

  /// Returns why calls fail in `design` in its worst outage; nil if no cause was measured.
  func cause(in design: DesignAssessment) -> String? {
    ReportSummary([design.worstOutage.outcome]).causes[0].reason(for: .callDowntime)?.brief
  }
}
