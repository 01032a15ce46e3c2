import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

/// `fedsim check-history`, from the bytes of a file to the exit code.
final class CheckHistoryTests: XCTestCase {
  private func check(_ history: String, _ options: String...) -> (code: ExitCode, text: String) {
    let stage = Stage(input: history)
    let code = stage.run(["check-history", "-"] + options)
    return (code, stage.printed + stage.complained)
  }

  /// Returns a history in each notation: a write of 1 completes, and then a read returns `result`.
  private func notations(reading result: String) -> [String] {
    let events = [
      (0, "invoke", "write", "1"), (0, "ok", "write", "1"), (1, "invoke", "read", "nil"),
      (1, "ok", "read", result),
    ]
    let rows = events.map { "\($0)\t:\($1)\t:\($2)\t\($3)" }
    let maps = events.map { "{:process \($0), :type :\($1), :f :\($2), :value \($3)}" }
    let objects = events.map {
      #"{"process": \#($0), "type": "\#($1)", "f": "\#($2)", "value": \#($3)}"#
        .replacing("nil", with: "null")
    }
    let nemesis = #"""
      {:process :nemesis, :type :info, :f :start, :value [:cut {"n1" #{"n2"}} (1/2 ##Inf \] 3N)],
       :error #error {:at #object[Thing 0x1f "a \"b\" \u00e9"] :re #"a+" #_ :gone}} ; a comment
      """#
    let log =
      ["INFO [2024-01-01 10:00:00,000] main - jepsen.core Running {:a", " 1}"]
      + rows.map { "2024-01-01 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: " + $0 }
      + [
        "INFO  jepsen.util - :nemesis\t:info\t:stop\t#<Odd ]", "INFO  jepsen.core - Done", rows[1],
      ]
    // A double cannot tell these times apart.
    let t: Int = 1 << 60
    let intervals = [
      #"{"process":1,"f":"get","key":"a","value":\#(result),"call":\#(t + 2),"return":\#(t + 3)}"#,
      #"{"process":0,"f":"put","key":"a","value":1,"call":\#(t),"return":\#(t + 1)}"#,
    ]
    let files: [[String]] = [
      rows, rows.map { "INFO  jepsen.util - " + $0 }, log, maps, [nemesis] + maps,
      ["; title", "["] + maps + ["]"], ["("] + maps + [")"], maps.map { "#jepsen.history.Op" + $0 },
      ["# title"] + objects + ["", ""], ["[" + objects.joined(separator: ",\n") + "]"],
      intervals.map { $0.replacing("nil", with: "null") },
    ]
    return files.flatMap {
      [$0.joined(separator: "\n"), "\u{FEFF}" + $0.joined(separator: "\r\n")]
    }
  }

  func testEveryNotationGivesTheSameVerdict() {
    for (result, code) in [("1", ExitCode.done), ("nil", .violation)] {
      for history in notations(reading: result) {
        let outcome = check(history)
        XCTAssertEqual(outcome.code, code, history + "\n" + outcome.text)
        XCTAssertTrue(outcome.text.contains("<stdin>: 2 operations"), outcome.text)
      }
    }
  }

  func testOutcomesKeysAndOptions() {
    let written = "0 :invoke :write 1|0 :ok :write 1|"
    let failedSwap = written + "0 :invoke :cas [1 2]|0 :fail :cas [1 2]"
    let keyed = "0 :invoke :write [:a 1]|0 :ok :write [:a 1]|"
    let rows: [(history: String, option: String, code: ExitCode, says: String)] = [
      // An unknown outcome may take effect much later, or never; a failure never does.
      ("0 :invoke :write 2|0 :info :write 2|" + written + read("1") + read("2"), "-v", .done, ""),
      ("3 :invoke :write 2|" + read("2") + read("nil"), "-v", .violation, "on line 5"),
      ("0 :invoke :write 2|0 :fail :write 2|" + read("2"), "-v", .violation, "read -> 2"),
      (failedSwap, "-v", .done, ""), (failedSwap, "--failed-cas=mismatch", .violation, "-> no"),
      (failedSwap + " :no-leader", "--failed-cas=mismatch", .done, ""),
      ("0 :invoke :write 1|0 :ok :write 7|" + read("7"), "-v", .done, ":2: this update completes"),
      ("INFO  jepsen.util - :nemesis :info :start nil", "-v", .undecided, "no client operations"),
      ("[]", "--format=json", .undecided, #""verdict": "undecided""#),
      ("0 :invoke :write 1|0 :info :write 1", "-v", .undecided, "no operation succeeded"),
      ("0 :invoke :read [nil nil]|0 :ok :read [1 1]", "-v", .violation, "versioned register"),
      (read("0"), "-v", .violation, "use --initial 0"), (read("0"), "--initial=0", .done, ""),
      ("0 :invoke :cas [nil \"x\"]|0 :ok :cas [nil \"x\"]|" + read("\"x\""), "-v", .done, ""),
      (keyed + "1 :invoke :read [:b nil]|1 :ok :read [:b nil]", "-v", .done, "on 2 keys"),
      (keyed + "1 :invoke :read [:a nil]|1 :ok :read [:a nil]", "-v", .violation, "key \"a\""),
      (keyed + "1 :invoke :cas [:a [1 2]]|1 :ok :cas [:a [1 2]]", "-v", .done, "on 1 key"),
      (keyed + "1 :invoke :cas [:a 3 2]|1 :ok :cas [:a 3 2]", "-v", .violation, "cas 3 to 2"),
      (keyed + read("[:a 1]"), "-v", .done, "2 operations (Jepsen log, register"),
      (keyed, "--tuples=never", .done, "1 operation (Jepsen"),
      (written + read("1"), "--model=kv", .done, "key-value model"),
      (written + read("1"), "--input-format=jsonl", .badInput, "invalid JSON"),
      (written + read("1") + written + read("1"), "--states=1", .undecided, "Raise --states"),
    ]
    for row in rows {
      let outcome = check(row.history.replacing("|", with: "\n"), row.option)
      XCTAssertEqual(outcome.code, row.code, row.history + "\n" + outcome.text)
      XCTAssertTrue(row.says.isEmpty || outcome.text.contains(row.says), outcome.text)
    }
  }

  private func read(_ result: String) -> String { "1 :invoke :read nil|1 :ok :read \(result)|" }

  func testSwapsAndAppendsInJSON() {
    let write = #"{"process":0,"f":"write","value":{"a":1,"b":2},"call":1,"return":2}"# + "\n"
    let swap = write + #"{"process":0,"f":"cas","value":[{"b":2.0,"a":1},5],"call":3,"return":4"#
    XCTAssertEqual(check(swap + "}").code, .done)
    XCTAssertEqual(check(swap + #","swapped":false}"#).code, .violation)
    XCTAssertEqual(check(swap + #","type":"fail"}"#).code, .done)
    XCTAssertEqual(check(swap + #","type":"fail"}"#, "--failed-cas=mismatch").code, .violation)
    let appends = """
      {"process":0,"f":"append","key":1,"value":"a","call":1,"return":null}
      {"process":1,"f":"append","key":1,"value":"b","call":2,"return":3}
      {"process":1,"f":"delete","key":2,"call":4,"return":5}
      {"process":2,"f":"get","key":1,"call":4,"return":5,"value":
      """
    XCTAssertEqual(check(appends + #""ba"}"#).code, .done)
    XCTAssertEqual(check(appends + #""a"}"#).code, .violation)
  }

  func testTheJSONDocumentLocatesTheViolation() throws {
    let outcome = check(notations(reading: "nil")[0], "--format", "json")
    let document = try XCTUnwrap(
      JSONSerialization.jsonObject(with: Data(outcome.text.utf8)) as? [String: Any])
    XCTAssertEqual(document["format"] as? String, "fedsim.check-history/1")
    XCTAssertEqual(document["verdict"] as? String, "violation")
    let violation = try XCTUnwrap(document["violation"] as? [String: Any])
    XCTAssertEqual(["process", "callLine", "line"].map { violation[$0] as? Int }, [1, 3, 4])
    XCTAssertEqual(violation["longestOrder"] as? [Int], [1])
  }

  func testTheOutputDoesNotDependOnTheNumberOfThreads() {
    var lines: [String] = []
    for key in 0..<40 {
      let read = key % 10 == 7 ? 2 : 1
      lines.append(#"{"process":0,"f":"write","key":\#(key),"value":1,"call":0,"return":1}"#)
      lines.append(#"{"process":0,"f":"read","key":\#(key),"value":\#(read),"call":2,"return":3}"#)
    }
    let texts = ["1", "2", "16"].map {
      check(lines.joined(separator: "\n"), "--format=json", "--jobs", $0).text
    }
    XCTAssertEqual(Set(texts).count, 1)
    XCTAssertTrue(texts[0].contains(#""key": "7""#), texts[0])
  }

  func testMalformedFilesAreReportedWithLineAndColumn() {
    let log = "INFO  jepsen.util - 0 :invoke :read nil\n"
    let edn = "{:process 0 :type :invoke :f :get :key 1}\n"
    let json = #"{"process":0,"type":"invoke","f":"read"}"# + "\n"
    let rows: [(history: String, says: String)] = [
      ("", "1:1: found no operations"), ("\nhello", "2:1: found no operations"),
      (log + "INFO  jepsen.util - 0 :okay :read 1", "2:23: unknown type"),
      (log + "INFO  jepsen.util - 0 :ok :read", "2:32: the line ends early"),
      (log + "stray text", "2:1: this line is neither"), (log + log, "2:21: process 0 invokes"),
      ("0 :ok :read 1", "1:1: process 0 completes"),
      ("0 :invoke :cas [1 2", "1:16: this '[' has no closing"),
      ("0 :invoke :cas 1", "1:1: the value of a cas"),
      ("0 :invoke :write 1x", "1:18: \"1x\" is not"),
      ("0 :invoke :read [1 nil]\n0 :ok :read [2 5]", "2:13: expected a tuple [1 value]"),
      (edn + "{:process 0 :type :ok :f :put}", "2:1: this completion has another function"),
      (edn + "{:process 0 :type :ok :f :get :key 2}", "2:1: this completion has another key"),
      (edn + "{:process 1 :type :invoke :f :get}", "2:1: either every operation"),
      (edn + "{:é 1 :process 1 :type :invoke :f :txn}", "2:35: unknown function"),
      (edn + " {:process}", "2:2: this map has an odd"), (edn + "{:a \"b}", "2:5: this string"),
      (edn + "{:a [1}}", "2:7: expected ']'"), (edn + "7", "2:1: expected an operation"),
      (edn + String(repeating: "#_[", count: 9_000), "nested more than"),
      ("=== RUN\n" + json, "1:1: this line is not JSON"),
      (json + #"{"process":0,"process":1}"#, "2:14: invalid JSON"),
      (json + #"{"process":0,"value":01}"#, "2:22: invalid JSON"),
      (json + #"{"process":0,"value":{"a":}}"#, "2:27: invalid JSON"),
      (json + #"{"value":"# + String(repeating: "[", count: 9_000), "nested too deeply"),
      ("[" + json + "," + #"{"process":1,"type":"invoke","f":"read"},]"#, "2:43: invalid JSON"),
      ("0 :invoke :write \"\\ud800\"", "1:19: this escape is half"),
      ("0 :invoke :read [nil nil]\n0 :ok :read 5", "2:13: expected [version value]"),
      (json + #"{"process":0 "type":"ok"}"#, "2:14: invalid JSON"),
      (json + #"{"process":0,"type":"ok","f":"read"}"#, "2:1: the field 'value' is missing"),
      (json + #"{"process":"a","type":"ok"}"#, "2:12: 'process' must be a whole number"),
      (#"{"process":0,"f":"read","value":1,"call":5,"return":4}"#, "1:53: the operation returns"),
    ]
    for row in rows {
      let outcome = check(row.history)
      XCTAssertEqual(outcome.code, .badInput, row.says)
      XCTAssertTrue(outcome.text.contains(row.says), "\(row.says): \(outcome.text)")
    }
  }

  func testDamagedFilesNeverTrap() {
    var random = SplitMix(state: 41)
    func below(_ bound: Int) -> Int { Int(random.next() % UInt64(bound)) }
    let noise = Array("{}[]()\"#_;:,\\ \n\r0-éu")
    for history in notations(reading: "1") {
      for _ in 0..<20 {
        var text = Array(history)
        text[below(text.count)] = noise[below(noise.count)]
        if below(2) == 0 { text.removeLast(below(text.count)) }
        XCTAssertTrue(
          [.done, .violation, .undecided, .badInput].contains(check(String(text)).code))
      }
    }
  }
}
