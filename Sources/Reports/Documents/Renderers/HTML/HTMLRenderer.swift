/// Renders a report as one self-contained HTML page. The same report always gives the same bytes.
struct HTMLRenderer {
  /// The maximum size of all sections in bytes, which keeps the whole page under 2 MB.
  private static let maxSectionBytes: Int = 1_900_000

  private let cover: PageCover
  private let sections: [(section: ReportSection, blocks: [ReportBlock])]

  init(_ report: Report) {
    cover = report.cover()
    sections = report.sections.map { ($0, $0.blocks(in: .html)) }.filter { !$0.blocks.isEmpty }
  }

  var text: String {
    let policy = "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'"
    let head = [
      Markup("meta", ["charset": "utf-8"]),
      Markup("meta", ["name": "viewport", "content": "width=device-width, initial-scale=1"]),
      Markup("meta", ["http-equiv": "Content-Security-Policy", "content": policy]),
      Markup("meta", ["name": "color-scheme", "content": "light dark"]),
      Markup("title", truncated(cover.title)), Markup("style", [.verbatim(PageStyle.text)]),
    ]
    let smallPrint = expectationSentences(ifPassed: true) + cover.footer
    let footer = Markup("footer", smallPrint.map { Markup("p", prose: truncated($0)) })
    var body = [MemberMap.symbols, Markup("main", [header] + sectionsWithinLimit + [footer])]
    if sections.flatMap(\.blocks).contains(where: { if case .replays = $0 { true } else { false } })
    {
      body.append(Markup("script", [.verbatim(PageScript.text)]))
    }
    return Markup("html", ["lang": "en"], [Markup("head", head), Markup("body", body)]).document
  }

  private var header: Markup {
    func paragraph(_ text: String, _ cssClass: String? = nil) -> Markup {
      text.isEmpty ? .none : Markup("p", class: cssClass, prose: truncated(text))
    }
    var parts = [
      Markup("h1", prose: truncated(cover.title)), paragraph(cover.subtitle, "question"),
    ]
    if !cover.legend.isEmpty { parts.append(markup(.legend(cover.legend))) }
    parts += (cover.alerts + expectationSentences(ifPassed: false)).map { paragraph($0, "alert") }
    parts += cover.summary.prefix(1).map {
      paragraph($0, cover.isLeadEmphasized ? "lead verdict" : "lead")
    }
    if !cover.tiles.isEmpty {
      parts.append(Markup("dl", class: "tiles", cover.tiles.map(\.markup)))
    }
    parts += cover.pictures.map(markup)
    return Markup("header", parts + cover.summary.dropFirst().map { paragraph($0) })
  }

  /// Returns the sentence about the expectations if their result is `hasPassed`, and else nothing.
  private func expectationSentences(ifPassed hasPassed: Bool) -> [String] {
    guard let verdict = cover.verdict, verdict.hasPassed == hasPassed else { return [] }
    let owner = cover.legend.count > 1 ? "files'" : "file's"
    return ["The scenario \(owner) own checks: \(verdict.text)."]
  }

  /// The sections, with a notice in place of any that would exceed the size limit.
  private var sectionsWithinLimit: [Markup] {
    var remaining = Self.maxSectionBytes
    return sections.map { section, blocks in
      let heading = section.title.isEmpty ? Markup.none : Markup("h2", section.title)
      let whole =
        section.isCollapsed
        ? Markup("details", class: "section", [Markup("summary", [heading])] + blocks.map(markup))
        : Markup("section", [heading] + blocks.map(markup))
      guard whole.byteCount <= remaining else {
        let notice = Markup("p", "This section is left out because it is too large.")
        return Markup("section", [heading, notice])
      }
      remaining -= whole.byteCount
      return whole
    }
  }

  /// Returns the first 1,000 characters of a text of over 4,000 bytes, and any other text as it is.
  private func truncated(_ text: String) -> String {
    text.utf8.count > 4_000 ? text.prefix(1_000) + "…" : text
  }

  private func markup(_ block: ReportBlock) -> Markup {
    switch block {
    case .paragraph(let text, _): Markup("p", prose: text)
    case .emphasized(let text): Markup("p", [Markup("strong", prose: text)])
    case .smallPrint(let text): Markup("p", class: "note", prose: text)
    case .list(let items): Markup("ul", class: "plain", items.map { Markup("li", prose: $0) })
    case .legend(let names): Markup("ul", class: "key", names.map { Markup("li", [$0.markup]) })
    case .code(let text): Markup("pre", ["class": "scroll", "tabindex": "0"], text)
    case .table(let table): table.markup
    case .lineChart(let chart): chart.markup
    case .lineCharts(let charts): Markup("div", class: "columns", charts.map(\.markup))
    case .lanes(let chart): chart.markup
    case .waterfalls(let charts): Markup("div", class: "columns", charts.map(\.markup))
    case .barTable(let table): table.markup
    case .memberMap(let map): map.markup(legendFor: [map.state])
    case .diagram(let diagram): diagram.markup
    case .replays(let replays): Markup("div", class: "columns", replays.map(\.markup))
    case .group, .restricted, .rendered, .lines: .none
    }
  }
}
