/// A self-contained web page as plain values; `html` renders it.
public struct Page: Sendable {
  public var title: String
  /// The line under the title; empty for none.
  public var question: String
  /// The compared scenarios, whose letters and colors the rest of the page uses.
  public var key: [Name] = []
  /// Problems that a reader must see first, such as an interruption.
  public var alerts: [String] = []
  /// The opening sentence, followed by the paragraphs that come after the tiles.
  public var answer: [String]
  public var tiles: [Tile] = []
  /// The result of the scenarios' expectations. It is an alert if it is bad, and small print
  /// otherwise, because a scenario may well expect downtime.
  public var verdict: Verdict?
  public var sections: [PageSection]
  /// Small print at the end, a paragraph each.
  public var footer: [String]

  public struct Verdict: Sendable {
    public var text: String
    public var isGood: Bool

    public init(_ text: String, isGood: Bool) { (self.text, self.isGood) = (text, isGood) }
  }

  public init(
    title: String, question: String = "", key: [Name] = [], alerts: [String] = [],
    answer: [String], tiles: [Tile] = [], verdict: Verdict? = nil, sections: [PageSection],
    footer: [String] = []
  ) {
    (self.title, self.question, self.key, self.alerts) = (title, question, key, alerts)
    (self.answer, self.tiles, self.verdict) = (answer, tiles, verdict)
    (self.sections, self.footer) = (sections, footer)
  }
}

/// Parts of a page under a heading. A section without parts is left out.
public struct PageSection: Sendable {
  /// Empty for a section that continues the previous one.
  public var title: String
  public var parts: [PagePart]
  /// Whether readers have to open it first.
  public var isFolded: Bool

  public init(_ title: String, isFolded: Bool = false, _ parts: [PagePart]) {
    (self.title, self.isFolded, self.parts) = (title, isFolded, parts)
  }
}

public enum PagePart: Sendable {
  case paragraph(String)
  /// Small print that explains the part before it.
  case note(String)
  case list([String])
  case key([Name])
  /// Preformatted text.
  case verbatim(String)
  case table(PageTable)
  case lines(LineChart)
  /// Charts that are shown side by side where there is room.
  case waterfalls([Waterfall])
  case bars(BarTable)
  case map(MemberMap)
  /// Replays that share one time, and are shown side by side where there is room.
  case replays([Replay])
}
