import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

final class CompletionTests: XCTestCase {
  /// Returns the completions of the last word of `line`.
  private func words(_ line: String) -> [String] {
    let stage = Stage()
    let parts = line.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    XCTAssertEqual(stage.run(["completions", "fish", "--"] + parts), .done, line)
    return stage.printed.split(separator: "\n").map { String($0.prefix { $0 != "\t" }) }
  }

  func testWordsAreCompletedFromTheSpecifications() throws {
    let table: [(line: String, words: [String], number: Int)] = [
      ("comp", ["compare", "completions"], #line),
      ("nothing ", [], #line),
      ("--color al", ["always"], #line),
      ("--color never ver", ["version"], #line),
      ("run --see", ["--seed", "--seeds"], #line),
      ("run --format=j", ["--format=json", "--format=junit"], #line),
      ("run --chart why,time", ["why,timeline"], #line),
      ("run --export csv=none", [], #line),
      ("run --export op", ["openmetrics="], #line),
      ("run x --expect client.write.l", ["client.write.latency"], #line),
      ("compare --metric outage,client.write.r", ["outage,client.write.rate"], #line),
      ("run builtin:wr", ["builtin:wrong-leader"], #line),
      ("new own", ["own-network"], #line),
      ("list regions g", ["gcp"], #line),
      ("schema r", ["result"], #line),
      ("help exi", ["exit-codes"], #line),
      ("check --mu", ["--mutant", "--mutants"], #line),
      ("check --runs ", [], #line),
      ("run -- --see", [], #line),
      ("run x --set dur", ["duration="], #line),
      ("run x --set links[0].l", ["links[0].loss="], #line),
      ("run builtin:three-regions --set gr", ["groups."], #line),
      ("run builtin:three-regions --set groups.", ["groups.etcd."], #line),
      ("run builtin:three-regions --set groups.etcd.pres", ["groups.etcd.preset="], #line),
      (
        "run builtin:three-regions --set groups.etcd.preset=c",
        ["groups.etcd.preset=cloud", "groups.etcd.preset=cozystack"], #line
      ),
      (
        "run builtin:three-regions --set groups.0.members.aws:e",
        ["groups.0.members.aws:eu-west-1="], #line
      ),
      (
        "sweep builtin:three-regions --vary groups.etcd.leader=aws:a",
        ["groups.etcd.leader=aws:ap-northeast-1"], #line
      ),
      ("run x --set groups.0.leader=ibm:eu-d", ["groups.0.leader=ibm:eu-de"], #line),
    ]
    for (line, expected, number) in table {
      XCTAssertEqual(words(line), expected, "line \(number)")
    }
    XCTAssertEqual(words(""), Invocation.specs.map(\.name))
    for spec in Invocation.specs {
      let found = words("\(spec.name) --")
      XCTAssertTrue(found.starts(with: spec.options.map(\.name)), spec.name)
    }
  }

  func testFilesAndFoldersAreCompleted() throws {
    try withFolder { folder in
      try write("{}", to: folder + "/eu.json")
      try write("{}", to: folder + "/.hidden")
      try FileManager.default.createDirectory(
        atPath: folder + "/europe", withIntermediateDirectories: false)
      XCTAssertEqual(words("run \(folder)/e"), [folder + "/eu.json", folder + "/europe/"])
      XCTAssertEqual(words("run x -o \(folder)/eu."), [folder + "/eu.json"])
      XCTAssertEqual(words("run x --export csv=\(folder)/eu."), ["csv=\(folder)/eu.json"])
      XCTAssertEqual(words("run \(folder)/none/x"), [])
      XCTAssertEqual(words("replay \(folder)/.h"), [folder + "/.hidden"])
    }
  }

  /// Pairs of the text before the tab key and the expected command line after it.
  private static let typed = [
    ("fedsim vers", "fedsim version"),
    ("fedsim run --quie", "fedsim run --quiet"),
    ("fedsim list regions --format=js", "fedsim list regions --format=json"),
    ("fedsim run builtin:three-r", "fedsim run builtin:three-regions"),
    ("fedsim run my", "fedsim run my file.json"),
    ("fedsim compare --metric client.out", "fedsim compare --metric client.outage"),
    (
      "fedsim run builtin:three-regions --set groups.etcd.leader=aws:us",
      "fedsim run builtin:three-regions --set groups.etcd.leader=aws:us-east-1"
    ),
    ("fedsim run x --set groups.0.electionT", "fedsim run x --set groups.0.electionTimeout="),
  ]

  /// Types each line on a terminal, then the tab key, and has the shell write the line to a file.
  private func type(
    _ lines: [(String, String)] = typed, in shell: String, _ preparation: String,
    files: [String] = ["my file.json"]
  ) throws {
    try requireLinux(for: "the options of util-linux's script")
    _ = try ExternalTool(String(shell.prefix { $0 != " " }))
    let terminal = try ExternalTool("script")
    let program = try ProcessTests.executable().folderName
    try withFolder { folder in
      for file in files { try write("{}", to: "\(folder)/\(file)") }
      let keys = lines.map { "\($0.0)\t\u{1}echo \u{5} >>.found\n" }.joined()
      let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
      let result = try terminal.run(
        ["-qec", shell, "/dev/null"], input: preparation + "\n" + keys + "exit\n", in: folder,
        environment: ["PATH": "\(program):\(path)", "TERM": "dumb", "HOME": folder])
      let found = (try? read(folder + "/.found")) ?? ""
      XCTAssertEqual(
        found.split(separator: "\n").map(String.init), lines.map(\.1), result.output)
    }
  }

  private static let bash: String = "bash --norc --noprofile -i"
  /// The command that the help gives. macOS's bash 3.2 ignores `source <(…)`.
  private static let bashSetup: String = #"eval "$(fedsim completions bash)""#

  func testBashCompletes() throws {
    try type(in: Self.bash, Self.bashSetup)
  }

  func testBashQuotesWhatItCompletes() throws {
    let names = [
      "a (1).json", "k&c;d.json", "c it's.json", "d$(echo X)`echo Y`.json", "e\"!!\\*.json",
      "f=g:h i.json", "'g $HOME'", "!h; echo\"",
    ]
    var lines = zip("akcdef", names).flatMap { start, name in
      ["", "'", "\""].map { ("fedsim run \($0)\(start)", "fedsim run \(name)") }
    }
    lines += [
      ("fedsim run a\\ \\(", "fedsim run \(names[0])"),
      ("fedsim run a\\", "fedsim run \(names[0])"),
      ("fedsim run f=g:", "fedsim run \(names[5])"), ("fedsim run \\'", "fedsim run \(names[6])"),
      ("fedsim run \"'", "fedsim run \(names[6])"), ("fedsim run '!", "fedsim run \(names[7])"),
      ("fedsim run x --export csv=k", "fedsim run x --export csv=\(names[1])"),
    ]
    let (bash, preparation) = (Self.bash, Self.bashSetup)
    try type(lines, in: bash, preparation, files: names)
    // The completion begins with the quote that is open.
    for (quote, name) in [("'", names[6]), ("\"", names[7])] {
      try type(
        [("fedsim replay \(quote)", "fedsim replay \(name)")], in: bash, preparation, files: [name])
    }
  }

  func testZshCompletes() throws {
    try type(
      in: "zsh -f -i",
      "fedsim completions zsh >_fedsim; fpath=($PWD $fpath); autoload -Uz compinit; "
        + "compinit -u -D; bindkey -e")
  }

  func testFishCompletes() throws {
    let fish = try ExternalTool("fish")
    let program = try ProcessTests.executable().folderName
    try withFolder { folder in
      try write("{}", to: folder + "/my file.json")
      let lines = Self.typed.map { "complete -C '\($0.0)'\n" }.joined()
      let result = try fish.run(
        [
          "--no-config", "-c",
          "set PATH \(program) $PATH\nfedsim completions fish | source\n\(lines)",
        ],
        in: folder, environment: ["HOME": folder])
      let found = result.output.split(separator: "\n").map { $0.prefix { $0 != "\t" } }
      XCTAssertEqual(found.count, Self.typed.count, result.output)
      for (word, line) in zip(found, Self.typed.map(\.1)) {
        XCTAssertTrue(line.hasSuffix(" " + word), "\(word): \(line)")
      }
    }
  }
}
