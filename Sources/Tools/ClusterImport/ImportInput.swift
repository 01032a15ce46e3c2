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
  /// What one file holds.
  private struct File {
    let name: String
    var pieces: [InputPiece]
    let unused: UnusedInput

    /// Whether it has nothing but Kubernetes objects of an application, or of no use.
    var isManifest: Bool {
      pieces.allSatisfy { if case .workloads = $0 { true } else { false } }
    }
  }

  /// The command that lists the objects of an application which every cluster knows.
  package static let applicationCommand: String =
    "kubectl get deploy,sts,ds,svc,cm,pvc,ingress,hpa -A -o json"
  /// The number of manifests above which they share one line of the account.
  private static let mostListed: Int = 4

  private var filesAsRead: [File] = []
  /// The damage that the files have or may have.
  private(set) var warnings: [String] = []

  package init() {}

  /// The files. Beside other workloads, a StatefulSet of etcd is a database of the application, and
  /// does not describe the control plane.
  private var files: [File] {
    let hasApplication = filesAsRead.lazy.flatMap(\.pieces).contains {
      if case .workloads(let list) = $0 {
        list.workloads.contains { !$0.isOfSystem }
      } else {
        false
      }
    }
    return filesAsRead.map { file in
      var file = file
      for case (let index, .configuration(let settings)) in file.pieces.enumerated()
      where hasApplication {
        if let list = settings.statefulSet { file.pieces[index] = .workloads(list) }
      }
      return file
    }
  }

  var pieces: [(file: String, content: InputPiece)] {
    files.flatMap { file in file.pieces.map { (file.name, $0) } }
  }

  /// The reason why the files together describe nothing; nil if they do describe something.
  var refusal: ImportError? {
    let isUsable = pieces.contains {
      if case .workloads(let list) = $0.content { !list.workloads.isEmpty } else { true }
    }
    guard !isUsable, let first = files.first else { return nil }
    guard let (file, content) = pieces.first else { return first.unused.error(for: first.name) }
    return ImportError(
      message: "Cannot import '\(file)': it holds only \(content.description), and no file has a "
        + "workload or a node. Add the output of '\(Self.applicationCommand)'.")
  }

  /// Adds everything that `file` holds. Pasted text may mix several kinds of output with prompts.
  package mutating func read(_ file: [UInt8], name: String) throws(ImportError) {
    if file.isEmpty { throw ImportError(message: "Cannot import '\(name)': it is empty.") }
    let (own, warnings) = try Self.file(file, name: name)
    let isKustomization =
      name.hasSuffix("kustomization.yaml") || name.hasSuffix("kustomization.yml")
    // Manifests come with namespaces, roles and Secrets, which must not stop an import.
    guard !own.pieces.isEmpty || own.unused.hasOnlyOtherObjects || isKustomization else {
      throw own.unused.error(for: name)
    }
    filesAsRead.append(own)
    if !own.pieces.isEmpty { self.warnings += warnings }
  }

  /// Adds the files of one folder. Those with nothing usable are left out. The only list of nodes
  /// in a folder or subfolder belongs to all files there.
  package mutating func read(folder: [(name: String, bytes: [UInt8])]) throws(ImportError) {
    var own: [File] = []
    for (name, bytes) in folder {
      let (file, warnings) = try Self.file(bytes, name: name)
      own.append(file)
      self.warnings += file.pieces.isEmpty ? [file.unused.problem].compactMap(\.self) : warnings
    }
    let lists = own.indices.filter {
      own[$0].pieces.contains { if case .nodes = $0 { true } else { false } }
    }
    for index in lists {
      let home = own[index].name.prefix(
        upTo: own[index].name.lastIndex(of: "/") ?? own[index].name.startIndex)
      let isInside = { (file: File) in home.isEmpty || file.name.hasPrefix(home + "/") }
      // The files of a folder are consecutive, so this moves no other list.
      guard lists.count == 1 || lists.count(where: { isInside(own[$0]) }) == 1 else { continue }
      let first = lists.count == 1 ? 0 : own.firstIndex(where: isInside) ?? index
      own.insert(own.remove(at: index), at: first)
    }
    filesAsRead += own
  }

  private static func file(_ bytes: [UInt8], name: String) throws(ImportError) -> (
    File, warnings: [String]
  ) {
    var (found, warnings, unused): ([InputPiece], [String], UnusedInput) = ([], [], UnusedInput())
    for text in PastedText.sources(in: FileText(bytes).bytes) {
      let reader = try PasteReader.read(text, name: name, after: unused)
      found += reader.pieces
      warnings += reader.warnings
      unused = reader.unused
    }
    return (File(name: name, pieces: found, unused: unused), warnings)
  }

  /// Sentences that say what was read from each file, and what was left out.
  package var account: [String] {
    let manifests = files.filter(\.isManifest)
    guard manifests.count > Self.mostListed else { return files.map(Self.account) }
    var (list, unused) = (WorkloadList(), UnusedInput())
    for file in manifests {
      for case .workloads(let own) in file.pieces { list.append(own) }
      unused.add(file.unused)
    }
    let all = File(
      name: "\(manifests[0].name) and \(counted(manifests.count - 1, "more file"))",
      pieces: list.isEmpty ? [] : [.workloads(list)], unused: unused)
    return (files.filter { !$0.isManifest } + [all]).map(Self.account)
  }

  private static func account(of file: File) -> String {
    let descriptions = file.pieces.map(\.description)
    let read = descriptions.distinct.prefix(20).map { text in
      let count = descriptions.count { $0 == text }
      return count == 1 ? text : "\(text) (\(count.grouped) times)"
    }
    let unused = file.unused
    let leftOut = unused.leftOut.isEmpty ? "" : " Left out: \(unused.leftOut.listed)."
    let doubt = unused.hasOpenEnd ? " Its format does not show whether lines are missing." : ""
    return
      "\(file.name): "
      + "\(read.isEmpty ? "nothing that is used" : read.joined(separator: "; ")).\(leftOut)\(doubt)"
  }
}
