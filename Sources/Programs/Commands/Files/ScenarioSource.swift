import Foundation
import Results
import ScenarioFormat

/// The source of a scenario: a file, standard input ('-'), or a template ('builtin:<name>').
package struct ScenarioSource: Sendable, Hashable {
  /// As the user gave it.
  package let argument: String

  package static let builtinPrefix = "builtin:"

  package init(_ argument: String) { self.argument = argument }

  package var isFile: Bool { argument != "-" && !argument.hasPrefix(Self.builtinPrefix) }

  /// The path of the scenario's file as a list, which is empty for a template or standard input.
  var files: [String] { isFile ? [argument] : [] }

  /// The scenarios that `arguments` name, with those in a folder in its place, by name. `note`
  /// is told of the YAML files in a folder, which are skipped.
  package static func all(_ arguments: [String], note: (String) -> Void = { _ in })
    throws(CommandFailure) -> [ScenarioSource]
  {
    var sources: [ScenarioSource] = []
    for argument in arguments {
      guard InputFile.isFolder(argument) else {
        sources.append(ScenarioSource(argument))
        continue
      }
      if let yaml = try? InputFile.files(in: argument, extensions: ["yaml", "yml"]) {
        let others = yaml.count > 1 ? " and \(yaml.count - 1) more in YAML" : ""
        note(
          "skipped '\(yaml[0])'\(others), because scenarios must be JSON; convert YAML with "
            + "'yq -o json FILE'")
      }
      let files = try InputFile.files(in: argument, extensions: ["json", "jsonc"])
      let others = [".schema.json", ".result.json"]
      sources += files.filter { file in !others.contains(where: file.hasSuffix) }
        .map(ScenarioSource.init)
    }
    return sources
  }

  /// The bytes of the scenario.
  package func bytes(in terminal: Terminal, limit: InputLimit = .json) throws(CommandFailure)
    -> [UInt8]
  {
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
    ScenarioReader.read(bytes: bytes, name: name, overrides: overrides) { path in
      InputFile.bytes(of: besideScenario(path), limit: .matrix).mapError { problem in
        FileProblem(problem.reason)
      }
    }
  }

  /// The path of a file that the scenario names, relative to the scenario's own.
  private func besideScenario(_ path: String) -> String {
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
