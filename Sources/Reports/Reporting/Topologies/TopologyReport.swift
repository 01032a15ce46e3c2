import Plans
import Results
import SimKernel
import Statistics
import Text
import Topologies

/// The report of `fedsim plan`: a recommendation, the layouts side by side, and the assumptions.
public struct TopologyReport: Sendable {
  /// The name and version of the JSON document.
  public static let format: String = "fedsim.plan/1"

  let result: PlanResult

  public init(_ result: PlanResult) { self.result = result }

  var request: PlanningRequest { result.request }
  var layouts: [Assessment] { result.layouts }

  /// The names of the one or two layouts that are most worth a closer look.
  public var rivals: [String] { [layouts.first, runnerUp].compactMap { $0?.name } }

  public func text(_ options: ReportOptions) -> String {
    let frame = Frame(options)
    func folded(_ text: String, head: String = "") -> [Line] {
      text.folded(to: frame.width, head: head, indent: head.count).map { Line($0) }
    }
    let legend = layouts.enumerated().flatMap { folded(legendEntry($1), head: "\(letter($0)) ") }
    // The layouts are spread over as many tables as the width needs, so that no column is dropped.
    var perTable = layouts.count
    while perTable > 1, !tables(of: perTable).allSatisfy({ $0.naturalWidth <= frame.width }) {
      perTable -= 1
    }
    let blocks =
      answer.map { folded($0) } + [legend] + tables(of: perTable).map { $0.lines(in: frame.width) }
      + sections.map { title, items in
        [Line(title, .title)] + items.flatMap { folded($0, head: "- ") }
      }
    return Renderer(options: options).text(joined(blocks))
  }

  public func markdown(_ options: ReportOptions) -> String {
    let table = tables(of: layouts.count)[0]
    var text = answer.map { markdownEscaped($0, keepsCode: true) + "\n\n" }.joined()
    text +=
      layouts.enumerated().map { "- **\(letter($0))** \(markdownEscaped(legendEntry($1)))\n" }
      .joined() + "\n"
    text += Markdown.table(
      table.columns.map(\.title), table.rows.map { $0.map(\.text) },
      right: Set(1..<table.columns.count))
    return text
      + sections.map { title, items in
        "\n### \(title)\n\n" + items.map { "- \(markdownEscaped($0, keepsCode: true))\n" }.joined()
      }.joined()
  }

  func legendEntry(_ layout: Assessment) -> String {
    "\(layout.name)\(isRecommended(layout) ? " (recommended)" : ""): "
      + "\(layout.topology.title(for: request))"
  }

  func isRecommended(_ layout: Assessment) -> Bool {
    layout.topology == result.recommended?.topology
  }

  func label(_ layout: Assessment) -> String {
    letter(layouts.firstIndex { $0.topology == layout.topology } ?? 0)
  }

  /// Returns tables with a column for each layout, `count` of them in each.
  func tables(of count: Int) -> [ReportTable] {
    let rows = requirementRows + latencyRows + outageRows + costRows
    return stride(from: 0, to: layouts.count, by: count).map { first in
      let indexes = first..<min(first + count, layouts.count)
      var table = ReportTable(columns: [.init(title: "", alignment: .left)], fills: false)
      table.columns += indexes.map { .init(title: letter($0), gap: 2, style: .series($0)) }
      table.rows = rows.map { title, cell in
        [ReportTable.Cell(title)]
          + indexes.map { cell(layouts[$0]) }.map {
            ReportTable.Cell($0, $0 == "FAIL" ? .bad : .plain)
          }
      }
      return table
    }
  }

  private typealias Row = (title: String, cell: (Assessment) -> String)

  private func section(_ title: String, _ rows: [Row]) -> [Row] {
    [(title, { _ in "" })] + rows.map { (" " + $0, $1) }
  }

  private var requirementRows: [Row] {
    let verdicts = layouts.flatMap(\.verdicts)
    let rows = Assessment.Requirement.allCases.compactMap { requirement -> Row? in
      verdicts.first { $0.requirement == requirement }.map { verdict in
        (
          title(of: verdict),
          { $0.failures.contains { $0.requirement == requirement } ? "FAIL" : "pass" }
        )
      }
    }
    return section("Requirements", rows)
  }

  func title(of verdict: Assessment.Verdict) -> String {
    let limit = verdict.limit ?? 0
    return switch verdict.requirement {
    case .survive:
      request.allowsWaiting ? "other regions survive" : "survives a \(request.survives.rawValue)"
    case .reads: "linearizable reads"
    case .rto: "RTO <= \(durationText(limit))"
    case .rpo: limit == 0 ? "RPO = 0" : "RPO <= \(durationText(limit))"
    case .maxWriteP99: "write p99 <= \(durationText(limit))"
    case .budget: "cost <= \(Self.dollars(limit))"
    case .capacity: "handles the load"
    }
  }

  private var latencyRows: [Row] {
    let order = request.users.indices.sorted {
      (-request.users[$0].weight, $0) < (-request.users[$1].weight, $1)
    }
    func medians(_ values: @escaping (Assessment) -> [Int64?]) -> [Row] {
      order.map { user in
        (
          "from \(request.shortName(request.users[user].site))",
          { values($0)[user].map(PlainNumber.duration) ?? "-" }
        )
      }
    }
    return section(
      "Median write",
      medians(\.writes) + [
        ("p99, slowest region", { $0.writeP99.map(PlainNumber.duration) ?? "-" })
      ])
      + section(
        "Median read",
        medians(\.reads))
  }

  /// Every outage that hits any layout, the one that all scenario files show first.
  var outages: [Outage] {
    layouts.flatMap(\.impacts).map(\.outage).reduce(into: []) {
      if !$0.contains($1) { $0.append($1) }
    }
  }

  private var outageRows: [Row] {
    func text(_ time: Int64?) -> String {
      time.map { $0 == 0 ? "none" : PlainNumber.duration($0) }
        ?? "all \(PlainNumber.duration(request.outage.nanoseconds))"
    }
    let rows = outages.map { outage -> Row in
      (
        outage.title,
        { layout in
          text(layout.impacts.first { $0.outage == outage }.map { layout.downtime(in: $0) } ?? 0)
        }
      )
    }
    let others: Row = ("worst, other regions", { text($0.downtime) })
    return section("Downtime after losing", rows + (request.allowsWaiting ? [others] : []))
  }

  private var costRows: [Row] {
    var rows: [Row] = [
      (
        "lost writes (RPO)",
        { $0.dataLoss.map { $0 == 0 ? "none" : PlainNumber.duration($0) } ?? "unlimited" }
      )
    ]
    if layouts.contains(where: { $0.plan.federation?.conflicts != nil }) {
      rows.append(
        (
          "updates overwritten",
          { $0.plan.federation?.conflicts == nil ? "-" : "\($0.lostUpdates.grouped) seen" }
        ))
    }
    if layouts.contains(where: { $0.plan.federation != nil }) {
      rows.append(
        (
          "replication lag",
          { $0.impacts[0].steadyLag.value(of: .p50).map(PlainNumber.duration) ?? "-" }
        ))
    }
    rows += [
      ("etcd members", { "\($0.memberCount)" }), ("cost per month", { Self.dollars($0.price) }),
    ]
    return section("Price", rows)
  }

  /// Returns the share of the reads of other regions' objects that were stale in a federation, in
  /// parts per million.
  func staleShare(of layout: Assessment) -> Int64? {
    layout.plan.federation == nil ? nil : StaleReadSummary(layout.impacts[0].outcome)?.share
  }

  /// Formats millionths of a dollar, rounded up: "$0.37", "$210".
  static func dollars(_ price: Int64) -> String {
    let cents = price / 10_000 + (price % 10_000 > 0 ? 1 : 0)
    return cents >= 10_000
      ? "$\((cents + 99) / 100)" : "$\(cents / 100).\(String(cents % 100 + 100).dropFirst())"
  }
}

extension ReportTable {
  /// The width at which no cell is cut.
  fileprivate var naturalWidth: Int {
    columns.indices.reduce(-(columns.first?.gap ?? 0)) { sum, index in
      sum + columns[index].gap
        + rows.reduce(columns[index].title.columns) { max($0, $1[index].text.columns) }
    }
  }
}
