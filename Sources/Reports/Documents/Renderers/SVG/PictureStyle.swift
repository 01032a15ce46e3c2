/// The CSS of SVG pictures, in the colors of `PageStyle`. A picture has its own background, so it
/// reads on any slide or page. It uses no variables, which many programs besides browsers lack.
enum PictureStyle {
  static let text: StaticString = """
    svg { overflow: visible; } .back { fill: #fff; }
    text { font-family: "Segoe UI", Helvetica, Arial, sans-serif; font-size: 13px; fill: #57606a; }
    .c0 { color: #1560bd; } .c1 { color: #b35a00; } .c2 { color: #8a3ffc; } .c3 { color: #00788a; }
    .bad { color: #c0261c; } .neutral { color: #57606a; }
    .heading { font-size: 21px; font-weight: 700; } .question { font-size: 15px; }
    .title { font-size: 15px; font-weight: 700; } .alert { font-weight: 700; fill: #c0261c; }
    .code { font-family: Menlo, Consolas, "DejaVu Sans Mono", monospace; font-size: 16px;
      white-space: pre; }
    .heading, .title, .name, .code, .lane text { fill: #1b1f24; }
    .grid { stroke: #d8dee4; } .axis line { stroke: #7d8792; }
    .limit { stroke: #1b1f24; stroke-dasharray: 6 4; }
    .curve { fill: none; stroke: currentColor; stroke-width: 2.5; stroke-linejoin: round;
      vector-effect: non-scaling-stroke; }
    .dashed { stroke-dasharray: 4 4; stroke-width: 1.6; }
    .marks circle, .marks text, .end { fill: currentColor; font-weight: 700; }
    .marks .ring { fill: #fff; } .ring, .boundary { stroke: currentColor; stroke-width: 1.5; }
    .cross { font-size: 16px; text-anchor: middle; }
    .lane text { font-size: 12px; } .lane .on-fault, .lane .on-step { fill: #fff; }
    .fault { fill: #c0261c; } .step { fill: #57606a; } .stale { fill: #c0261c; opacity: .3; }
    .holds { fill: #d8dee4; stroke: #fff; }
    .unavailable { fill: none; stroke: #7d8792; stroke-dasharray: 3 3; }
    @media (prefers-color-scheme: dark) {
      .back, .marks .ring { fill: #111418; } text, .step { fill: #a0a8b1; }
      .c0 { color: #69adff; } .c1 { color: #ffb340; } .c2 { color: #c9a2ff; }
      .c3 { color: #4fdbe8; } .bad { color: #ff8178; } .neutral { color: #a0a8b1; }
      .heading, .title, .name, .code, .lane text { fill: #e6e9ec; }
      .lane .on-fault, .lane .on-step { fill: #111418; } .alert, .fault, .stale { fill: #ff8178; }
      .grid { stroke: #313840; } .limit { stroke: #e6e9ec; }
      .holds { fill: #313840; stroke: #111418; } }
    """
}
