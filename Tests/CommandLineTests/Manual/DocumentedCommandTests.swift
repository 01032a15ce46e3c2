import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands
@testable import fedsim_evidence

/// Runs the commands that the manual and the help pages show, as a user would type them. Without a
/// release build, which simulates much faster, it only parses their arguments.
final class DocumentedCommandTests: XCTestCase {
  /// A shell command, and the output that its page quotes.
  private struct Example {
    var command: String
    var output: String?
  }

  /// The results of the commands that `run(_:in:)` need not repeat.
  private var results: [String: (status: Int32, output: String)] = [:]

  func testThePages() throws {
    // The tests that generate pages run their examples themselves.
    for page in try Repository.handWrittenPages() { try run(page: page) }
  }

  func testAQuotationFollowsChangedNumbersAndLines() {
    let quotation = Quotation("...\nIt takes 5 s\nin all.\n...\nThe end.")
    XCTAssertEqual(
      quotation.text(following: "Title\nIt takes 12 s\nand more\nin all.\nOther\nThe end.\n"),
      "...\nIt takes 12 s\nand more\nin all.\n...\nThe end.")
  }

  func testTheHelpPages() throws {
    for spec in [Invocation.root] + (Invocation.commands + FedsimEvidence.commands).map({ $0.spec })
    {
      // An example may show a verdict other than success, but never an error.
      let commands = spec.examples.map { example -> String in
        // Plans that differ only in their limits need the same runs.
        if example.hasPrefix("fedsim plan ") { return example + " --keep runs" }
        // There is no terminal here; `PlayTerminalTests` has one.
        let isLive = example.hasPrefix("fedsim play") && !example.contains("--at")
        return isLive ? example + " --at 1s" : example
      }
      try run(commands.map { Example(command: $0) }, statuses: 0...4, from: spec.invocation)
    }
  }

  /// Runs the `sh` blocks of `page`. A `text` block quotes the output of the first `fedsim` command
  /// in the block before it, and a block that starts with a file name creates that file.
  /// So does a block that shows the output of a command which ends in `tee`.
  private func run(page: String) throws {
    var examples: [Example] = []
    var quoted: Int?
    for block in try Repository.text(of: page).components(separatedBy: "\n```").dropFirst() {
      let lines = block.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
      let body = lines.dropFirst().joined(separator: "\n")
      if lines[0] == "sh" {
        let commands = body.replacing("\\\n", with: "").split(separator: "\n").map(String.init)
        quoted = commands.firstIndex { $0.contains("fedsim ") }.map { examples.count + $0 }
        examples += commands.map { Example(command: $0) }
      } else if lines[0] == "text", let index = quoted {
        (examples[index].output, quoted) = (body, nil)
      } else if let name = lines.dropFirst().first?.wholeMatch(
        of: /(?:\/\/|#) (\S+\.(?:json|yaml))/)?.output.1
      {
        examples.append(Example(command: "cat > \(name) <<'END'\n\(body)\nEND"))
      } else if let name = lines.dropFirst().first?.firstMatch(of: /\| tee (\S+)$/)?.output.1 {
        let rows = lines.dropFirst(2).joined(separator: "\n")
        examples.append(Example(command: "cat > \(name) <<'END'\n\(rows)\nEND"))
      }
    }
    try run(examples, statuses: 0...0, from: page)
  }

  /// Runs `examples` in order in a new folder that links to the repository's data.
  private func run(_ examples: [Example], statuses: ClosedRange<Int32>, from source: String) throws
  {
    try withFolder { folder in
      for name in ["scenarios", "Benchmarks", "Tests"] {
        try FileManager.default.createSymbolicLink(
          atPath: "\(folder)/\(name)",
          withDestinationPath: Repository.root.appending(path: name).path)
      }
      for example in examples {
        let command = example.command.replacing("swift run -c release fedsim ", with: "fedsim ")
        // These build, test or install the package, or need a checkout of another project.
        if command.contains(/\b(swift|sudo) |path\/to\/|\.ci\//) { continue }
        let isLeftOut = LongRun.isSample && isSlow(command)
        guard Programs.hasRelease, !isLeftOut else {
          deferRunningTest()
          XCTAssertEqual(try usageErrors(in: command, folder: folder), [], "\(source): \(command)")
          continue
        }
        let (status, output) = try run(command, in: folder)
        let stated = command.firstMatch(of: /# exits with (\d+)/).flatMap { Int32($0.output.1) }
        XCTAssertTrue(
          (stated.map { $0...$0 } ?? statuses).contains(status),
          "\(source): `\(command)` exits with \(status)\n\(output)")
        if ["README.md", "Sources/Documentation/tutorial.md"].contains(source) {
          XCTAssertFalse(output.contains("warning:"), "\(source): `\(command)` warns\n\(output)")
        }
        if source.contains("tutorial") {
          XCTAssertFalse(output.contains("[W216]"), "\(source): `\(command)` warns\n\(output)")
        }
        guard let quoted = example.output else { continue }
        let current = Quotation(quoted).text(following: output)
        guard Pinned.isUpdating else {
          XCTAssertEqual(quoted, current, "\(source): `\(command)` has changed. Run .ci/update.")
          continue
        }
        let page = try Repository.text(of: source)
        try Pinned.write(page.replacing(quoted, with: current, maxReplacements: 1), to: source)
      }
    }
  }

  /// Returns whether `command` needs several seconds, or the files of one that does. CI's sample
  /// only parses these.
  private func isSlow(_ command: String) -> Bool {
    let plansKubernetes = command.contains(/fedsim plan .*(--nodes|today\.yaml)|fedsim run plan\//)
    let validates = command.contains(/fedsim (calibrate|validate-federation)/)
    let comparesDesigns = command.contains(
      /fedsim compare \S*(same-outage|designs|region-lost|meshes)/)
    // The README runs the sweep of the help pages with fewer seeds.
    let sweepsWidely = command.contains(/fedsim sweep (builtin:etcd-\{|scenarios\/kubernetes)/)
    return plansKubernetes || validates || comparesDesigns || sweepsWidely
  }

  /// Runs `command` with the release build. A command that reads only the gallery and writes no
  /// file has the same result on every page, so it runs once.
  private func run(_ command: String, in folder: String) throws -> (status: Int32, output: String) {
    if let known = results[command] { return known }
    let result = try Programs.release().run(withTerminalGlyphs(command), in: folder)
    let readsGallery = command.contains(/^fedsim \w+ (builtin:|scenarios\/)/)
    if readsGallery, !command.contains(/\s(-o|>|--(keep|save|html|export))/) {
      results[command] = result
    }
    return result
  }
}
