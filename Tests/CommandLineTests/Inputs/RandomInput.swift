import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport

@testable import FedsimCommands

/// A randomly corrupted command line, scenario or saved result.
struct RandomInput {
  var words: [String]
  /// The contents of standard input and of the file `x.json`.
  var text: String

  /// Boundary values, values of the wrong type and empty values.
  private static let values = [
    "", "0", "-1", "1", "51", "9007199254740991", "9223372036854775807", "-9223372036854775808",
    "1e9", "1e999", "0.0000001", "NaN", "null", "true", "-", "=", ",", "..", "1..", "3..1",
    "1..9007199254740991", "0s", "1ns", "1000h", "100%", "1000000000/s", "1ms..1000h", "all",
    "none", "[]", "{}", "[[]]", "{\"a\": 1}", "\"", "aws:us-east-1", "leader", "é漢", "\u{0}",
  ]

  private static let lines = [
    "run builtin:three-zones --seeds 1..2 --chart all",
    "run - --set duration=2s --expect client.write.latency.p99<1s --format json",
    "run x.json --save y.json --export csv=z.csv --export hlog=z.hlog --by region",
    "compare builtin:three-regions builtin:federation --allow-mismatch --seeds 1..1 --by region",
    "compare builtin:three-zones x.json --noise 5 --price-per-gb 0.02 --seeds 2..2 --chart all",
    "sweep builtin:three-zones --vary groups.0.heartbeat=50ms,100ms --seeds 1..2",
    "sweep builtin:three-zones --vary groups.0.heartbeat=50ms..500ms --find client.outage<2s",
    "validate builtin:own-network x.json --print-resolved --diagnostics json --strict",
    "trace builtin:region-outage --to mermaid --until 200ms --group etcd",
    "trace builtin:three-zones --follow election --at 0s --from us-east-1 --group etcd",
    "trace builtin:three-zones --to datadriven --until 200ms --seed 3",
    "new three-regions -o new.json --force", "list regions aws --format csv", "list metrics",
    "schema result", "help run", "help --man", "version", "completions bash -- run --set groups.",
    "check --runs 5 --seed 3 --mutant ignoreEarlierVote", "calibrate m.json --set message=40us",
  ]

  static func commandLine(_ draws: inout Draws) -> RandomInput {
    var words = draws.pick(lines).split(separator: " ").map(String.init)
    for _ in 0..<draws.int(in: 1...4) {
      let place = draws.int(in: 0...words.count - 1)
      switch draws.below(6) {
      case 0 where words.count > 1: words.remove(at: place)
      case 1: words[place] = draws.pick(values)
      case 2:
        let option = draws.pick(draws.pick(Invocation.specs).options + GlobalOptions.all)
        words.insert(option.name, at: place + 1)
        if option.valueName != nil {
          words.insert(draws.pick(option.words + values), at: place + 2)
        }
      case 3: words.swapAt(place, draws.int(in: 0...words.count - 1))
      case 4:
        let parts = words[place].split(separator: "=", maxSplits: 1)
        words[place] = (parts.first.map(String.init) ?? "") + "=" + draws.pick(values)
      default: words[place] = corrupted(words[place], &draws)
      }
    }
    return RandomInput(words: words, text: draws.pick(Templates.all).text(in: .json))
  }

  static func scenario(_ draws: inout Draws) -> RandomInput {
    let uses = [
      "run - --chart all", "run x.json --format markdown --by region",
      "validate - --print-resolved",
      "run - --format perfetto", "compare x.json builtin:three-zones --allow-mismatch --seeds 1..1",
      "trace - --to mermaid --until 100ms", "completions zsh -- run x.json --set groups.0.",
    ]
    var text = draws.pick(Templates.all).text(in: .json)
    for _ in 0..<draws.int(in: 1...3) { text = replacingValue(text, &draws) }
    if draws.oneIn(4) { text = corrupted(text, &draws) }
    return RandomInput(words: draws.pick(uses).split(separator: " ").map(String.init), text: text)
  }

  static func savedResult(_ result: String, _ draws: inout Draws) -> RandomInput {
    var words = ["compare", "x.json", draws.pick(["x.json", "builtin:three-zones"])]
    words += ["--allow-mismatch", "--chart", "all", "--seeds", "1..1"]
    if draws.oneIn(3) { words = ["report", "x.json", "--chart", "all"] }
    if draws.oneIn(2) { words += ["--format", draws.pick(GlobalOptions.format.spec.words)] }
    if draws.oneIn(3) { words += ["--by", "region"] }
    var text = result
    for _ in 0..<draws.int(in: 1...3) { text = replacingValue(text, &draws) }
    if draws.oneIn(6) { text = corrupted(text, &draws) }
    return RandomInput(words: words, text: text)
  }

  /// Returns `text` with a randomly chosen JSON value replaced.
  private static func replacingValue(_ text: String, _ draws: inout Draws) -> String {
    let bytes = Array(text.utf8)
    let ends = Set(",]}\n".utf8)
    let start = draws.int(in: 0...bytes.count - 1)
    guard let colon = bytes[start...].firstIndex(where: { $0 == 0x3A || $0 == 0x2C }),
      let end = bytes[(colon + 1)...].firstIndex(where: ends.contains)
    else { return text }
    let value = draws.pick(values)
    let isPlain = Int64(value) != nil || "[{nt".contains(value.first ?? " ")
    let inserted = isPlain ? value : "\"\(value)\""
    return String(decoding: bytes[...colon] + Array(inserted.utf8) + bytes[end...], as: UTF8.self)
  }

  /// Returns `text` with some bytes changed, removed or duplicated.
  private static func corrupted(_ text: String, _ draws: inout Draws) -> String {
    var bytes = Array(text.utf8)
    guard !bytes.isEmpty else { return text }
    let place = draws.int(in: 0...bytes.count - 1)
    let end = min(bytes.count, place + draws.int(in: 1...9))
    switch draws.below(3) {
    case 0: bytes[place] = draws.pick(Array("0:.,=\"{}[]- x9".utf8))
    case 1: bytes.removeSubrange(place..<end)
    default: bytes.insert(contentsOf: bytes[place..<end], at: end)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
