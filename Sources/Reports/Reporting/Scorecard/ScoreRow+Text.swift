import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

extension ScoreRow {
  /// Where a figure is printed.
  package enum TextForm {
    case cell
    /// A cell of a table that has little room.
    case compactCell
    case sentence
  }

  /// Returns `values` in one unit. A nil value has no bound.
  package func texts(of values: [Int64?], as form: TextForm = .cell) -> [String] {
    let scale = PlainNumber.commonScale(for: values.compactMap(\.self))
    return values.map { value in
      guard let value else { return declaration.unbounded }
      return switch unit {
      case .microdollars: PlainNumber.dollars(value)
      case _ where value == 0: form == .sentence ? "zero" : "none"
      case .nanoseconds: PlainNumber.duration(value, in: scale)
      case .partsPerMillion: PlainNumber.share(value)
      case .count: value.grouped
      case .bytesPerSecond: Quantity.byteRate.text(value)
      }
    }
  }

  /// Returns `figures` in one unit, and marks each outage that has not ended. An absent figure
  /// counts as zero.
  package func texts(ofFigures figures: [ScoreFigure?], as form: TextForm = .cell) -> [String] {
    zip(figures, texts(of: figures.map { $0.map(\.value) ?? 0 }, as: form)).map { figure, text in
      if figure?.isUnanswered == true {
        return form == .sentence ? "unbounded (no answer)" : "no answer"
      }
      guard figure?.isUnrecovered == true, figure?.value != nil else { return text }
      return switch form {
      case .cell where self == .dataLoss: "\(text) and growing"
      case .sentence where self == .dataLoss: "\(text) and still growing"
      // The change that is still missing need not be the one that has waited longest.
      case .cell where self == .lagLongest: "at least \(text)"
      case .cell: "not recovered after \(text)"
      case .compactCell: "\(text), ongoing"
      case .sentence: "at least \(text) (not recovered)"
      }
    }
  }

  /// Returns the lowest and the highest seed of a total, as in "20 to 28 s"; nil if they look the
  /// same, and for a percentile, which pools the seeds.
  func range(of figure: ScoreFigure) -> String? {
    guard figure.value != nil, figure.statistic.partsPerMillion == nil else { return nil }
    return figure.bySeed.compactMap(\.self).range.flatMap(text(ofRange:))
  }

  /// Returns `values` as in "20 to 28 s"; nil if their ends look the same.
  func text(ofRange values: ClosedRange<Int64>) -> String? {
    let (low, high) = (values.lowerBound, values.upperBound)
    guard text(of: low) != text(of: high) else { return nil }
    if unit == .nanoseconds { return PlainNumber.shortRange(low, high) }
    let start = low == 0 ? "0" : text(of: low)
    return "\(start.last == "%" ? String(start.dropLast()) : start) to \(text(of: high))"
  }

  /// Returns `figure` for a first screen, as a range if it differs between seeds.
  func textWithRange(of figure: ScoreFigure) -> String {
    let range = range(of: figure).map { $0 + (figure.isUnrecovered ? ", ongoing" : "") }
    return range ?? texts(ofFigures: [figure], as: .compactCell)[0]
  }

  /// Returns the title for a table without headings. If `outcome` has a fault, it ends with the
  /// period that the row covers.
  func title(namingPeriodsOf outcome: Outcome?) -> String {
    let name = measured.map { "\($0.quantity.noun), \($0.statisticName)" } ?? title
    let period = measured?.period ?? (self == .traffic ? .normal : nil)
    guard let period, let outcome, outcome.isDisturbed else { return name }
    return "\(name) \(PeriodWords(outcome).label(of: period))"
  }

  /// Returns one value in the unit that suits it.
  func text(of value: Int64?) -> String { texts(of: [value])[0] }
}
