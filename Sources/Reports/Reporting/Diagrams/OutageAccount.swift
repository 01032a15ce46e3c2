import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// What the scorecard of one run says about its outages, for the trace that tells their story.
package struct OutageAccount {
  /// One figure of downtime, in nanoseconds.
  package struct Harm {
    package enum Kind: String {
      case callDowntime, apiDowntime, podsMissingFor, deployBlocked, deployPartlyBlocked
    }

    package let kind: Kind
    package let metric: Metric?
    /// The labels of those whom it concerns.
    package let labels: Labels
    package let time: Int64
    /// That time as the scorecard prints it.
    package let text: String
    package let hasEnded: Bool
    /// The noun for the requests that fail.
    package let request: String
    /// The periods that the run has recorded for it, which not every metric has.
    package let periods: [ExpectRule.Window]
    /// Its cause, such as "because of the partition"; nil if none was measured.
    package let reason: String?
    package let sentence: String
  }

  /// The harms, the most severe first.
  package private(set) var harms: [Harm] = []
  /// The sentences on lost data, and without an outage that on a long replication lag.
  package let losses: [String]
  /// The stages of the downtime of etcd's clients; empty unless there are several.
  package let stages: [String]
  private let causes: MeasuredCauses

  /// Describes the only run of `outcome`, in its worst regions or in `region`.
  package init(_ outcome: Outcome, region: String? = nil) {
    let card = Scorecard(outcome, region: region)
    let causes = MeasuredCauses(outcome, card)
    let statement = Statement(causes: causes, provider: outcome.regions.commonProvider)
    self.causes = causes
    let hasOutage = card.harms.contains { Harm.Kind(rawValue: $0.rawValue) != nil }
    losses =
      ([ScoreRow.dataLoss, .lostWrites, .changesNotCopied]
      + (hasOutage ? [] : [.lagLongest, .lagAmongOthers])).filter(
        card.showsHarm
      ).map {
        VerdictLine($0, statement.claims(about: $0)[0]).brief
      }
    stages = causes.allBreakdowns.filter {
      $0.row == .apiDowntime && $0.isRecovery && $0.hasSeveralParts
    }.map { $0.summary(in: outcome) }
    for row in card.harms {
      guard let kind = Harm.Kind(rawValue: row.rawValue), let worst = card[row] else { continue }
      let calls = row == .callDowntime ? [card.mainCallOutage, card.longestCallOutage] : []
      let claims = calls.compactMap(\.self).distinct.map {
        ($0.downtime, statement.claim(for: DesignFindings(causes).finding(about: $0)))
      }
      for (figure, claim) in claims.isEmpty ? [(worst, statement.claims(about: row)[0])] : claims {
        let record = outcome.runs[0].downtime(behind: figure)
        harms.append(
          Harm(
            kind: kind, metric: figure.metric, labels: record?.labels ?? figure.filter,
            time: figure.value ?? 0,
            text: row.text(of: figure.value), hasEnded: !figure.isUnrecovered,
            request: figure.failingRequest(in: outcome),
            periods: record?.periods ?? [],
            reason: claim.reason?.detailed, sentence: VerdictLine(row, claim).text))
      }
    }
  }

  /// Returns the words for the `Blocker` or `CallFailure` called `name`, with its setting.
  package func words(forCause name: String, service: String = "") -> String {
    let cause =
      service.isEmpty
      ? Blocker(rawValue: name)?.part(0, in: causes.outcome).cause
      : causes.failedCalls(Labels(.service, service).with(kind: name), 0)?.cause
    return cause?.textWithSetting(in: causes.outcome) ?? name
  }

  /// Returns the words for a cause of replication lag, without its setting and with it.
  package func words(for lag: LagCause, lasting time: Int64 = .max)
    -> (plain: String, detailed: String)
  {
    let cause = lag.cause(in: causes.outcome).lasting(time, in: causes.outcome)
    return (cause.text, cause.textWithSetting(in: causes.outcome))
  }

  /// Returns `text` followed by the key of `setting` and its value.
  package func words(_ text: String, with setting: Setting) -> String {
    text + RootCause(.setting(setting), key: setting).remarks(in: causes.outcome, after: nil)
  }
}
