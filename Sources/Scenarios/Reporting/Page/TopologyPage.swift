import Pages
import Results
import Text
import Topologies

extension TopologyReport {
  /// The report as one page.
  public func page(_ options: ReportOptions) -> String {
    let legend = layouts.enumerated().map { "\(letter($0)) \(legendEntry($1))" }
    let table = tables(of: layouts.count)[0].onPage()
    let users = CompareAnswer.list(request.users.map { request.shortName($0.site) })
    return Page(
      title: "Where to run the control plane",
      question: "For users in \(users), surviving the loss of a \(request.survives.rawValue).",
      answer: answer,
      sections: [PageSection("", [.list(legend), .table(table)])]
        + sections.map { PageSection($0, [.list($1)]) },
      footer: PageParts.footer(layouts.map(\.impacts[0].outcome))
    ).html()
  }
}
