extension Page {
  /// The page as one file that needs no other: the same values give the same bytes.
  public func html() -> String {
    let head = Markup(
      "head", [:],
      [
        Markup("meta", ["charset": "utf-8"]),
        Markup("meta", ["name": "viewport", "content": "width=device-width, initial-scale=1"]),
        Markup(
          "meta",
          [
            "http-equiv": "Content-Security-Policy",
            "content": "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'",
          ]),
        Markup("meta", ["name": "color-scheme", "content": "light dark"]),
        Markup("title", Self.cut(title)), Markup("style", [:], [.verbatim(PageStyle.text)]),
      ])
    let body = [MemberMap.symbols, Markup("main", [:], [header] + fitting + [end])]
    let script = hasReplay ? [Markup("script", [:], [.verbatim(PageScript.text)])] : []
    return Markup("html", ["lang": "en"], [head, Markup("body", [:], body + script)]).document
  }

  private var header: Markup {
    func paragraph(_ text: String, _ name: String? = nil) -> Markup {
      text.isEmpty ? .none : Markup("p", ["class": name], [.prose(Self.cut(text))])
    }
    return Markup(
      "header", [:],
      [Markup("h1", [:], [.prose(Self.cut(title))]), paragraph(question, "question")]
        + (key.isEmpty ? [] : [PagePart.key(key).markup])
        + (alerts + verdictText(ifGood: false)).map { paragraph($0, "alert") }
        + answer.prefix(1).map { paragraph($0, "lead") }
        + (tiles.isEmpty ? [] : [Markup("dl", ["class": "tiles"], tiles.map(\.markup))])
        + answer.dropFirst().map { paragraph($0) })
  }

  private func verdictText(ifGood isGood: Bool) -> [String] {
    guard let verdict, verdict.isGood == isGood else { return [] }
    return ["The scenario \(key.count > 1 ? "files'" : "file's") own checks: \(verdict.text)."]
  }

  /// What no page grows beyond, with room for its head and script.
  private static let mostBytes = 1_900_000

  /// The sections as far as there is room; what is left out is said.
  private var fitting: [Markup] {
    var room = Self.mostBytes
    return sections.filter { !$0.parts.isEmpty }.map { section in
      let whole = self.section(section)
      if whole.size > room {
        return self.section(
          PageSection(
            section.title, [.paragraph("This section is left out because it is too large.")]))
      }
      room -= whole.size
      return whole
    }
  }

  private func section(_ section: PageSection) -> Markup {
    let parts = section.parts.map(\.markup)
    if section.isFolded {
      let summary = Markup("summary", [:], [Markup("h2", section.title)])
      return Markup("details", ["class": "section"], [summary] + parts)
    }
    return Markup(
      "section", [:], (section.title.isEmpty ? [] : [Markup("h2", section.title)]) + parts)
  }

  private var end: Markup {
    let lines = verdictText(ifGood: true) + footer
    return Markup("footer", [:], lines.map { PagePart.paragraph(Self.cut($0)).markup })
  }

  /// Text that is shown whatever its length, as far as anybody would read it.
  private static func cut(_ text: String) -> String {
    text.utf8.count > 4_000 ? text.prefix(1_000) + "…" : text
  }

  private var hasReplay: Bool {
    sections.contains { section in
      section.parts.contains { if case .replays = $0 { true } else { false } }
    }
  }
}

extension PagePart {
  var markup: Markup {
    switch self {
    case .paragraph(let text): Markup("p", [:], [.prose(text)])
    case .note(let text): Markup("p", ["class": "note"], [.prose(text)])
    case .list(let items):
      Markup("ul", ["class": "plain"], items.map { Markup("li", [:], [.prose($0)]) })
    case .key(let names):
      Markup("ul", ["class": "key"], names.map { Markup("li", [:], [$0.markup]) })
    case .verbatim(let text): Markup("pre", ["class": "scroll", "tabindex": "0"], text)
    case .table(let table): table.markup
    case .lines(let chart): chart.markup
    case .waterfalls(let charts): Markup("div", ["class": "columns"], charts.map(\.markup))
    case .bars(let table): table.markup
    case .map(let map): map.markup(explaining: [map.state])
    case .replays(let replays): Markup("div", ["class": "columns"], replays.map(\.markup))
    }
  }
}
