import FedsimPaste
import FedsimScenarioFormat
import FedsimText

/// The output of one command, or one file of configuration.
enum InputPiece {
  case nodes(NodeList)
  case etcd(EtcdReport)
  case scrape(MetricsScrape)
  case configuration(ConfiguredSettings)
  case workloads(WorkloadList)

  /// The number of nodes, members, samples, settings or objects.
  var size: Int {
    switch self {
    case .nodes(let list): list.nodes.count
    case .etcd(let report): report.members.count
    case .scrape(let scrape): scrape.samples.count
    case .configuration(let configuration): configuration.settings.count
    case .workloads(let list): list.count
    }
  }

  /// What the piece is, with its article.
  var description: String {
    switch self {
    case .nodes(let list): list.description
    case .etcd(let report): report.description
    case .scrape(let scrape): "a scrape with round trips to \(counted(scrape.peers.count, "peer"))"
    case .configuration(let configuration): configuration.description
    case .workloads(let list): list.description
    }
  }
}

/// Everything that the files of an import hold, in their order.
package struct ImportInput {
  private(set) var pieces: [(file: String, content: InputPiece)] = []
  /// The damage that the files have or may have.
  private(set) var warnings: [String] = []
  /// A sentence for each file, which says what was read from it and what was left out.
  package private(set) var account: [String] = []

  package init() {}

  /// Adds everything that `file` holds. Pasted text may mix several kinds of output with prompts.
  package mutating func read(_ file: [UInt8], name: String) throws(ImportError) {
    var (found, unused): ([InputPiece], UnusedInput) = ([], UnusedInput())
    if file.isEmpty { throw ImportError(message: "Cannot import '\(name)': it is empty.") }
    for text in PastedText.sources(in: FileText(file).bytes) {
      let reader = try PasteReader.read(text, name: name, after: unused)
      found += reader.pieces
      warnings += reader.warnings
      unused = reader.unused
    }
    if found.isEmpty { throw unused.error(for: name) }
    pieces += found.map { (name, $0) }
    let descriptions = found.map(\.description)
    let read = descriptions.distinct.prefix(20).map { text in
      let count = descriptions.count { $0 == text }
      return count == 1 ? text : "\(text) (\(count.grouped) times)"
    }
    let leftOut = unused.leftOut.isEmpty ? "" : " Left out: \(unused.leftOut.listed)."
    let doubt = unused.hasOpenEnd ? " Its format does not show whether lines are missing." : ""
    account.append("\(name): \(read.joined(separator: "; ")).\(leftOut)\(doubt)")
  }
}
