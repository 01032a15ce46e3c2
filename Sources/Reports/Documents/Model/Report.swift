/// An output format that has a renderer for `Report`.
package enum ReportFormat: Sendable {
  case terminal, markdown, html, svg

  /// The formats that hold text and tables. An SVG picture holds only charts.
  package static let documents: [ReportFormat] = [.terminal, .markdown, .html]
}

/// The content of a report, as sections of paragraphs, lists, tables and charts.
/// Each `ReportFormat` has a renderer that turns it into text.
package struct Report {
  /// Returns the title, key figures and footer. Only the HTML and SVG renderers call it.
  package var cover: () -> PageCover
  package var sections: [ReportSection]

  package init(cover: @escaping () -> PageCover, sections: [ReportSection]) {
    self.cover = cover
    self.sections = sections
  }

  /// Returns the report as terminal text, Markdown, or a self-contained page or picture.
  package func rendered(in frame: ReportFrame) -> String {
    switch frame.format {
    case .terminal: TerminalRenderer(self, in: frame).text
    case .markdown: MarkdownRenderer.text(of: self)
    case .html: HTMLRenderer(self).text
    case .svg: SVGRenderer.text(of: self)
    }
  }
}

/// The parts of an HTML report that come before and after its sections.
package struct PageCover {
  package var title: String
  /// The line under the title; empty for none.
  package var subtitle: String
  /// The compared scenarios, whose letters and colors the rest of the page uses.
  package var legend: [BadgedName]
  /// Problems that a reader must see first, such as an interruption.
  package var alerts: [String]
  /// The opening sentence, followed by the paragraphs that come after the tiles.
  package var summary: [String]
  /// Whether the opening sentence is a short verdict, which is emphasized.
  var isLeadEmphasized: Bool
  var tiles: [KeyFigureTile]
  /// The pictures and lists between the tiles and the further paragraphs.
  var pictures: [ReportBlock]
  /// The result of the scenarios' expectations; nil if they have none. A failure is shown as an
  /// alert. A success is shown only in the footer, because a scenario that passes may still have
  /// downtime.
  package var verdict: (text: String, hasPassed: Bool)?
  /// The paragraphs of small print at the end of the page.
  package var footer: [String]

  package init(
    title: String, subtitle: String = "", legend: [BadgedName] = [], alerts: [String] = [],
    summary: [String], isLeadEmphasized: Bool = false, tiles: [KeyFigureTile] = [],
    pictures: [ReportBlock] = [], verdict: (text: String, hasPassed: Bool)? = nil,
    footer: [String] = []
  ) {
    self.title = title
    self.subtitle = subtitle
    self.legend = legend
    self.alerts = alerts
    self.summary = summary
    self.isLeadEmphasized = isLeadEmphasized
    self.tiles = tiles
    self.pictures = pictures
    self.verdict = verdict
    self.footer = footer
  }
}

/// A sequence of blocks under a title. A section without blocks is left out.
package struct ReportSection {
  /// The heading; empty for none.
  package var title: String
  /// The formats that show the heading. Other formats show the blocks without it.
  package var titleFormats: [ReportFormat] = [.html]
  /// Whether an HTML page hides the blocks until the reader opens the section.
  var isCollapsed: Bool
  private let content: ReportBlock

  /// Creates a section that appears in `formats`. The blocks are computed only for those formats.
  package init(
    _ title: String = "", in formats: [ReportFormat] = ReportFormat.documents,
    isCollapsed: Bool = false, _ blocks: @autoclosure @escaping () -> [ReportBlock]
  ) {
    (self.title, self.isCollapsed, content) = (title, isCollapsed, .restricted(formats, blocks))
  }

  /// Returns the blocks that appear in `format`.
  package func blocks(in format: ReportFormat) -> [ReportBlock] { content.resolved(for: format) }
}

/// One element of a report. A renderer skips the kinds of block that its format cannot show.
package enum ReportBlock {
  /// Running text in which backticks mark code. Markdown escapes the backticks if `isLiteral`.
  case paragraph(String, isLiteral: Bool = false)
  /// A short paragraph in bold.
  case emphasized(String)
  case list([String])
  /// A list that says what each letter stands for.
  case legend([BadgedName])
  case table(ReportTable)
  /// Blocks that a terminal prints without blank lines between them.
  case group([ReportBlock])
  /// Blocks that appear only in some formats; see `only(_:_:)`.
  case restricted([ReportFormat], () -> [ReportBlock])
  /// Terminal or Markdown output that is included as it is, such as another report.
  case rendered(String)

  /// Lines that are already laid out, such as a chart made of characters (terminal only).
  case lines([Line])

  /// Small print that explains the previous block (HTML only).
  case smallPrint(String)
  /// Preformatted text, such as a scenario file or a chart of characters (not on a terminal).
  case code(String)
  case lineChart(LineChart)
  /// Line charts with the same axes, side by side where a page has room.
  case lineCharts([LineChart])
  case lanes(LaneChart)
  /// Waterfall charts, side by side where there is room (HTML only).
  case waterfalls([WaterfallChart])
  case barTable(BarTable)
  case memberMap(MemberMap)
  case diagram(PageDiagram)
  /// Replays that share one time slider, side by side where there is room (HTML only).
  case replays([ReplayView])

  /// Returns a block whose content is computed and shown only in `format`.
  package static func only(
    _ format: ReportFormat, _ blocks: @autoclosure @escaping () -> [ReportBlock]
  ) -> ReportBlock { .restricted([format], blocks) }

  /// Returns one paragraph for each of `texts` that is not empty.
  package static func paragraphs(_ texts: [String], isLiteral: Bool = false) -> [ReportBlock] {
    texts.filter { !$0.isEmpty }.map { .paragraph($0, isLiteral: isLiteral) }
  }

  /// Returns this block flattened for `format`: a `restricted` block becomes its content or
  /// nothing, and a `group` becomes its members except on a terminal.
  fileprivate func resolved(for format: ReportFormat) -> [ReportBlock] {
    switch self {
    case .restricted(let formats, let blocks):
      return formats.contains(format) ? blocks().flatMap { $0.resolved(for: format) } : []
    case .group(let blocks):
      let members = blocks.flatMap { $0.resolved(for: format) }
      return format == .terminal ? [.group(members)] : members
    default: return [self]
    }
  }
}
