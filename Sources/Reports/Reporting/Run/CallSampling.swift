import FedsimDocuments
import FedsimResults
import FedsimText

/// Finds scenarios whose simulated calls or connections are too few to measure the users' downtime,
/// or the data loss.
struct CallSampling {
  let outcomes: [Outcome]

  var warnings: [String] { lowRate + fewConnections + fewWrites }

  /// The warning that chance has kept the writes of a seed out of most of a replica's lag.
  private var fewWrites: [String] {
    let lags = outcomes.flatMap(\.runs).compactMap { run -> Int64? in
      guard let lag = run.number(.lagAtPromotion), let loss = run.number(.dataLoss) else {
        return nil
      }
      return loss < lag / 2 && lag >= 1_000_000 ? lag : nil
    }
    guard let lag = lags.max() else { return [] }
    return [
      "The promoted replica was \(PlainNumber.duration(lag)) behind, so a database with "
        + "more writes "
        + "than these calls would lose that span. The metric `database.lagAtPromotion` has it."
    ]
  }

  /// The warning that there are too few calls to measure the users' downtime within 15% or 5 s;
  /// empty if there are enough, or if nothing could have failed a call.
  private var lowRate: [String] {
    let uncertain = outcomes.compactMap { outcome -> Int64? in
      func median(_ metric: Metric, _ filter: Labels = .none) -> Int64 {
        let values = outcome.value(metric, .value, filter: filter).present.sorted()
        return values.isEmpty ? 0 : values[values.count / 2]
      }
      guard outcome.isDisturbed || median(.callsFailed) > 0 else { return nil }
      // Reports give the worst load, so another one matters only if it could be worse.
      let downtime = median(.callDowntime)
      let longest = outcome.labelValues(.load, of: .callDowntimeUncertainty).map {
        median(.callDowntime, Labels(.load, $0))
          + median(.callDowntimeUncertainty, Labels(.load, $0))
      }
      let uncertainty = (longest.max() ?? downtime) - downtime
      return uncertainty > max(5_000_000_000, downtime / 100 * 15) ? uncertainty : nil
    }
    guard let most = uncertain.max() else { return [] }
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
