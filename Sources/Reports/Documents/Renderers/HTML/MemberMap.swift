/// A diagram of regions in a row with their etcd members, joined by arcs.
package struct MemberMap {
  /// A region with the names of its members, if it has any.
  package struct Site {
    package var name: String
    package var members: [String]

    package init(name: String, members: [String]) {
      self.name = name
      self.members = members
    }
  }

  /// An arc between two sites, given by their indexes.
  package struct Link {
    package var ends: (Int, Int)
    /// The thickness of the arc, from 0 to 1.
    package var weight: Double
    package var label: String

    package init(ends: (Int, Int), weight: Double, label: String) {
      self.ends = ends
      self.weight = weight
      self.label = label
    }
  }

  package enum MemberState: String, CaseIterable {
    case leader, follower, learner
    case cutOff = "cut off"
    case down

    /// The id of the SVG symbol for the state. It is also its CSS class and its name in the script.
    package var letter: String { self == .learner ? "N" : rawValue.prefix(1).uppercased() }
  }

  package enum LinkState: String { case busy, idle, cut }

  /// The state of every site, member and link at one time.
  package struct State {
    /// A caption for each site.
    package var sites: [String]
    package var members: [[MemberState]]
    package var links: [LinkState]

    package init(sites: [String], members: [[MemberState]], links: [LinkState]) {
      self.sites = sites
      self.members = members
      self.links = links
    }
  }

  package var sites: [Site]
  package var links: [Link]
  package var state: State
  /// The legend's entry for the arcs.
  var linkLegend: String

  package init(sites: [Site], links: [Link], state: State, linkLegend: String) {
    self.sites = sites
    self.links = links
    self.state = state
    self.linkLegend = linkLegend
  }

  /// The SVG symbols of the member states, which a page defines once.
  static var symbols: Markup {
    let circle = "M9 3.5A5.5 5.5 0 1 1 8.99 3.5Z"
    let paths: [(MemberState, String)] = [
      (.leader, "M9 1L17 9L9 17L1 9Z"), (.follower, circle), (.learner, "M4 4H14V14H4Z"),
      (.cutOff, circle), (.down, "M4 4L14 14M14 4L4 14"),
    ]
    return Markup(
      "svg", ["hidden": "", "aria-hidden": "true"],
      paths.map {
        Markup("symbol", ["id": $0.letter, "viewBox": "0 0 18 18"], [Markup("path", ["d": $1])])
      })
  }

  /// Renders the map with a legend for the member states that occur in `states`.
  func markup(legendFor states: [State]) -> Markup {
    let (height, arcs) = (Int(maxArcHeight) + 18, zip(links, state.links).map(arc))
    let drawing = Markup(
      "svg", ["aria-hidden": "true", "width": "100%", "height": "\(height)"],
      [SVGLayout.fullWidthSVG(height: height, arcs.map(\.path))]
        + arcs.map(\.label))
    let cells = sites.enumerated().map { index, site in
      let members = zip(site.members, state.members[index]).map { name, state in
        symbol(state, size: 18, [Markup("title", "\(name): \(state.rawValue)")])
      }
      let caption = Markup("span", class: "word", state.sites[index])
      return Markup(
        "li", [Markup("span", class: "members", members), Markup("b", site.name), caption])
    }
    var legend = MemberState.allCases.filter { kind in
      states.contains { $0.members.joined().contains(kind) }
    }.map { Markup("li", [symbol($0, size: 14), Markup($0.rawValue)]) }
    if !links.isEmpty { legend.append(Markup("li", linkLegend)) }
    // Names never wrap. If they would not fit on a phone, every other one moves down a row.
    let width = sites.map { SVGLayout.textWidth($0.name) * 1.05 }.max() ?? 0
    let isCrowded = width * Double(sites.count) > SVGLayout.phoneWidth + 20
    let style = isCrowded ? "min-width:\(Int(width * Double(sites.count + 1) / 2))px" : nil
    let row = Markup(
      "div", ["class": isCrowded ? "crowded" : nil, "style": style],
      [links.isEmpty ? .none : drawing, Markup("ul", class: "sites", cells)])
    return Markup(
      "div", class: sites.count > 7 ? "map many" : sites.count > 4 ? "map several" : "map",
      [Markup("div", class: "scroll", [row]), Markup("ul", class: "legend", legend)])
  }

  private func symbol(_ state: MemberState, size: Int, _ title: [Markup] = []) -> Markup {
    Markup(
      "svg", ["class": "member \(state.letter)", "width": "\(size)", "height": "\(size)"],
      title + [Markup("use", ["href": "#\(state.letter)"])])
  }

  /// The height of the highest arc in pixels.
  private var maxArcHeight: Double { min(8 + 26 * Double(maxLinkLength), 150) }

  /// The largest difference between the indexes of two linked sites; at least 1.
  private var maxLinkLength: Int { max(1, links.map { abs($0.ends.0 - $0.ends.1) }.max() ?? 1) }

  /// Returns the arc of a link and its label. Sites that are further apart get a higher arc.
  private func arc(_ link: Link, _ state: LinkState) -> (path: Markup, label: Markup) {
    let siteCount = Double(max(1, sites.count))
    let centers: [Double] = [link.ends.0, link.ends.1].map { (Double($0) + 0.5) / siteCount }
    let height = maxArcHeight * Double(abs(link.ends.0 - link.ends.1)) / Double(maxLinkLength)
    let (from, to, baseline) = (centers[0] * 1_000, centers[1] * 1_000, maxArcHeight + 16)
    // A quadratic curve rises half as high as its control point.
    let curve =
      "M\(from.svgNumber) \(baseline.svgNumber)Q\(((from + to) / 2).svgNumber) "
      + "\((baseline - 2 * height).svgNumber) \(to.svgNumber) \(baseline.svgNumber)"
    let style = "stroke-width:\((1 + 3 * link.weight.clampedToUnit).svgNumber)px"
    let middle: Double = (centers[0] + centers[1]) / 2
    let (x, y) = (middle.svgPercent, (baseline - height + 4).svgNumber)
    let classes = "link \(state.rawValue)"
    return (
      Markup("path", ["class": classes, "style": style, "d": curve]),
      Markup("text", ["class": classes, "text-anchor": "middle", "x": x, "y": y], link.label)
    )
  }
}
