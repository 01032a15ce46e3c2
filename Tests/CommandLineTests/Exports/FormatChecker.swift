import FedsimTestSupport
import XCTest

/// Reads documents with Python's parsers, and checks the rules of each format.
enum FormatChecker {
  /// Checks each file in `folder`, whose name is `<command>.<format>`. A document of `run` or
  /// `compare` must tell two scenarios apart.
  static func check(_ folder: String) throws {
    let result = try ExternalTool.python(with: "prometheus_client").run(
      ["-", folder], input: [imports, documents, exports, main].joined(separator: "\n"))
    XCTAssertEqual(result.status, 0, result.output)
  }

  /// Each function returns the labels of the scenarios, if its format has a place for them.
  private static let documents = #"""
    def read_text(text): pass

    def read_json(text):
      document = json.loads(text)
      if isinstance(document, list): return [result["scenario"]["name"] for result in document]

    def read_csv(text):
      head, *rows = csv.reader(io.StringIO(text), strict=True)
      assert rows
      for row in rows:
        assert len(row) == len(head), row
        for cell in row:
          if re.match(r"\s*[-+=@].", cell): Decimal(cell)
        cells = dict(zip(head, row))
        for name in [name for name in head if name.endswith("_ms") and cells[name]]:
          assert Decimal(cells[name]) * 10**6 == int(cells[name[:-3]]), row
        if cells.get("value"):
          size = {"ms": 10**6, "percent": 10**4, "1/s": 1000}.get(cells["display_unit"], 1)
          assert Decimal(cells["display_value"]) * size == int(cells["value"]), row
      if head[0] == "scenario": return [row[0] for row in rows]

    def read_markdown(text):
      # A fence must be longer than any run of backticks in its block.
      for block in re.finditer(r"(?ms)^(`{3,})text\n(.*?)^\1\n", text):
        assert block[1] not in block[2], block[0]
        text = text.replace(block[0], "x\n")
      # Without escapes and fedsim's own markup, no character with a meaning may be left.
      for block in re.sub(r"\\[!-/:-@\[-`{-~]", "x", text).strip().split("\n\n"):
        lines = block.split("\n")
        if len(lines) == 1 and block.startswith("    fedsim "): continue  # A code block.
        if block.startswith("|"):
          assert len(lines) > 2 and len({line.count("|") for line in lines}) == 1, block
          lines = [re.sub(r"\|( (~|\[[-+\d.,% ]+\]) (?=\|))?", "x", line) for line in lines]
        for line in lines:
          line = re.sub(r"^\*\*([^*]*)\*\*$", r"\1", line)
          line = re.sub(r"^#{2,3} |^- (. )?\*\*[^*]*\*\*|`[\w.]+`", "x", line)
          if block.startswith("- "): line = line.removeprefix("- ")
          assert not re.search(r"[\\`*_~\[\]<>&#|$]|://|www\.|^( |[-+] |\d+[.)] )", line), line

    def read_svg(text):
      root = ElementTree.fromstring(text.encode())
      tags = {element.tag.removeprefix("{http://www.w3.org/2000/svg}") for element in root.iter()}
      assert {"svg", "title", "text"} <= tags <= set(
        "svg title style rect text line path circle g".split()), tags
      assert not [name for element in root.iter() for name in element.attrib if "href" in name]

    def read_html(text):
      class Reader(html.parser.HTMLParser):
        open = []
        def handle_starttag(self, tag, attributes):
          if tag not in ("meta", "input"): self.open.append(tag)
        def handle_endtag(self, tag): assert self.open.pop() == tag, tag
        def handle_comment(self, comment): assert False, comment
      Reader().feed(text)
      assert not Reader.open, Reader.open
    """#

  private static let exports = #"""
    def read_ndjson(text): return [json.loads(line)["scenario"] for line in text.splitlines()]

    def read_openmetrics(text):
      families = text_string_to_metric_families(text)
      return [sample.labels["scenario"] for family in families for sample in family.samples]

    def read_junit(text):
      # The required attributes, further attributes and children that junit-10.xsd allows.
      schema = {
        "testsuites": ("", "name time tests failures errors", "testsuite"),
        "testsuite": ("name tests failures errors", "skipped time", "testcase"),
        "testcase": ("name", "classname time", "skipped error failure system-out"),
        "system-out": ("", "", ""),
      } | {tag: ("", "type message", "") for tag in ("skipped", "error", "failure")}
      root = ElementTree.fromstring(text.encode())
      for element in root.iter():
        required, optional, children = (set(words.split()) for words in schema[element.tag])
        assert required <= set(element.attrib) <= required | optional, element.attrib
        assert {child.tag for child in element} <= children, element.tag
      return [suite.get("name") for suite in root]

    def read_hlog(text):
      lines = text.splitlines()[3:]
      assert all(re.fullmatch(r"Tag=[^,\s]+(,[\d.]+){3},[\w+/=]+", line) for line in lines), text
      return [line.split("/")[0] for line in lines]

    def read_hgrm(text): assert re.fullmatch(r" +Value.*\n\n([ \d.]+\n)+(#.*\n)+", text), text

    def read_perfetto(text):
      events = json.loads(text, parse_float=Decimal)["traceEvents"]
      spans = [(e["pid"], e["tid"], e["ts"], e["ts"] + e["dur"]) for e in events if e["ph"] == "X"]
      tracks = {(e["pid"], e["tid"]) for e in events if e["name"] == "thread_name"}
      for a in spans:
        assert a[:2] in tracks and a[2] < a[3], a
        for b in spans: assert a[:2] != b[:2] or not a[2] < b[2] < a[3] < b[3], (a, b)
      counters = [pair for e in events if e["ph"] == "C" for pair in e["args"].items()]
      assert {unit for unit, _ in counters} <= {"ms", "1/s", "percent", "count", "bytes"}
      assert 0 < max(value for unit, value in counters if unit == "1/s") < 500
      return [e["args"]["name"] for e in events if e["name"] == "process_name"]
    """#

  private static let imports = """
    import csv, html.parser, io, json, os, re, sys, unicodedata
    from decimal import Decimal
    from xml.etree import ElementTree
    from prometheus_client.openmetrics.parser import text_string_to_metric_families
    """

  private static let main = #"""
    for name in sorted(os.listdir(sys.argv[1])):
      print(name, flush=True)
      command, format = name.split(".")
      text = open(os.path.join(sys.argv[1], name), encoding="utf-8", newline="").read()
      assert text.strip()
      # A page is not written to a terminal, and may have text in either direction.
      hidden = ("Cc",) if format in ("html", "svg") else ("Cc", "Cf", "Zl", "Zp", "Cn")
      found = {c for c in text if unicodedata.category(c) in hidden} - {"\n"}
      assert found <= ({"\t"} if format in ("html", "svg") else set()), found
      labels = globals()["read_" + format](text)
      if labels is not None and command != "one": assert len(set(labels)) == 2, set(labels)
    """#
}
