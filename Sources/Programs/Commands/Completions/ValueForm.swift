import JSON
import Plans
import Regions
import Results
import ScenarioFormat

/// What a value looks like, by its label in the help, and so what completes it.
struct ValueForm {
  /// "<file>".
  let label: String
  /// All values that there are, where the specification names them.
  let words: [String]

  /// - Parameters:
  ///   - arguments: those given before, among which may be a scenario.
  ///   - read: the bytes of one, if it can be read.
  func completions(
    of typed: String, among arguments: [String], read: (String) -> [UInt8]?
  ) -> [ShellCompletion] {
    switch label {
    // Lists without words of their own are of regions.
    case "<list>":
      return list(typed, of: words.isEmpty ? Self.regions : words.map { ShellCompletion($0) })
    case _ where !words.isEmpty: return words.map { ShellCompletion($0) }.completing(typed)
    case "<file>", "<folder>", "<result>", "<measurement>", "<file or folder>":
      return FileNames.completions(of: typed)
    case "<scenario>", "<baseline> <other>":
      let templates = Templates.all.map {
        ShellCompletion(ScenarioSource.builtinPrefix + $0.name, $0.summary)
      }
      return FileNames.completions(of: typed) + templates.completing(typed)
    case "<fmt=file>":
      guard let equals = typed.firstIndex(of: "=") else {
        return Export.formats.map { ShellCompletion("\($0)=") }.completing(typed)
      }
      return FileNames.completions(of: String(typed[typed.index(after: equals)...])).map {
        ShellCompletion(typed[...equals] + $0.word)
      }
    case "<path=value>", "<path=values>":
      let document = arguments.lazy.compactMap(read).compactMap {
        JSONParser.parse($0, from: 0, origin: .file, mistakeLimit: 10).root
      }.first
      return SettingPath(document: document).completions(of: typed)
    case "<name=time>":
      return MachinePlan.times.map { ShellCompletion("\($0.name)=") }.completing(typed)
    case "<rule>": return Self.rule(typed)
    default: return []
    }
  }

  static let regions = RegionCatalogue.builtIn.regions.map {
    ShellCompletion($0.description, $0.city)
  }

  /// The last part of a list with commas between; a part may have a weight, as `aws:us-east-1=3`.
  private func list(_ typed: String, of all: [ShellCompletion]) -> [ShellCompletion] {
    let start = typed.lastIndex(of: ",").map { typed[...$0] } ?? ""
    let given = start.split(separator: ",").map { $0.prefix { $0 != "=" } }
    return all.filter { !given.contains(Substring($0.word)) }
      .map { ShellCompletion(start + $0.word, $0.meaning) }.completing(typed)
  }

  /// A metric, then a number taken from it.
  private static func rule(_ typed: String) -> [ShellCompletion] {
    guard let blank = typed.firstIndex(of: " ") else {
      return Metric.allCases.map { ShellCompletion($0.rawValue, $0.entry.title) }.completing(typed)
    }
    guard let metric = Metric.named(String(typed[..<blank])), metric.entry.kind == .distribution
    else { return [] }
    return Statistic.allCases.filter { $0 != .value }
      .map { ShellCompletion(typed[...blank] + $0.rawValue) }.completing(typed)
  }
}
