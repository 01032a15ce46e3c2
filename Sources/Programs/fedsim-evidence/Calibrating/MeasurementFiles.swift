import FedsimCommands
import FedsimResults
import FedsimScenarioFormat
import FedsimValidation

/// The files that the arguments of `fedsim calibrate` name.
struct MeasurementFiles {
  /// The measurements of etcd and of Kubernetes.
  private(set) var clusters: [ClusterMeasurement] = []
  private(set) var federations: [FederationMeasurement] = []

  /// Reads all files and prints their diagnostics. Throws if one has an error.
  init(_ arguments: [String], in context: CommandContext) throws(CommandFailure) {
    let paths = try Self.paths(arguments, in: context)
    for path in paths {
      let bytes = try InputFile.read(path, limit: .json, in: context.terminal)
      let name = path == "-" ? "<stdin>" : path
      switch FederationMeasurement.read(bytes: bytes, name: name) {
      case .measurement(let file):
        federations.append(file)
        guard !file.omissions.isEmpty else { continue }
        context.note("\(file.name): not compared: \(file.omissions.joined(separator: ", "))")
      case .invalid(let diagnostics):
        context.printError(Diagnostic.render(diagnostics, of: path, as: .text, omitted: 0))
      case nil:
        let result = MeasurementReader.read(bytes: bytes, name: name)
        let errors = result.diagnostics.filter { $0.severity == .error }
        let shown = context.options.isQuiet ? errors : result.diagnostics
        context.printError(
          Diagnostic.render(shown, of: path, as: .text, omitted: result.omittedErrors))
        if let measurement = result.measurement { clusters.append(measurement) }
      }
    }
    if paths.isEmpty {
      context.printError("fedsim: There is no measurement file. Subfolders are not searched.\n")
    }
    guard clusters.count + federations.count == paths.count, !paths.isEmpty else {
      throw CommandFailure(.badInput)
    }
  }

  private static func paths(_ arguments: [String], in context: CommandContext)
    throws(CommandFailure) -> [String]
  {
    var paths: [String] = []
    for argument in arguments {
      guard InputFile.isFolder(argument) else {
        paths.append(argument)
        continue
      }
      for path in try InputFile.files(in: argument, extensions: ["json"])
      where !path.dropFirst(argument.count + 1).contains("/") {
        if path.hasSuffix("/comparison.json") {
          context.note("skipped \(path), which holds earlier results and is not a measurement")
        } else {
          paths.append(path)
        }
      }
    }
    return paths
  }
}
