import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimText

/// Warns of scenarios whose simulated calls or connections are too few to measure the users'
/// downtime, or the data loss.
struct CallSampling {
  let outcomes: [Outcome]

  var warnings: [String] { lowRate + fewConnections + fewWrites }

  /// The warning that chance has kept the writes of a seed out of most of a replica's lag.
  private var fewWrites: [String] {
    guard let lag = outcomes.unsampledReplicaLag else { return [] }
    return [
      "The promoted replica was \(PlainNumber.duration(lag)) behind, so a database with "
        + "more writes "
        + "than these calls would lose that span. The metric `database.lagAtPromotion` has it."
    ]
  }

  /// The warning that there are too few calls to measure the users' downtime within 15% or 5 s;
  /// empty if there are enough, or if nothing could have failed a call.
  private var lowRate: [String] {
    guard let most = outcomes.uncertaintyOfDowntime else { return [] }
    return [
      "The users make too few calls to measure their downtime, which may be off by "
        + "\(PlainNumber.duration(most)). Multiply `arrivals`, and any `podRate` and "
        + "`connectionCount`."
    ]
  }

  /// The warning that chance decides whether a fault hits any kept connection, or none.
  private var fewConnections: [String] {
    guard outcomes.contains(where: { $0.configuration.has(.tooFewConnections) }) else {
      return []
    }
    return [
      "The users keep so few connections that a lost pod may have none. Run many seeds, or raise "
        + "`connectionCount` to twice the number of pods."
    ]
  }
}
