import FedsimResults

// The rows that are derived from each quantity in each period of a run.
extension ScoreRow {
  /// What a derived row measures.
  package struct Measured: Equatable, Sendable {
    package let quantity: ScoreQuantity
    package let period: RunPhase
    /// Whether it is the p99, and not the median or the share.
    package let isTail: Bool

    package var statistic: Statistic { isTail ? .p99 : .p50 }
  }

  /// The derived rows by period, and then by quantity.
  static let derivedRows: [ScoreRow] = {
    var rows: [ScoreRow] = []
    for period in RunPhase.allCases {
      for quantity in ScoreQuantity.allCases {
        // A slow recovery shows in the p99 of requests, and in the longest delay of changes.
        let hasTail = period == .after ? quantity.isRequest : quantity != .staleReads
        for isTail in hasTail ? [false, true] : [false] {
          rows.append(ScoreRow(Measured(quantity: quantity, period: period, isTail: isTail), rows))
        }
      }
    }
    return rows
  }()

  /// Returns the row of the median or share of `quantity` in `period`, or that of its p99.
  package static func of(_ quantity: ScoreQuantity, _ period: RunPhase, isTail: Bool = false)
    -> ScoreRow
  {
    let wanted = Measured(quantity: quantity, period: period, isTail: isTail)
    guard let row = derivedRows.first(where: { $0.measured == wanted }) else {
      preconditionFailure("\(wanted) has no row")
    }
    return row
  }

  /// The median latencies of normal operation, including the delay of watches.
  package static let latencies: [ScoreRow] = ScoreQuantity.allCases
    .filter { $0.isRequest || $0 == .watch }.map { of($0, .normal) }

  package static let callMedian: ScoreRow = of(.call, .normal)
  package static let callTail: ScoreRow = of(.call, .normal, isTail: true)
  package static let readMedian: ScoreRow = of(.read, .normal)
  package static let readTail: ScoreRow = of(.read, .normal, isTail: true)
  package static let serializableReadMedian: ScoreRow = of(.serializableRead, .normal)
  package static let writeMedian: ScoreRow = of(.write, .normal)
  package static let writeTail: ScoreRow = of(.write, .normal, isTail: true)
  package static let updateMedian: ScoreRow = of(.update, .normal)
  package static let watchMedian: ScoreRow = of(.watch, .normal)
  package static let lagMedian: ScoreRow = of(.lag, .normal)
  package static let lagTail: ScoreRow = of(.lag, .normal, isTail: true)
  package static let staleReads: ScoreRow = of(.staleReads, .normal)

  /// Declares the row of `subject`. Its median and its baseline must be among the `earlier` rows.
  private init(_ subject: Measured, _ earlier: [ScoreRow]) {
    func row(in period: RunPhase, isTail: Bool) -> ScoreRow? {
      let wanted = Measured(quantity: subject.quantity, period: period, isTail: isTail)
      return earlier.first { $0.measured == wanted }
    }
    let isShare = subject.quantity == .staleReads
    let isNormal = subject.period == .normal
    // Changes are harmful without any fault if they usually take a second, or a few of them ten.
    let isDelay = isNormal && [.watch, .lag].contains(subject.quantity)
    let least: Int64 = subject.isTail ? 10_000 : 1_000
    self.init(
      subject.id, isShare ? .partsPerMillion : .nanoseconds, subject.title, subject.phrase,
      measured: subject, harm: isDelay ? .atLeast(milliseconds: least) : nil,
      baseline: isNormal ? nil : row(in: .normal, isTail: subject.isTail),
      main: subject.isTail ? row(in: subject.period, isTail: false) : nil, traits: subject.traits,
      clause: subject.clause)
  }
}

extension ScoreRow.Measured {
  /// The name of the statistic in tables.
  package var statisticName: String {
    quantity == .staleReads ? "share" : isTail ? "p99" : "median"
  }

  /// The id in JSON, such as "writeMedianInFault".
  fileprivate var id: String {
    let statistic = quantity == .staleReads ? "" : isTail ? "Tail" : "Median"
    return quantity.rawValue + statistic + ["", "InFault", "After"][period.index]
  }

  /// The label in a table that has a heading for normal operation.
  fileprivate var title: String {
    "\(quantity.noun)\(period == .after ? " afterward" : ""), \(statisticName)"
  }

  fileprivate var phrase: String {
    let name = quantity == .staleReads ? quantity.name : "\(statisticName) \(quantity.name)"
    return name + ["", " during the fault", " after the fault"][period.index]
  }

  fileprivate var traits: [ScoreRow.Trait] {
    switch period {
    case .normal where isTail: quantity == .write ? [] : [.minor]
    case .normal: [.call, .lag, .staleReads].contains(quantity) ? [.essential] : []
    case .fault: quantity == .write && !isTail ? [] : [.minor]
    case .after: [.minor, .shownIfHarmed]
    }
  }

  /// The weight of the row. A p99 counts a fiftieth of a median in a fault, and a median after the
  /// fault half.
  var weight: Double {
    let (normal, inFault) = quantity.weights
    return isTail ? inFault / 50 : [normal, inFault, inFault / 2][period.index]
  }

  /// Returns the clause that states a figure.
  fileprivate func clause(_ words: Phrasing) -> String {
    let isPlain = period == .normal && words.scope.contrast == nil
    let value = words.value + (isPlain ? words.worstPlace : words.scope.contrast ?? "")
    let clients = (words.scope.owner.map { " to \($0)" } ?? "") + (isPlain ? "" : words.place)
    let request = quantity == .write ? words.write : quantity.noun
    let objects = words.isFederation ? "of other regions' objects " : ""
    let clause =
      switch quantity {
      case .staleReads: "\(value) of the reads \(objects)are stale"
      case .watch, .lag: "the \(statisticName) \(quantity.name)\(clients) is \(value)"
      case _ where isTail: "the p99 latency of \(request)s\(clients) is \(value)"
      default: "the median \(request)\(clients) takes \(value)"
      }
    return period == .normal ? clause : "\(words.periods[period]), \(clause)"
  }
}
