import Results
import Text

/// The reasons why operations take as long as they do: tables for writes and linearizable reads,
/// and a sentence for each client region that says what dominates and what would change it.
struct WhyBlock {
  let frame: Frame

  /// For one scenario: a column a client region, for the mean and for the slowest.
  func lines(_ outcome: Outcome) -> [Line] {
    joined(downtime([outcome]) + Attribution.Operation.allCases.map { lines(outcome, $0) })
  }

  private func lines(_ outcome: Outcome, _ operation: Attribution.Operation) -> [Line] {
    let splits = WhySplit.all(of: outcome, operation)
    guard !splits.isEmpty else { return [] }
    let names = PlaceNames(outcome, splits)
    let mean = WhyTable(
      columns: splits.map {
        .init(title: names.sentencePlace($0), parts: $0.mean, floor: $0.floor)
      },
      frame: frame, isOneWay: operation == .watch)
    let slow = WhyTable(
      columns: splits.map { .init(title: names.sentencePlace($0), parts: $0.p99) }, frame: frame)
    let subject = operation.quantity + Self.day(of: [outcome])
    var lines = mean.lines(caption: "Components of the mean \(subject)")
    let troubled = WhySplit.all(of: outcome, operation, .fault)
    for split in splits {
      let fault = troubled.first { $0.cluster == split.cluster && $0.region == split.region }
      let sentences = [
        split.sentence(
          operation, from: names.sentencePlace(split), near: names.region(split)),
        fault.flatMap { split.change(during: $0) },
      ]
      lines += sentences.compactMap(\.self).joined(separator: " ").wrapped(to: frame.width)
        .map { Line($0) }
    }
    lines.append(.blank)
    lines += slow.lines(caption: "Components of the p99 \(subject)")
    return lines
  }

  /// Returns the phase that the tables are about, where there is more than one.
  private static func day(of outcomes: [Outcome]) -> String {
    outcomes.contains { outcome in
      outcome.runs.contains { run in run.phasedAttributions.contains { $0.phase == .normal } }
    } ? " before the fault" : ""
  }

  /// For several scenarios: a column each, over all client regions, and a line a region.
  func lines(_ outcomes: [Outcome]) -> [Line] {
    joined(downtime(outcomes) + Attribution.Operation.allCases.map { lines(outcomes, $0) })
  }

  /// Returns the stages of the downtime for each outcome that has any.
  private func downtime(_ outcomes: [Outcome]) -> [[Line]] {
    outcomes.enumerated().compactMap { index, outcome in
      DowntimeSplit.table(of: ServiceFacts(outcome: outcome), in: frame).map { table in
        let scope = outcomes.count > 1 ? " in \(letter(index)) \(outcome.name)" : ""
        return frame.title("Downtime by stage\(scope) (s)") + table.lines(in: frame.options.width)
      }
    }
  }

  private func lines(_ outcomes: [Outcome], _ operation: Attribution.Operation) -> [Line] {
    let wholes = outcomes.map { WhySplit.whole(of: $0, operation) }
    var columns: [WhyTable.Column] = []
    for (index, whole) in wholes.enumerated() {
      guard let whole else { continue }
      columns.append(
        WhyTable.Column(
          title: "\(letter(index)) \(outcomes[index].name)", style: .series(index),
          parts: whole.mean, floor: whole.floor))
    }
    guard !columns.isEmpty else { return [] }
    let table = WhyTable(columns: columns, frame: frame, isOneWay: operation == .watch)
    return table.lines(
      caption: "Components of the mean \(operation.quantity)\(Self.day(of: outcomes)), all regions")
      + regions(outcomes, operation)
  }

  /// The mean of each client region in each scenario, and what most of it is.
  private func regions(_ outcomes: [Outcome], _ operation: Attribution.Operation) -> [Line] {
    let splits = outcomes.map { WhySplit.all(of: $0, operation) }
    var names: [String] = []
    for split in splits.joined() where !names.contains(split.region) { names.append(split.region) }
    guard names.count > 1 else { return [] }
    let means = splits.joined().map(\.meanTotal)
    let scale = Quantity.duration.scale(for: means, unit: frame.options.timeUnit)
    var table = ReportTable(
      columns: [.init(title: "client region", alignment: .left, preferred: 20)], fills: false)
    for index in outcomes.indices {
      table.columns.append(
        .init(title: "\(letter(index)) mean", preferred: 10, priority: index, style: .series(index))
      )
      table.columns.append(.init(title: "largest part", alignment: .left, gap: 2, priority: index))
    }
    table.rows = names.map { name in
      [ReportTable.Cell(name)]
        + splits.flatMap { own -> [ReportTable.Cell] in
          guard let split = own.first(where: { $0.region == name }) else {
            return [.init("-"), .init("")]
          }
          return [.init(scale.text(split.meanTotal)), .init(Self.mostly(split))]
        }
    }
    return [.blank] + table.lines(in: frame.width)
  }

  private static func mostly(_ split: WhySplit) -> String {
    guard let (cause, time) = WhyCause.dominating(split) else { return "" }
    return "\(split.percent(time))% \(cause.shortName)"
  }
}
