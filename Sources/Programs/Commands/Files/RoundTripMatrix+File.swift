import FedsimPlanning
import FedsimRegions
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText

extension RoundTripMatrix {
  /// Reads the file of `--matrix`. `named` are the regions that the user has named elsewhere.
  static func read(_ path: String, for named: [String], in context: CommandContext)
    throws(CommandFailure) -> RoundTripMatrix
  {
    let file = try InputFile.read(path, limit: .matrix, in: context.terminal)
    var spelling = RegionSpelling(
      full: { named.contains($0) ? $0 : RegionCatalogue.builtIn.region(inHeading: $0)?.name ?? $0 },
      nearest: { nearestName(to: $0, among: $1) })
    let used = Set(named.map { Site(named: $0.lowercased()) })
    spelling.isUsed = { used.contains(Site(named: $0.lowercased())) }
    do throws(RoundTripMatrixError) {
      let matrix = try RoundTripMatrix(
        csv: FileText(matrix: file).bytes,
        spelling: spelling)
      if let doubt = matrix.plausibilityWarning {
        context.warn("\(path): \(doubt.message) (\(doubt.help))")
      }
      return matrix
    } catch {
      throw CommandFailure(
        .badInput, "'\(path)' is not a valid matrix of round-trip times:",
        details: error.problems.map { "\(path):\($0)" })
    }
  }
}
