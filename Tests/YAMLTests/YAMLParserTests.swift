import FedsimJSON
import FedsimSimKernel
import FedsimTestSupport
import FedsimYAML
import XCTest

final class YAMLParserTests: XCTestCase {
  /// Returns the document as compact JSON, or "OFFSET: MESSAGE".
  private func parsed(_ text: String) -> String {
    switch YAMLParser.parse(Array(text.utf8)) {
    case .success(let root): root.text(.compact)
    case .failure(let mistake): "\(mistake.offset): \(mistake.message)"
    }
  }

  func testPlainScalarsFollowTheCoreSchema() {
    let rows: KeyValuePairs<String, String> = [
      "no": #""no""#, "On": #""On""#, "True": "true", "FALSE": "false", "tRUE": #""tRUE""#,
      "~": "null", "": "null", "1e3": "1e3", "+012": "12", "-.5": "-0.5", "3.": "3", "0x1F": "31",
      "0o17": "15", "0o8": #""0o8""#, "1_000": #""1_000""#, "1:30": #""1:30""#, "1e": #""1e""#,
      "3.5.7": #""3.5.7""#, "2026-01-02": #""2026-01-02""#, "80ms": #""80ms""#, "'1'": #""1""#,
      "a#b # c": #""a#b""#,
    ]
    for (text, json) in rows { XCTAssertEqual(parsed("k: \(text)"), #"{"k":\#(json)}"#, text) }
  }

  func testCollectionsScalarsAndAliases() {
    let rows: KeyValuePairs<String, String> = [
      " - a\n - b": #"["a","b"]"#, "aws:us-east-1: 1": #"{"aws:us-east-1":1}"#,
      "{aws:us-east-1: 1, \"b\":2, c}": #"{"aws:us-east-1":1,"b":2,"c":null}"#,
      "a:\n- b: 1\n  c: 2\n- - 3\nd: [x: 1, y,]": #"{"a":[{"b":1,"c":2},[3]],"d":[{"x":1},"y"]}"#,
      "%YAML 1.2\n--- # c\r\na: b\r\n  c\r\n\r\n  d\r\n...\n---\n": #"{"a":"b c\nd"}"#,
      "a: |\n  x\n   y\n\nb: >-\n  p\n  q\n\n  r\nc: |+\n z\n\n":
        #"{"a":"x\n y\n","b":"p q\nr","c":"z\n\n"}"#,
      "a: 'it''s\n  so'": #"{"a":"it's so"}"#,
      "b: \"\\x41\\u00e9\\\n  \\ud83d\\ude00\"": #"{"b":"Aé😀"}"#,
      "a: &x\n  - 1\nb: *x\nc: &y 2\n? d\n: *y": #"{"a":[1],"b":[1],"c":2,"d":2}"#,
    ]
    for (text, json) in rows { XCTAssertEqual(parsed(text), json, text) }
  }

  func testWhatIsUnsupportedOrMalformedIsRefusedByName() {
    let rows: KeyValuePairs<String, String> = [
      "a: !!str 1": "3: YAML tags", "a: &x {b: 1}\nc: {<<: *x}": "17: merge keys",
      "[a]: 1": "0: keys that are", "a: 1\n---\nb: 2": "9: a second YAML document",
      "%YAML 1.1\n---\na: no": "0: directives", "a:\n\tb: 1": "3: YAML does not allow tabs",
      "a: 1\na: 2": "5: this key appears twice", "a: .inf": "3: numbers must be finite",
      "a: *x": "3: no anchor", "a: &x [*x]": "7: an alias cannot contain itself",
      "a: b: c": "4: a nested mapping", "a: \"b\nc: 1": "3: this quote is not closed",
      "a: [1\nb: 2": "6: a bracket above", "a:\n    b: 1\n  c: 2": "14: this line is not aligned",
      "a: 1\nb:2": "5: expected a colon", "a: \"\\q\"": "4: this escape",
      String(repeating: "[", count: 99): "64: nesting is deeper",
    ]
    for (text, start) in rows {
      XCTAssertTrue(parsed(text).hasPrefix(start), "\(text): \(parsed(text))")
    }
  }

  func testAliasesCannotExpandBeyondTheLimits() {
    let long = String(repeating: "x", count: 100_000)
    let wide = (1...9).map {
      "k\($0): &k\($0) [" + String(repeating: "*k\($0 - 1), ", count: 9) + "]"
    }
    let deep = (1...70).map { "k\($0): &k\($0) [*k\($0 - 1)]" }
    for lines in [["k0: &k0 x"] + wide, ["k0: &k0 \(long)"] + wide.prefix(2), ["k0: &k0 x"] + deep]
    {
      XCTAssertTrue(parsed(lines.joined(separator: "\n")).contains("aliases expand the file"))
    }
  }

  /// `FEDSIM_RUNS=100000 swift test --filter Fuzzed` runs this for longer.
  func testFuzzedTextEndsInATreeOrAnErrorInsideTheText() {
    let sample = """
      %YAML 1.2
      ---
      a: &x [1, "b\\n", {c: 'd', ? e : 0x1}]  # f
      g:
      - h: >+2
            i

          j
      - ? k
        : *x
      - - l
          m
      ...
      """
    forEverySeed(count: 300) { draws in
      for _ in 0..<10 {
        let bytes = damaged(sample, alphabet: "\n\r\t -:?#&*![]{},|>'\"\\%.01ae", &draws)
        _ = YAMLParser.parseValue(in: bytes, range: bytes.indices, ignoring: ["g"])
        switch YAMLParser.parse(bytes) {
        case .failure(let mistake): XCTAssertLessThanOrEqual(mistake.span.end, bytes.count)
        // JSON is YAML, so what was read must be read back as it is.
        case .success(let root): XCTAssertEqual(parsed(root.text(.document)), root.text(.compact))
        }
      }
    }
  }
}
