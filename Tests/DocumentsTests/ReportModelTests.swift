import XCTest

@testable import FedsimDocuments

/// One report, rendered in every format.
final class ReportModelTests: XCTestCase {
  private struct Sample {
    var extra: [ReportSection] = []

    func rendered(as format: ReportFormat) -> String {
      report.rendered(in: ReportFrame(DisplayOptions(), format))
    }

    private var report: Report {
      var table = ReportTable("name", labels: ["a"])
      table.add(.init(title: "value"), ["1"])
      var steps = ReportSection("Steps", [.list(["first"])])
      steps.titleFormats = ReportFormat.documents
      let text = ReportBlock.group(ReportBlock.paragraphs(["Set `x`.", "", "Done."]))
      let sections = [
        ReportSection("Numbers", [text, .table(table)]), ReportSection("Empty", []), steps,
      ]
      return Report(cover: { PageCover(title: "Title", summary: []) }, sections: sections + extra)
    }
  }

  func testEachFormatShowsTheSameBlocks() {
    XCTAssertEqual(
      Sample().rendered(as: .terminal),
      "Set `x`.\nDone.\n\nname value\n----------\na        1\n\nSteps\n- first\n")
    XCTAssertEqual(
      Sample().rendered(as: .markdown),
      "Set `x`.\n\nDone.\n\n| name | value |\n| --- | --: |\n| a | 1 |\n\n### Steps\n\n- first\n")
    let html = Sample().rendered(as: .html)
    XCTAssertTrue(html.contains("<h2>Numbers</h2><p>Set <code>x</code>.</p><p>Done.</p><figure>"))
    XCTAssertFalse(html.contains("Empty"))
  }

  func testRestrictedContentIsComputedAndShownOnlyInItsFormat() {
    for owner in ReportFormat.documents {
      for format in ReportFormat.documents {
        func blocks(_ text: String) -> [ReportBlock] {
          XCTAssertEqual(format, owner)
          return [.paragraph(text)]
        }
        let sample = Sample(extra: [
          ReportSection(in: [owner], blocks("first marker")),
          ReportSection("", [.only(owner, blocks("second marker"))]),
        ])
        let text = sample.rendered(as: format)
        XCTAssertEqual(
          ["first marker", "second marker"].count(where: text.contains), format == owner ? 2 : 0)
      }
    }
  }
}
