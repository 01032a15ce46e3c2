import FedsimTestSupport
import Foundation
import XCTest

/// The manual's links resolve, and the code that it shows is tested.
final class PageTests: XCTestCase {
  private static let pagesForContributors: [String] = [
    "Sources/README.md", "Sources/Tools/README.md", "Tests/README.md",
  ]

  /// Returns whether `page` is part of the manual. The pages for contributors and the articles of a
  /// DocC catalog are not, so only their links are checked.
  private static func isInManual(_ page: String) -> Bool {
    !pagesForContributors.contains(page) && !page.contains(".docc/")
  }

  func testEveryLinkLeadsToAFileAndAHeading() throws {
    var count = 0
    for page in Repository.pages {
      let text = try Repository.text(of: page)
      let folder = page.split(separator: "/").dropLast().map(String.init)
      for part in text.components(separatedBy: "](").dropFirst() {
        guard let link = part.split(separator: ")").first, !link.contains("://") else { continue }
        let ends = link.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
        var path = ends[0].isEmpty ? page.split(separator: "/").map(String.init) : folder
        for step in ends[0].split(separator: "/") {
          if step == ".." { path.removeLast() } else { path.append(String(step)) }
        }
        let target = path.joined(separator: "/")
        let found = try XCTUnwrap(try? Repository.text(of: target), "\(page) links to \(link)")
        if ends.count == 2 {
          let headings = found.split(separator: "\n").filter { $0.hasPrefix("#") }.map(Self.anchor)
          XCTAssertTrue(headings.contains(String(ends[1])), "\(page) links to \(link)")
        }
        count += 1
      }
    }
    XCTAssertGreaterThan(count, 50)
  }

  func testTheIndexListsEveryPage() throws {
    let index = "Sources/Documentation/README.md"
    let folder = Repository.root.appending(path: index).deletingLastPathComponent()
    let listed = try Repository.text(of: index).matches(of: /\]\(([^)#]+)/).map {
      folder.appending(path: $0.output.1).standardized.path
    }
    for page in Repository.pages.filter(Self.isInManual) where ![index, "README.md"].contains(page)
    {
      XCTAssertTrue(listed.contains(Repository.root.appending(path: page).standardized.path), page)
    }
  }

  /// The upgrade page grows with every release, so it does not count. Neither do the pages on
  /// benchmarks.
  func testTheReadmeAndTheManualKeepToTheirWordLimits() throws {
    func words(of page: String) throws -> Int {
      Self.wordsOutsideCodeBlocks(in: try Repository.text(of: page))
    }
    XCTAssertLessThanOrEqual(try words(of: "README.md"), 550)
    let pages = try Repository.handWrittenPages().filter {
      !$0.hasSuffix("/upgrading.md") && Self.isInManual($0) && !$0.hasPrefix("Benchmarks/")
    }
    XCTAssertLessThanOrEqual(try pages.map(words).reduce(0, +), 37_000)
  }

  /// The README opens with a picture instead. Other tests check that the output is current.
  func testEveryPageOpensWithAnExampleAndItsOutput() throws {
    for page in Repository.pages.filter(Self.isInManual) where page != "README.md" {
      let parts = try Repository.text(of: page).components(separatedBy: "\n```text\n")
      XCTAssertGreaterThan(parts.count, 1, "\(page) shows no output")
      XCTAssertTrue(parts[0].contains(/```(sh|swift)\n/), "\(page) shows no example before it")
      XCTAssertLessThan(Self.wordsOutsideCodeBlocks(in: parts[0]), 120, "\(page) shows it late")
    }
  }

  func testCodeBlocksDoNotCountAgainstTheBudget() {
    let page = "One `two`:\n\n```sh\nfedsim run\n```\n\n- Three\n\n  ```\n  a b\n  ```\nfour\n"
    XCTAssertEqual(Self.wordsOutsideCodeBlocks(in: page), 5)
  }

  private static func wordsOutsideCodeBlocks(in page: String) -> Int {
    var (count, isInBlock) = (0, false)
    for line in page.split(separator: "\n") {
      let words = line.split(whereSeparator: \.isWhitespace)
      if words.first?.hasPrefix("```") == true {
        isInBlock.toggle()
      } else if !isInBlock {
        count += words.count
      }
    }
    return count
  }

  /// Every Swift block in the guide appears in a test, apart from its indentation and the `runs`
  /// that keep the test short. `Tests/Packaging/dependent.sh` runs the README's block.
  func testTheGuideShowsCodeThatIsTested() throws {
    func flat(_ text: some StringProtocol) -> String {
      text.split(separator: "\n").map { String($0.drop { $0 == " " }) }.joined(separator: "\n")
    }
    let files = ["Consensus", "Cluster", "Scenario"].flatMap {
      Repository.files(below: "Tests/\($0)TestingTests", withExtension: "swift")
    }
    let code = try files.map { path in
      flat(try Repository.text(of: path)).replacing(/, runs: \d+|\(runs: \d+\)/, with: "")
    }
    let pages = ["README", "clusters", "libraries"].map { "Sources/Testing/Guide/\($0).md" }
    let pieces = try pages.flatMap { try Self.swiftBlocks(of: $0) }.map(flat)
    XCTAssertGreaterThan(pieces.count, 12)
    for piece in pieces where !code.contains(where: { $0.contains(piece) }) {
      XCTFail("no test holds\n\(piece)")
    }
  }

  func testTheReadmeShowsOneWholeTestOfAtMost15Lines() throws {
    let blocks = try Self.swiftBlocks(of: "README.md")
    XCTAssertEqual(blocks.count, 1)
    XCTAssertLessThanOrEqual(try XCTUnwrap(blocks.first).count(where: \.isNewline), 15)
  }

  private static func swiftBlocks(of page: String) throws -> [String] {
    try Repository.text(of: page).components(separatedBy: "```swift\n").dropFirst().map {
      $0.components(separatedBy: "```")[0]
    }
  }

  /// Every Markdown page that the code mentions exists.
  func testCodeNamesNoPageThatIsNotHere() throws {
    for path in Repository.files(below: "Sources", withExtension: "swift") {
      let text = try Repository.text(of: path)
      // Few files mention a page, so skip the slow search by line for the others.
      guard unsafe strstr(text, ".md") != nil else { continue }
      for line in text.split(separator: "\n")
      where line.contains(".md") && line.contains("//") {
        let words = line.split { !$0.isLetter && !$0.isNumber && !"-_./".contains($0) }
        for word in words where word.hasSuffix(".md") && !word.hasSuffix("README.md") {
          XCTFail("\(path) names \(word)")
        }
      }
    }
  }

  /// Returns the link anchor of a Markdown heading.
  private static func anchor(_ heading: Substring) -> String {
    let title = heading.drop { $0 == "#" || $0 == " " }.lowercased()
    return title.replacing(" ", with: "-").filter { $0 == "-" || $0.isLetter || $0.isNumber }
  }
}
