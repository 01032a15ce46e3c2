import FedsimDocuments
import FedsimExperiments
import FedsimSimKernel

/// Describes a run while it is simulated, in the words of the traces of outages and elections.
package final class RunCommentary {
  package struct Remark: Equatable, Sendable {
    package enum Topic: Sendable { case disruption, harm, other }

    package let time: SimTime
    /// A clause without a full stop, such as "etcd has no leader, and needs an election".
    package let text: String
    package let topic: Topic

    package init(_ text: String, at time: SimTime, _ topic: Topic) {
      (self.time, self.text, self.topic) = (time, text, topic)
    }
  }

  private static let harms: Set<StepKind> = [.cutOff, .leaderless, .noQuorum, .alarm, .splitBrain]
  /// The most faults and steps of which remarks are given.
  private static let maxDisruptions: Int = 100

  private var disruptions: DisruptionLog
  private let tracer: OutageTracer
  private let campaigns: FailedCampaigns

  /// `run` must trace the whole system, and must not have begun.
  package init(_ run: TracedRun) {
    disruptions = DisruptionLog(run.engine.plan)
    tracer = OutageTracer(run, TraceQuery(subject: .outage), from: .zero)
    campaigns = FailedCampaigns(run)
    // A line that stands for several events keeps the time of the first.
    tracer.log.usualGap = .seconds(3)
  }

  package func consume(_ event: RunEvent) {
    campaigns.consume(event)
    if case .raft = event { return }
    disruptions.consume(event)
    tracer.consume(event)
  }

  /// A number that grows with every new remark.
  package var revision: Int {
    let ended = disruptions.all.count { $0.end != nil }
    return tracer.log.begunCount + disruptions.all.count + ended + campaigns.revision
  }

  /// The remarks so far, which are not in the order of their times.
  package var remarks: [Remark] {
    var all: [Remark] = []
    for disruption in disruptions.all.suffix(Self.maxDisruptions) {
      all.append(Remark(disruption.clause, at: disruption.start, .disruption))
      guard let end = disruption.end, end > disruption.start else { continue }
      all.append(Remark(disruption.ending, at: end, .disruption))
    }
    for entry in tracer.log.entries {
      let topic: Remark.Topic = Self.harms.contains(entry.kind) ? .harm : .other
      all.append(Remark(entry.text(entry), at: entry.first, topic))
    }
    return all + campaigns.remarks
  }
}
