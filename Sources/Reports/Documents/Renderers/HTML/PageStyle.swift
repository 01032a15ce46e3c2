/// The CSS of HTML reports, for light and dark themes, phones, wide screens and print.
enum PageStyle {
  // Four colors identify scenarios, green marks what passes or is best, and red what fails.
  // Everything else is gray.
  static let text: StaticString = """
    :root { color-scheme: light dark; --back: #fff; --ink: #1b1f24; --soft: #57606a;
      --line: #d8dee4; --face: #f4f6f8; --gray: #7d8792; --c0: #1560bd; --c1: #b35a00;
      --c2: #8a3ffc; --c3: #00788a; --good: #17722f; --tint: #e6f5e9; --bad: #c0261c;
      --gutter: 56px; }
    @media screen and (prefers-color-scheme: dark) {
      :root { --back: #111418; --ink: #e6e9ec; --soft: #a0a8b1; --line: #313840; --face: #1b2027;
        --c0: #69adff; --c1: #ffb340; --c2: #c9a2ff; --c3: #4fdbe8; --good: #6fce82;
        --tint: #16291c; --bad: #ff8178; } }
    .c0 { --c: var(--c0); } .c1 { --c: var(--c1); } .c2 { --c: var(--c2); } .c3 { --c: var(--c3); }
    .good { --c: var(--good); } .bad { --c: var(--bad); } .neutral { --c: var(--soft); }
    * { box-sizing: border-box; }
    [hidden] { display: none !important; }
    body { margin: 0; background: var(--back); color: var(--ink);
      font: 16px/1.55 system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", sans-serif;
      -webkit-text-size-adjust: 100%; overflow-wrap: break-word; }
    main { max-width: 1080px; margin: 0 auto; padding: 48px 20px; }
    h1 { font-size: clamp(24px, 2vw + 16px, 34px); line-height: 1.2; margin: 0 0 8px;
      text-wrap: balance; }
    h2 { font-size: 21px; line-height: 1.3; margin: 0 0 14px; }
    p, .plain { margin: 0 0 12px; max-width: 50em; }
    .plain { padding-left: 20px; } .plain li { margin-bottom: 6px; }
    .nb { white-space: nowrap; }
    code, pre { font: .85em/1.45 ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; }
    pre.scroll { background: var(--face); padding: 12px; }
    .question, .faint, .note, small, footer { color: var(--soft); }
    .note, small, footer { font-size: 13px; font-weight: 400; line-height: 1.45; }
    p.note, footer p { max-width: 62em; }
    .lead { font-size: clamp(17px, .5vw + 15px, 21px); line-height: 1.45; margin: 22px 0;
      max-width: 44em; text-wrap: pretty; }
    .lead.verdict { font-weight: 700; line-height: 1.3; margin: 16px 0; }
    header > figure { margin-bottom: 24px; } header > .scroll { margin-bottom: 24px; }
    .alert { margin: 16px 0; padding: 10px 14px; border-left: 4px solid var(--bad);
      background: var(--face); font-weight: 600; }
    .key, .legend, .sites { list-style: none; margin: 0; padding: 0; }
    .key { margin: 14px 0; } .key li { margin-bottom: 4px; }
    .named { display: inline-flex; align-items: baseline; gap: 8px; max-width: 100%; }
    .named > span { min-width: 0; } .named > span:empty { display: none; }
    .badge { flex: none; width: 20px; border-radius: 5px; background: var(--c); color: var(--back);
      font-size: 12px; line-height: 20px; text-align: center; }
    .best { font-weight: 700; }
    .value .best::after { content: "\\a0✓"; color: var(--good); }
    td .best::before { content: "✓ "; color: var(--good); }
    .tiles { display: grid; grid-auto-flow: column; grid-auto-columns: 1fr; gap: 0 12px;
      margin: 0 0 28px; }
    .tile { display: grid; grid-row: span 3; grid-template: subgrid / minmax(0, 1fr); gap: 0;
      padding: 14px 16px; border-radius: 10px; background: var(--face); }
    .tile dt { margin-bottom: 6px; font-size: 14px; font-weight: 600; line-height: 1.3; }
    .tile dd { margin: 0; } .tile .note { margin-top: 8px; }
    .value { display: flex; align-items: center; gap: 8px; font-size: 19px; }
    .value.alone { font-size: clamp(18px, 2.2vw, 28px); font-weight: 700; line-height: 1.25; }
    section, section + details, header + details, footer { margin-top: 48px; }
    details.section { border-top: 1px solid var(--line); }
    details.section:last-of-type { border-bottom: 1px solid var(--line); }
    details.section[open] { padding-bottom: 12px; }
    summary { cursor: pointer; padding: 10px 0; }
    summary h2 { display: inline; font-size: 16px; }
    footer p { margin-bottom: 4px; }
    :focus-visible { outline: 2px solid var(--ink); outline-offset: 2px; }

    figure { margin: 0 0 16px; min-width: 0; }
    figcaption, caption { margin-bottom: 8px; color: var(--soft); font-size: 14px;
      text-align: left; }
    .columns { display: grid; gap: 0 48px;
      grid-template-columns: repeat(auto-fit, minmax(min(440px, 100%), 1fr)); }
    /* A shadow at the right edge shows while there is more to scroll to. */
    .scroll { overflow-x: auto; background: right / 16px 100% no-repeat;
      background-attachment: local, scroll;
      background-image: linear-gradient(var(--back) 0 0), linear-gradient(90deg, #0000, #8887); }
    table { border-collapse: collapse; width: 100%; font-size: 15px;
      font-variant-numeric: tabular-nums; }
    .slim { max-width: 520px; }
    th, td { text-align: left; vertical-align: baseline; padding: 7px 10px; line-height: 1.35;
      border-bottom: 1px solid var(--line); font-weight: 400; }
    th:first-child { position: sticky; left: 0; padding-left: 0; background: var(--back); }
    thead th { color: var(--soft); font-size: 13px; vertical-align: bottom; }
    .n { text-align: right; }
    td.good, td.bad { color: var(--c); } td.bad { font-weight: 600; }
    td.harm { color: var(--bad); }
    .scroll td.bad { white-space: nowrap; } th.part { padding-left: 14px; }
    .heading th { padding-top: 18px; font-weight: 700; }
    .chosen, .chosen th { background: var(--tint) !important; }
    .s1, .s2, .s3 { background: color-mix(in srgb, var(--gray) var(--s), transparent); }
    .s1 { --s: 12%; } .s2 { --s: 26%; } .s3 { --s: 42%; }

    .rail { display: block; position: relative; height: 12px; }
    .rail i { position: absolute; height: 100%; min-width: 3px; border-radius: 2px;
      background: var(--c); }
    .rail .light { opacity: .5; }
    .rail .endless { background: repeating-linear-gradient(-45deg, var(--c) 0 3px, #0000 3px 6px); }
    .total { margin-bottom: 18px; padding-top: 8px; border-top: 1px solid var(--line); }
    .total .note { margin: 6px 0 0; }
    .pair { display: flex; justify-content: space-between; gap: 12px; font-size: 15px; }
    .parts { display: grid; grid-template-columns: min(38%, 14em) 1fr 4.6em; gap: 3px 10px;
      align-items: center; margin-top: 4px; font-size: 14px; line-height: 1.3; }
    .bars { --c: var(--gray); table-layout: fixed; margin-bottom: 12px; }
    .bars .chosen { --c: var(--good); }
    .bars tr > :first-child { position: static; width: 32%; padding-left: 10px; }
    .bars th, .bars td { padding-block: 10px; vertical-align: middle; }
    .bars td { font-size: 14px; } .bars thead th { color: var(--ink); font-weight: 600; }
    .bars small { display: block; } .bars .chosen small { color: var(--good); font-weight: 700; }
    .bars .rail { margin: 4px 0; border-radius: 2px; background: #8881; }

    svg { display: block; flex: none; overflow: visible; }
    svg text { font-size: 12px; fill: var(--soft); }
    .inset, .tracks { margin-left: var(--gutter); } .inset { margin-right: 8px; }
    .inset .track { margin-top: 2px; container-type: inline-size; }
    .ends { margin-right: 84px; }
    .long-ends { margin-right: 150px; }
    .grid { stroke: var(--line); } .axis line { stroke: var(--gray); }
    .axis-title { margin: 2px 0 0; max-width: none; text-align: center; font-size: 13px;
      color: var(--soft); }
    .limit { stroke: var(--ink); stroke-dasharray: 6 4; }
    .curve { fill: none; stroke: var(--c); stroke-width: 2; stroke-linejoin: round;
      vector-effect: non-scaling-stroke; }
    .dashed { stroke-dasharray: 3 3; stroke-width: 1.3; }
    .marks circle { fill: var(--c); } .marks .ring { fill: var(--back); }
    .ring, .boundary { stroke: var(--c); stroke-width: 1.5; }
    .marks text, text.end { fill: var(--c); font-weight: 700; }
    .marks .cross { font-size: 16px; text-anchor: middle; }
    .band { fill: var(--gray); opacity: .16; } .band.fault { fill: var(--bad); opacity: .1; }
    .legend { display: flex; flex-wrap: wrap; gap: 2px 18px; margin-top: 4px; font-size: 14px;
      color: var(--ink); }
    .legend li { display: flex; align-items: center; gap: 6px; }

    .map { container-type: inline-size; }
    .map .legend { justify-content: center; margin-top: 10px; font-size: 12px; color: var(--soft);
      text-align: center; }
    .sites { display: flex; text-align: center; font-size: 13px; line-height: 1.3; }
    .sites li { flex: 1 1 0; min-width: 0; display: flex; flex-direction: column;
      align-items: center; white-space: nowrap; }
    .word { color: var(--soft); white-space: pre; } header > .map { margin-bottom: 24px; }
    .members { display: flex; flex-wrap: wrap; justify-content: center; min-height: 22px; }
    .member { fill: none; stroke: var(--ink); stroke-width: 1.8; }
    .member.L { fill: var(--ink); }
    .member.C { stroke-dasharray: 2 2.5; stroke: var(--bad); }
    .member.D { stroke: var(--bad); stroke-width: 2.6; }
    path.link { fill: none; stroke: var(--gray); vector-effect: non-scaling-stroke; }
    path.link.idle { stroke: var(--line); }
    path.link.cut { stroke: var(--bad); stroke-dasharray: 2 6; }
    text.link { fill: var(--ink); paint-order: stroke; stroke: var(--back); stroke-width: 9px;
      stroke-linejoin: round; }
    text.link.idle, text.link.cut { display: none; }
    .crowded { padding: 0 calc(var(--drop, 0em) / 1.6); } .crowded .members svg { width: 15px; }
    .crowded li:nth-child(even) b { margin-top: var(--drop, 0); }
    .many .crowded { --drop: 38px; }
    @container (max-width: 800px) { .several .crowded { --drop: 38px; } }
    @container (max-width: 430px) { .crowded { --drop: 38px; } }

    .diagram > svg { width: 100%; min-width: 860px; } .diagram text { font-size: 13px; }
    .diagram .middle { text-anchor: middle; } .diagram .right { text-anchor: end; }
    .diagram .name { fill: var(--ink); font-weight: 700; }
    .diagram .life { stroke: var(--gray); stroke-width: 2; }
    .diagram .down { stroke: var(--back); stroke-width: 4; stroke-dasharray: 5 3; }
    .diagram .halo { paint-order: stroke; stroke: var(--back); stroke-width: 9px;
      stroke-linejoin: round; }
    .diagram .shaft { stroke: var(--c); } .diagram .bad .shaft { stroke-dasharray: 5 4; }
    .diagram .awaited .shaft { stroke-width: 3; } .diagram .cross { font-size: 20px; }
    .diagram .step :is(circle, path, text), .diagram .words { fill: var(--c); }
    .diagram polyline { fill: none; stroke: var(--c); stroke-dasharray: 1 3; opacity: .6; }

    .replay { display: grid; grid-row: span 6; grid-template: subgrid / minmax(0, 1fr); }
    .replay > figcaption { padding-top: 10px; border-top: 1px solid var(--line); color: var(--ink);
      font-weight: 600; }
    .replay .map { align-self: end; } .replay summary { font-size: 14px; }
    .state { margin: 16px 0 10px; }
    .state p { min-height: 3.1em; margin-bottom: 4px; max-width: none; font-size: 15px; }
    .clock { margin-right: 10px; font-variant-numeric: tabular-nums; }
    .state dl { display: grid; grid-template-columns: repeat(4, minmax(0, 10em)); margin: 0; }
    .state dt { font-size: 13px; color: var(--soft); }
    .state dd { margin: 0; font-size: 15px; font-variant-numeric: tabular-nums; }
    .controls { display: flex; flex-wrap: wrap; gap: 8px; padding-left: var(--gutter); }
    button { font: inherit; font-size: 14px; color: inherit; background: var(--face);
      border: 1px solid var(--line); border-radius: 6px; padding: 6px 12px; min-height: 36px;
      cursor: pointer; }
    .play { min-width: 5em; }
    /* Half a thumb wider on both sides, so that its middle meets the cursor below. */
    input { flex: 1 0 calc(100% + 16px); height: 28px; margin: 0 -8px; accent-color: var(--soft); }
    .tracks { position: relative; align-self: start; container-type: inline-size; }
    .tracks.live { cursor: ew-resize; touch-action: pan-y; user-select: none; }
    .track { margin-top: 8px; }
    .track .name, .track figcaption { position: relative; z-index: 1; display: flex;
      flex-wrap: wrap; gap: 0 14px; width: fit-content; margin: 0; padding-right: 6px;
      background: var(--back); font-size: 13px; color: var(--ink); }
    .track .name { display: block; } .track .legend { margin: 0; gap: 12px; font-size: 13px; }
    .cursor { position: absolute; top: 0; bottom: 20px; width: 2px; margin-left: -1px;
      background: var(--ink); opacity: .6; pointer-events: none; }
    .lane .fault { fill: var(--bad); } .lane .step { fill: var(--soft); }
    .lane .reign { fill: var(--line); stroke: var(--back); }
    .lane .gap { fill: none; stroke: var(--bad); stroke-dasharray: 3 3; }
    .lane .on-fault, .lane .on-step { fill: var(--back); }
    .lane .holds { fill: var(--line); stroke: var(--back); }
    .lane .stale { fill: var(--bad); opacity: .3; }
    .lane .unavailable { fill: none; stroke: var(--soft); stroke-dasharray: 3 3; }
    .lane :is(.on-reign, .on-holds, .on-stale, .on-unavailable, .beside) { fill: var(--ink); }
    @container (max-width: 780px) { .wide { display: none; } }

    @media (max-width: 760px) {
      main { padding: 24px 16px 40px; } body { font-size: 15px; }
      .tiles { grid-auto-flow: row; grid-template-columns: 1fr 1fr; gap: 0 8px; }
      .tile { padding: 8px 10px; margin-bottom: 8px; } .tiles { margin-bottom: 8px; }
      .tile dt { margin-bottom: 2px; font-size: 13px; } h1 { font-size: 20px; }
      .tile:nth-child(odd):last-child { grid-column: span 2; }
      .tile .note { font-size: 12px; } .value { font-size: 14px; gap: 6px; }
      table, .bars td { font-size: 13px; } th, td { padding-inline: 5px; }
      .scroll table:has(th:nth-child(5)) { font-size: 12px; }
      .scroll table:has(th:nth-child(5)) :is(td, .n) { padding-inline: 4px 2px; }
      th.part { padding-left: 8px; } thead .badge + span { display: none; }
      .bars, .bars caption, .bars thead, .bars tbody { display: block; }
      .bars tr { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); }
      .bars thead td { display: none; } .bars td, .bars thead th { font-size: 12px; }
      .bars tbody tr > :first-child { grid-column: 1 / -1; width: auto; padding: 10px 5px 0;
        border: 0; } }
    @media print {
      * { print-color-adjust: exact; -webkit-print-color-adjust: exact; }
      body { font-size: 11pt; }
      section { margin-top: 24px; }
      details:not([open]), .controls > * { display: none; }
      main { max-width: none; padding: 0; }
      .scroll { overflow: visible; } .diagram > svg { min-width: 0; }
      .crowded { min-width: 0 !important; }
      table { font-size: 9pt; }
      th, td { padding: 4px; overflow-wrap: anywhere; }
      pre { white-space: pre-wrap; }
      tr, .total, .tile, .track, .inset, .map { break-inside: avoid; }
      h2, figcaption { break-after: avoid; } }
    """
}
