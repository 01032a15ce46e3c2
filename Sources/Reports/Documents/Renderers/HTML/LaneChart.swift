/// Rows of labeled intervals over a common time axis.
package struct LaneChart {
  package var title: String
  package var lanes: [ReplayView.Lane]
  package var ticks: [AxisTick]

  package init(title: String, lanes: [ReplayView.Lane], ticks: [AxisTick]) {
    self.title = title
    self.lanes = lanes
    self.ticks = ticks
  }

  var markup: Markup {
    let plot = Markup("div", class: "inset", lanes.map(\.markup) + [SVGLayout.xAxis(ticks)])
    return Markup("figure", [Markup("figcaption", [Markup("span", title)]), plot])
  }
}
