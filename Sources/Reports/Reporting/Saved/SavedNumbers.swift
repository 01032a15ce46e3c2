import JSON
import Results

/// A comparison or a sweep that was kept as JSON: its numbers, without the runs behind them.
public struct SavedNumbers {
  private enum Kind {
    case comparison(CompareNumbers)
    case sweep(SweepNumbers)
  }

  private let kind: Kind
  /// What the process ended with.
  public let exitCode: ExitCode

  /// nil for any other document, and for one that lacks what is to be drawn.
  public init?(_ bytes: [UInt8]) {
    guard let document = try? JSONParser.parseStrictly(bytes) else { return nil }
    switch document["format"]?.string {
    case CompareDocument.format:
      guard let numbers = CompareNumbers(document) else { return nil }
      kind = .comparison(numbers)
    case SweepReport.format:
      guard let numbers = SweepNumbers(document) else { return nil }
      kind = .sweep(numbers)
    default: return nil
    }
    let code = document["exitCode"]?.integer.flatMap(Int32.init(exactly:))
    let isInterrupted = document["interrupted"]?.value == .bool(true)
    exitCode = code.flatMap(ExitCode.init(rawValue:)) ?? (isInterrupted ? .interrupted : .done)
  }

  public func text(_ options: ReportOptions) -> String {
    switch kind {
    case .comparison(let numbers): numbers.text(options)
    case .sweep(let numbers): numbers.text(options)
    }
  }

  public func page(_ options: ReportOptions) -> String {
    switch kind {
    case .comparison(let numbers): numbers.page(options)
    case .sweep(let numbers): numbers.page(options, footer: ["Simulated with fedsim."])
    }
  }
}

extension JSONNode {
  /// The texts of a list; nil where one is none.
  var strings: [String]? {
    guard let elements else { return nil }
    let texts = elements.compactMap(\.string)
    return texts.count == elements.count ? texts : nil
  }

  var integer: Int64? {
    if case .number(let text) = value { Int64(text) } else { nil }
  }
}

extension SweepNumbers {
  fileprivate init?(_ document: JSONNode) {
    guard let paths = document["paths"]?.strings, let points = document["points"]?.elements,
      let numbers = points.first?["numbers"]?.elements
    else { return nil }
    let measures = numbers.compactMap { number -> Measure? in
      guard let metric = number["metric"]?.string.flatMap(Metric.init(rawValue:)),
        let statistic = number["statistic"]?.string.flatMap(Statistic.init(rawValue:))
      else { return nil }
      var measure = Measure.number(metric, statistic, .none)
      measure.title = number["title"]?.string ?? measure.title
      return measure
    }
    let rows = points.compactMap { point -> Row? in
      guard let values = point["values"]?.strings, values.count == paths.count,
        let numbers = point["numbers"]?.elements, numbers.count == measures.count
      else { return nil }
      return Row(
        values: values, numbers: numbers.map { $0["value"]?.integer },
        note: point["note"]?.string ?? "")
    }
    guard rows.count == points.count, measures.count == numbers.count else { return nil }
    self.init(
      title: document["title"]?.string ?? "A sweep", paths: paths, measures: measures, rows: rows,
      found: document["answer"]?.strings ?? [], limit: document["limit"]?.integer,
      notes: document["notes"]?.strings ?? [])
  }
}
