/// Regions in a row with their etcd members, joined by arcs.
public struct MemberMap: Sendable {
  /// A region with the names of its members, if it has any.
  public struct Site: Sendable {
    public var name: String
    public var members: [String]

    public init(_ name: String, members: [String]) { (self.name, self.members) = (name, members) }
  }

  /// An arc between two sites, given by their indexes.
  public struct Link: Sendable {
    public var ends: (Int, Int)
    /// Its thickness, from 0 to 1.
    public var weight: Double
    public var label: String

    public init(_ one: Int, _ other: Int, weight: Double, label: String) {
      (ends, self.weight, self.label) = ((one, other), weight, label)
    }
  }

  public enum MemberState: String, CaseIterable, Sendable {
    case leads = "leader"
    case follows = "follower"
    case learns = "learner"
    case cut = "cut off"
    case down

    /// The id of its symbol, which is also its class and its name in the script.
    var letter: String { self == .learns ? "N" : rawValue.prefix(1).uppercased() }
  }

  public enum LinkState: String, Sendable {
    case busy, idle, cut
  }

  /// The state of every site, member and link at one time.
  public struct State: Sendable {
    /// A caption for each site.
    public var sites: [String]
    public var members: [[MemberState]]
    public var links: [LinkState]

    public init(sites: [String], members: [[MemberState]], links: [LinkState]) {
      (self.sites, self.members, self.links) = (sites, members, links)
    }
  }

  public var sites: [Site]
  public var links: [Link]
  public var state: State
  /// The legend's entry for the arcs.
  public var linkLegend: String

  public init(sites: [Site], links: [Link], state: State, linkLegend: String) {
    (self.sites, self.links, self.state, self.linkLegend) = (sites, links, state, linkLegend)
  }
}

extension MemberMap {
  /// The shapes of members, which a page defines once.
  static var symbols: Markup {
    let circle = "M9 3.5A5.5 5.5 0 1 1 8.99 3.5Z"
    let paths: [(MemberState, String)] = [
      (.leads, "M9 1L17 9L9 17L1 9Z"), (.follows, circle), (.learns, "M4 4H14V14H4Z"),
      (.cut, circle), (.down, "M4 4L14 14M14 4L4 14"),
    ]
    return Markup(
      "svg", ["hidden": "", "aria-hidden": "true"],
      paths.map {
        Markup("symbol", ["id": $0.letter, "viewBox": "0 0 18 18"], [Markup("path", ["d": $1])])
      })
  }

  /// Renders the map with a legend for the member states that occur in `states`.
  func markup(explaining states: [State]) -> Markup {
    let height = "\(Int(rise) + 18)"
    let arcs = Markup(
      "svg",
      [
        "viewBox": "0 0 1000 \(height)", "preserveAspectRatio": "none", "width": "100%",
        "height": height,
      ], links.indices.map(arc))
    let drawing = Markup(
      "svg", ["aria-hidden": "true", "width": "100%", "height": height],
      [arcs] + links.indices.map(label))
    let cells = sites.enumerated().map { index, site in
      let members = zip(site.members, state.members[index]).map { name, state in
        shape(state, size: 18, [Markup("title", "\(name): \(state.rawValue)")])
      }
      return Markup(
        "li", [:],
        [
          Markup("span", ["class": "members"], members), Markup("b", site.name),
          Markup("span", ["class": "word"], state.sites[index]),
        ])
    }
    let legend = MemberState.allCases.filter { kind in
      states.contains { $0.members.joined().contains(kind) }
    }.map { Markup("li", [:], [shape($0, size: 14), Markup($0.rawValue)]) }
    // Names never wrap. If they would not fit on a phone, every other one moves down a row.
    let width = sites.map { Place.width($0.name) * 1.05 }.max() ?? 0
    let isCrowded = width * Double(sites.count) > Place.narrow + 20
    let row = Markup(
      "div",
      [
        "class": isCrowded ? "crowded" : nil,
        "style": isCrowded ? "min-width:\(Int(width * Double(sites.count + 1) / 2))px" : nil,
      ], [links.isEmpty ? .none : drawing, Markup("ul", ["class": "sites"], cells)])
    return Markup(
      "div", ["class": sites.count > 7 ? "map many" : sites.count > 4 ? "map several" : "map"],
      [
        Markup("div", ["class": "scroll"], [row]),
        Markup(
          "ul", ["class": "legend"], legend + (links.isEmpty ? [] : [Markup("li", linkLegend)])),
      ])
  }

  private func shape(_ state: MemberState, size: Int, _ title: [Markup] = []) -> Markup {
    Markup(
      "svg", ["class": "member \(state.letter)", "width": "\(size)", "height": "\(size)"],
      title + [Markup("use", ["href": "#\(state.letter)"])])
  }

  /// The height of the highest arc in pixels.
  private var rise: Double { min(8 + 26 * Double(longest), 150) }

  /// The number of sites that the longest link advances.
  private var longest: Int { max(1, links.map { abs($0.ends.0 - $0.ends.1) }.max() ?? 1) }

  private func middle(_ site: Int) -> Double {
    (Double(site) + 0.5) / Double(max(1, sites.count))
  }

  /// Sites that are further apart are joined by a higher arc.
  private func height(_ link: Link) -> Double {
    rise * Double(abs(link.ends.0 - link.ends.1)) / Double(longest)
  }

  private func arc(_ index: Int) -> Markup {
    let (link, floor) = (links[index], Place.number(rise + 16))
    let (from, to) = (middle(link.ends.0) * 1_000, middle(link.ends.1) * 1_000)
    let ends = [from, (from + to) / 2, to].map(Place.number)
    // A quadratic curve rises half as high as its control point.
    let bend = Place.number(rise + 16 - 2 * height(link))
    return Markup(
      "path",
      [
        "class": "link \(state.links[index].rawValue)",
        "style": "stroke-width:\(Place.number(1 + 3 * Place.held(link.weight)))px",
        "d": "M\(ends[0]) \(floor)Q\(ends[1]) \(bend) \(ends[2]) \(floor)",
      ])
  }

  private func label(_ index: Int) -> Markup {
    let link = links[index]
    return Markup(
      "text",
      [
        "class": "link \(state.links[index].rawValue)", "text-anchor": "middle",
        "x": Place.percent((middle(link.ends.0) + middle(link.ends.1)) / 2),
        "y": Place.number(rise + 16 - height(link) + 4),
      ], link.label)
  }
}
