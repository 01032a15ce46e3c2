import FedsimJSON
import FedsimSimulationSupport
import FedsimTestSupport
import FedsimText
import Foundation
import XCTest

@testable import FedsimCommands

/// The escaping functions, and the messages and commands that use them.
final class EscapingTests: XCTestCase {
  /// Returns the words that `shell` makes of `line`.
  private func words(of line: String, in shell: String = "sh") throws -> [[UInt8]] {
    let result = try ExternalTool(shell).run(["-s"], input: "printf '%s\\0' \(line)\n")
    XCTAssertEqual(result.status, 0, result.output)
    return result.output.utf8.split(separator: 0, omittingEmptySubsequences: false).dropLast()
      .map(Array.init)
  }

  func testShAndBashReadQuotedWordsBack() throws { try checkQuoting(in: ["sh", "bash"]) }

  func testZshReadsQuotedWordsBack() throws { try checkQuoting(in: ["zsh"]) }

  private func checkQuoting(in shells: [String]) throws {
    // A skip inside an assertion would count as a failure.
    for shell in shells { _ = try ExternalTool(shell) }
    try forEverySeed(count: 3) { draws in
      let texts =
        ["", "=ls", "~", "*", "-\u{1B}", "a\n\n", "\u{7}1", "plain.json"]
        + (0..<100).map { _ in AwkwardText.text(&draws) }
      let line = texts.map { shellQuoted($0) }.joined(separator: " ")
      XCTAssertEqual(terminalSafe(line, keeping: ["\n"]), line)
      for shell in shells {
        XCTAssertEqual(try words(of: line, in: shell), texts.map { Array($0.utf8) }, shell)
      }
      let printable = texts.dropFirst().map { terminalSafe($0) }
      for quote in ["", "'", "\""] {
        let position = ShellPosition.continuation(quote: quote.unicodeScalars.first)
        let line = printable.map { quote + shellQuoted($0, as: position) + quote }
        XCTAssertEqual(
          try words(of: line.joined(separator: " ")), printable.map { Array($0.utf8) }, quote)
      }
    }
    XCTAssertEqual(shellCommand("cat", files: ["a/b.json", "-x", "-"]), "cat a/b.json ./-x -")
  }

  func testPrintedCommandsNameTheirFiles() throws {
    try LongRun.require()
    try withFolder { folder in
      let path = folder + "/it's $(a) \u{1B}[1m\n b.json"
      func check(_ arguments: [String], prints name: String, line: UInt = #line) throws {
        let stage = Stage()
        stage.run(arguments)
        let output = stage.printed + stage.complained
        let printed = output.split(separator: "\n").last { $0.contains("fedsim \(name) ") }
        let command = try XCTUnwrap(printed?.firstRange(of: "fedsim \(name) "), output, line: line)
        XCTAssertEqual(
          try words(of: String(output[command.upperBound...].prefix { $0 != "\n" })).first,
          Array(path.utf8), output, line: line)
      }
      try check([path], prints: "run")
      try check(["new", "three-regions", "-o", path], prints: "run")
      try check(["calibrate", path], prints: "run")
      try write(#"{ "rtt_ms": {} }"#, to: path)
      try check(["validate", path], prints: "calibrate")
      try write(#"{ "format": "fedsim.result/1" }"#, to: path)
      try check(["validate", path], prints: "compare")
      try check(
        ["check", "--mutant", "ignoreEarlierVote", "--runs", "5", "--save", path], prints: "replay")
    }
  }

  func testMessagesShowNoControlCharactersOfTheInput() throws {
    try withFolder { folder in
      let odd = "a\u{1B}[31m\u{9B}\u{202E}\r\nSECOND"
      let (good, bad) = ("\(folder)/\(odd).json", "\(folder)/\(odd).txt")
      Stage().run("new", "federation", "-o", good)
      try write("{ \(JSONNode.string(odd).text(.compact)): 1 }", to: bad)
      let lines: [[String]] = [
        [odd], ["run", "--" + odd], ["run", odd], ["run", good, "--seed", odd],
        ["run", good, "--set", odd + "=1"], ["run", good, "--expect", odd], ["run", bad],
        ["run", good, good, "-v", "--progress", "plain"], ["run", good, "-o", "\(bad)/x"],
        ["validate", good, bad, odd], ["validate", bad, "--diagnostics", "short"],
        ["validate", bad, "--format", "json"], ["report", bad], ["explain", odd], ["new", odd],
        ["compare", good, good, "--fail-on", "client.write.latency p99 worse 5%"],
        ["sweep", good, "--vary", "\(odd)=1,2"], ["plan", "--users", odd], ["list", odd],
        ["trace", good, "--group", odd], ["replay", bad], ["calibrate", bad], ["conformance", bad],
        ["completions", "zsh", "--", "run", folder + "/"],
      ]
      for words in lines {
        let stage = Stage()
        stage.run(words)
        let output = stage.printed + stage.complained
        XCTAssertEqual(terminalSafe(output, keeping: ["\n"]), output, "\(words)")
        XCTAssertFalse(output.contains("\nSECOND"), output)
      }
    }
  }

  func testTerminalTextKeepsWhatIsVisible() {
    XCTAssertEqual(terminalSafe("a\u{1B}[0m\n\u{7F}\u{9B}\u{202E}\u{2028}"), "a?[0m?????")
    XCTAssertEqual(terminalSafe("a\r\n", keeping: ["\n"]), "a?\n")
    let visible = "Zürich 東京 e\u{301} می\u{200C}رود 👩\u{200D}💻"
    XCTAssertEqual(terminalSafe(visible), visible)
  }

  func testCSVFieldsCannotBecomeFormulas() {
    for text in ["", "-", "-12", "-0.5", "+3", "-1e-3", "eu-west-1", "a=b"] {
      XCTAssertEqual(csvField(text), text)
    }
    for text in ["=1", "+a", "-1+2", "@a", " =1", "＝1", "-inf", "--flag", "=\u{301}"] {
      XCTAssertEqual(csvField(text), "'" + text)
    }
    XCTAssertEqual(csvField("=f(\"a\",1)"), "\"'=f(\"\"a\"\",1)\"")
    XCTAssertEqual(csvField(",\u{301}"), "\",\u{301}\"")
    XCTAssertEqual(csvField("\t=1\r\n"), "?=1??")
  }

  func testMarkdownIsLiteral() {
    let rows: [(text: String, escaped: String)] = [
      ("![a](b)", #"!\[a\](b)"#), ("# a #", "\\# a \\#"), ("<b>&lt;", #"\<b\>\&lt;"#),
      ("a|b\\", #"a\|b\\"#), ("- a", #"\- a"#), ("---", #"\---"#), ("12) a", #"12\) a"#),
      ("    a\nb\u{1B} ", "a b?"), ("`a` ~b~ $c$", #"\`a\` \~b\~ \$c\$"#),
      ("http://www.a.invalid", #"http\://www\.a.invalid"#), ("*\u{301}", "\\*\u{301}"),
      ("-1.5 ms", "-1.5 ms"), ("1.5 ms", "1.5 ms"),
    ]
    for row in rows { XCTAssertEqual(markdownEscaped(row.text), row.escaped) }
    XCTAssertEqual(
      markdownEscaped("`load.timeout`, `<b>|`", keepsCode: true), #"`load.timeout`, \`\<b\>\|\`"#)
  }

  func testNamesBecomeDistinct() {
    XCTAssertEqual(
      ["a", "a", "a-2", "b\n", "b\t", "a"].withDistinctNames(\.self),
      ["a", "a-2", "a-2-2", "b\n", "b\t-2", "a-3"])
  }
}
