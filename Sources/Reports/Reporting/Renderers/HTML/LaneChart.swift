/// Rows of labeled intervals over a common time axis.
package struct LaneChart {
  var title: String
  var lanes: [ReplayView.Lane]
  var ticks: [AxisTick]

  var markup: Markup {
    let plot = Markup("div", class: "inset", lanes.map(\.markup) + [SVGLayout.xAxis(ticks)])
    return Markup("figure", [Markup("figcaption", [Markup("span", title)]), plot])
  }
}
