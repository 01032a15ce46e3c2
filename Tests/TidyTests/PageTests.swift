import FedsimTestSupport
import Foundation
import XCTest

/// The manual's links resolve, and the code that it shows is tested.
final class PageTests: XCTestCase {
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

  func testTheReadmeIsShortAndListsEveryPage() throws {
    let lines = try Repository.text(of: "README.md").split(
      separator: "\n", omittingEmptySubsequences: false)
    XCTAssertLessThan(lines.count, 130)
    for page in Repository.pages where page != "README.md" {
      XCTAssertTrue(lines.contains { $0.hasPrefix("|") && $0.contains("(\(page))") }, page)
    }
  }

  /// Every Swift block in the guide appears in a test, apart from indentation.
  func testTheGuideShowsCodeThatIsTested() throws {
    func flat(_ text: some StringProtocol) -> String {
      text.split(separator: "\n").map { String($0.drop { $0 == " " }) }.joined(separator: "\n")
    }
    let code = try Repository.files(
      below: "Tests/ConsensusTestingTests", withExtension: "swift"
    ).map { flat(try Repository.text(of: $0)) }
    let page = try Repository.text(of: "Sources/Testing/Guide/README.md")
    let pieces = page.components(separatedBy: "```swift\n").dropFirst().map {
      flat($0.components(separatedBy: "```")[0])
    }
    XCTAssertGreaterThan(pieces.count, 8)
    for piece in pieces where !code.contains(where: { $0.contains(piece) }) {
      XCTFail("no test holds\n\(piece)")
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
    return String(title.compactMap { $0 == " " ? "-" : $0.isLetter || $0.isNumber ? $0 : nil })
  }
}
