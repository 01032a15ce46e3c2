import FedsimScenarioFormat

/// Where `new` and `import` write their scenario, and in which notation.
struct ScenarioOutput: Sendable {
  static let force = Flag("--force", "Overwrite the --output file if it exists.")
  static let yaml = Flag(
    "--yaml", "Write YAML. (default: if the --output name ends in .yaml or .yml)")

  private let mayOverwrite: Bool
  private let isYAML: Bool

  init(_ parsed: ParsedArguments) {
    (mayOverwrite, isYAML) = (parsed.isOn(Self.force), parsed.isOn(Self.yaml))
  }

  /// Fails if the file exists and may not be replaced.
  func check(in context: CommandContext) throws(CommandFailure) {
    if let path = context.options.outputPath, !mayOverwrite { try OutputFile(path).checkAbsent() }
  }

  /// Writes the scenario `json` to the file of `--output`, or to standard output.
  func deliver(_ json: String, in context: CommandContext) throws(CommandFailure) {
    try context.deliver((requestedSyntax(in: context) ?? .json).text(ofJSON: json))
  }

  /// Returns the notation that the options or the file's name ask for; nil if they leave it open.
  func requestedSyntax(in context: CommandContext) -> ScenarioSyntax? {
    let path = context.options.outputPath?.lowercased() ?? ""
    if isYAML || ScenarioSyntax(fileName: path) == .yaml { return .yaml }
    let namesJSON = [".json", ".jsonc"].contains(where: path.hasSuffix)
    return namesJSON || context.options.format == .json ? .json : nil
  }
}

extension GlobalOptions {
  /// The file of `--output`; nil for standard output.
  var outputPath: String? { output == "-" ? nil : output }
}
