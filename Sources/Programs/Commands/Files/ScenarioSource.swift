import FedsimResults
import FedsimScenarioFormat
import Foundation

/// The source of a scenario: a file, standard input ('-'), a template ('builtin:<name>'), or text
/// that options have generated.
package struct ScenarioSource: Sendable, Equatable {
  /// As the user gave it.
  package let argument: String

  package static let builtinPrefix = "builtin:"

  private var text: String?
  /// The bytes that were already read; nil to read them when they are needed.
  var contents: [UInt8]?
  /// The overrides that options stand for, which are applied before those of `--set`.
  var impliedOverrides: [String] = []

  package init(_ argument: String) { self.argument = argument }

  init(named name: String, text: String) { (argument, self.text) = (name, text) }

  var isGenerated: Bool { text != nil }
  package var isFile: Bool {
    text == nil && argument != "-" && !argument.hasPrefix(Self.builtinPrefix)
  }

  /// The path of the scenario's file as a list, which is empty for a template or standard input.
  var files: [String] { isFile ? [argument] : [] }

  /// The scenarios that `arguments` name, with those in a folder in its place, by name. `note`
  /// is told of the YAML files in a folder that are skipped, because they are meant for other tools
  /// or have been converted to a JSON file of the same name.
  package static func all(_ arguments: [String], note: (String) -> Void = { _ in })
    throws(CommandFailure) -> [ScenarioSource]
  {
    var sources: [ScenarioSource] = []
    for argument in arguments {
      guard InputFile.isFolder(argument) else {
        sources.append(ScenarioSource(argument))
        continue
      }
      let files = try InputFile.files(in: argument, extensions: ["json", "jsonc", "yaml", "yml"])
      let skipped = files.filter { file in
        ScenarioSyntax(fileName: file) == .yaml
          && (files.contains((file as NSString).deletingPathExtension + ".json")
            || (try? InputFile.bytes(of: file, limit: .json).get())
              .map { ScenarioSyntax.isScenario(yaml: $0) } == false)
      }
      if let first = skipped.first {
        let others = skipped.count > 1 ? " and \(skipped.count - 1) more" : ""
        note(
          "skipped '\(first)'\(others): YAML that is not a scenario, or has a JSON file of the "
            + "same name"
        )
      }
      let others = [".schema.json", ".result.json"]
      let found = files.filter { !others.contains(where: $0.hasSuffix) && !skipped.contains($0) }
      guard !found.isEmpty else {
        throw CommandFailure(.noInput, "The folder '\(argument)' contains no scenario.")
      }
      sources += found.map { ScenarioSource($0) }
    }
    return sources
  }

  /// The bytes of the scenario.
  package func bytes(in terminal: Terminal, limit: InputLimit = .json) throws(CommandFailure)
    -> [UInt8]
  {
    if let contents { return contents }
    if let text { return Array(text.utf8) }
    guard argument.hasPrefix(Self.builtinPrefix) else {
      do throws(CommandFailure) {
        return try InputFile.read(argument, limit: limit, in: terminal)
      } catch {
        throw withTemplateHint(error)
      }
    }
    let name = String(argument.dropFirst(Self.builtinPrefix.count))
    guard let template = Templates.named(name) else {
      let guess = nearestName(to: name, among: Templates.all.map(\.name))
      let hint =
        guess.map { "Did you mean '\(Self.builtinPrefix)\($0)'?" }
        ?? "See 'fedsim list templates'."
      throw CommandFailure(.noInput, "There is no template named '\(name)'. \(hint)")
    }
    return Array(template.text.utf8)
  }

  /// The name in diagnostics, from which the scenario's name comes: a template has a file's name, a
  /// stream none.
  package var name: String {
    if argument.hasPrefix("/dev/") { return "-" }
    guard argument.hasPrefix(Self.builtinPrefix) else { return argument }
    let name = String(argument.dropFirst(Self.builtinPrefix.count))
    return "\(name).\(Templates.named(name)?.fileExtension ?? "json")"
  }

  /// The checked scenario, or all that is wrong with it.
  package func read(_ bytes: [UInt8], overrides: [String]) -> ReadResult {
    ScenarioReader.read(bytes: bytes, name: name, overrides: impliedOverrides + overrides) { path in
      Self.matrix(at: besideScenario(path))
    }
  }

  /// Reads the file of round trips that a scenario names.
  static func matrix(at path: String) -> Result<[UInt8], FileProblem> {
    InputFile.bytes(of: path, limit: .matrix).mapError { FileProblem($0.reason) }
  }

  /// The path of a file that the scenario names, relative to the scenario's own.
  func besideScenario(_ path: String) -> String {
    let folder = isFile ? argument.folderName : ""
    return path.hasPrefix("/") || folder.isEmpty ? path : "\(folder)/\(path)"
  }

  private func withTemplateHint(_ failure: CommandFailure) -> CommandFailure {
    guard failure.status == .noInput, Templates.named(argument) != nil,
      !FileManager.default.fileExists(atPath: argument)
    else { return failure }
    return CommandFailure(
      .noInput,
      "Cannot read '\(argument)': there is no such file. "
        + "Did you mean '\(Self.builtinPrefix)\(argument)'?")
  }
}
