import FedsimPaste
import FedsimText

/// Divides pasted text into documents, tables, scrapes and command lines, and reports the lines
/// that are none of these.
struct PasteReader {
  var pieces: [InputPiece] = []
  private(set) var warnings: [String] = []
  var unused: UnusedInput

  var text: PastedText
  /// The start of the next text to read.
  var offset: Int = 0
  /// The extent of the latest YAML document that was damaged or not understood. Its lines are read
  /// one by one, except for the Kubernetes objects among them.
  var abandoned: (end: Int, column: Int) = (0, 0)
  /// The number of bytes of YAML that were examined, which includes those of repeated attempts.
  var examined: Int = 0
  /// The nodes and workloads that are not items of a list.
  var looseNodes: NodeList = NodeList(hasStart: false)
  var looseWorkloads: WorkloadList = WorkloadList()
  /// Whether the latest prompt has a command that selects or drops lines.
  private(set) var isFiltered: Bool = false

  private let file: String
  private var metrics: MetricsReader = MetricsReader()
  private var nodeTable: NodeTable = NodeTable()
  private var etcdTable: EtcdTable = EtcdTable()
  var flags: ConfigurationReader = ConfigurationReader()
  /// Whether the assignments that systemd discards have been removed from the rest of the text.
  private var hasResolvedVariables: Bool = false
  /// The lines that were not understood, and the number of the first one.
  private var unknown: (count: Int, first: Int) = (0, 0)

  /// The length in bytes of the longest line outside of a document that is read.
  static let longestLine: Int = 65_536

  /// Reads `text`. If it is damaged, and joining the lines that fill its width repairs some of that
  /// and loses nothing, then a terminal has wrapped it. `unused` comes from the other sources of
  /// the same file.
  static func read(_ text: PastedText, name: String, after unused: UnusedInput)
    throws(ImportError) -> PasteReader
  {
    func attempt(_ text: PastedText) -> (reader: PasteReader, failure: ImportError?) {
      var reader = PasteReader(text, file: name, unused: unused)
      do throws(ImportError) { try reader.readAll() } catch {
        let line = reader.text.lineNumber(at: reader.offset)
        let clue = reader.unused.explanation.map { " \($0)" } ?? ""
        return (reader, ImportError(message: "\(name):\(line): \(error.message)\(clue)"))
      }
      return (reader, nil)
    }
    var (reader, failure) = attempt(text)
    if reader.unused.damage > unused.damage, let (joined, width) = text.unwrapped(),
      case (var other, nil) = attempt(joined), !other.pieces.isEmpty,
      other.unused.damage < reader.unused.damage, other.size >= reader.size
    {
      other.warnings.insert(
        "\(name): the lines are wrapped at \(width) columns, and were joined again", at: 0)
      (reader, failure) = (other, nil)
    }
    if let failure { throw failure }
    return reader
  }

  private init(_ text: PastedText, file: String, unused: UnusedInput) {
    (self.text, self.file, self.unused) = (text, file, unused)
  }

  private var size: Int { pieces.reduce(0) { $0 + $1.size } }

  private mutating func readAll() throws(ImportError) {
    var end = -1
    while case let first = text.skippingBlanks(from: offset), first < text.bytes.count {
      offset = text.lineStart(before: first, limit: offset)
      // Many JSON documents can share one line, whose end is then found only once.
      if first > end { end = text.lineEnd(from: first) }
      if let start = text.jsonStart(in: offset..<end) {
        try readDocument(in: start..<text.bytes.count, isJSON: true)
      } else if end - offset > Self.longestLine {
        try leaveOut("")
        offset = end + 1
      } else if try !read(lineAt: first..<end) {
        offset = end + 1
      }
    }
    offset = max(0, text.bytes.count - 1)
    try finish()
  }

  /// Reads the line at `offset`, whose text is in `range`. Returns whether it starts a YAML
  /// document, in which case `offset` has advanced.
  private mutating func read(lineAt range: Range<Int>) throws(ImportError) -> Bool {
    let line = text.trimmed(range)
    // This is the other form of a comment in a systemd unit.
    guard !line.hasPrefix(";") else { return false }
    if line == "[Service]" { removeDiscardedAssignments() }
    let mayBeCut = range.upperBound == text.bytes.count
    if line.hasSuffix(" \\"), text.skippingBlanks(from: range.upperBound) == text.bytes.count {
      warn("the command continues after the last line, so flags may be missing")
    }
    if flags.command.isDetached(line) { warn(Self.detachedFlags) }
    switch try metrics.read(line, mayBeCut: mayBeCut) {
    case .sample: return false
    case .comment:
      unused.note(line)
      return false
    case .cut:
      unused.problem = unused.problem ?? place(offset) + Self.cutSample
      warn(Self.cutSample)
      return false
    case .damaged:
      try damage("this sample is wrapped, cut or malformed, and is left out", at: offset)
      return false
    case .other: break
    }
    let key = text.entryKey(at: range.lowerBound)
    let isPrompt = key?.contains("@") ?? true && Prompt.matches(line)
    if try readRow(line) {
      if mayBeCut, !line.hasSuffix("+"), !line.hasSuffix("|") { warn(Self.cutLine) }
    } else if let key, !isPrompt, offset >= abandoned.end || Self.objectKeys.contains(key) {
      try readYAML(column: range.lowerBound - offset)
      return true
    } else if line.hasPrefix("{{") {
      throw UnusedInput.template
    } else if isPrompt {
      try endTables(atPrompt: true)
      isFiltered = Prompt.filters(line)
      _ = flags.read(line: line)
    } else if line.hasPrefix("#") || Prompt.isDecoration(line) {
      unused.note(line)
    } else if flags.read(line: line) {
      if mayBeCut { warn(Self.cutLine) }
    } else if line.hasPrefix("EnvironmentFile=") {
      warn(
        "this file of variables may hold further settings; import it too, unless you have given it")
    } else if ConfigurationReader.isPartOfSystemdUnit(line) {
      unused.note(line)
    } else {
      try leaveOut(line)
    }
    return false
  }

  private mutating func removeDiscardedAssignments() {
    guard !hasResolvedVariables else { return }
    hasResolvedVariables = true
    for range in SystemdEnvironment.discardedAssignments(in: text, from: offset) {
      text.blank(range)
    }
  }

  /// Reads a line of a table, and returns whether it is one.
  private mutating func readRow(_ line: String) throws(ImportError) -> Bool {
    if let table = NodeTable(header: line) {
      try endTables()
      (nodeTable, nodeTable.list.hasStart) = (table, !isFiltered)
      return true
    }
    if try nodeTable.read(row: line) { return true }
    guard let row = EtcdRow(line) else { return false }
    if !etcdTable.accepts(row) { try endTables() }
    try etcdTable.add(row)
    return true
  }

  /// Completes the current tables. A prompt shows that the command's output has ended.
  mutating func endTables(atPrompt: Bool = false) throws(ImportError) {
    if var list = nodeTable.finished {
      list.hasEnd = atPrompt
      if !list.hasStart { warn(Self.lacksHeader, at: nil) }
      if !atPrompt { unused.hasOpenEnd = true }
      unused.ignoredColumns += nodeTable.ignoredColumns
      pieces.append(.nodes(list))
    }
    if var report = etcdTable.report {
      if let problem = isFiltered ? "the command filters the rows" : etcdTable.problem {
        warn("\(problem), so members may be missing from \(report.description)", at: nil)
        report.isComplete = false
      } else if !etcdTable.hasBorders, !atPrompt {
        unused.hasOpenEnd = true
      }
      pieces.append(.etcd(report))
    }
    (nodeTable, etcdTable) = (NodeTable(), EtcdTable())
  }

  private mutating func finish() throws(ImportError) {
    try endTables()
    if !looseNodes.nodes.isEmpty {
      warn(
        "\(counted(looseNodes.nodes.count, "node")) stand\(looseNodes.nodes.count == 1 ? "s" : "") "
          + "outside of a whole list, so the start of the list and other nodes may be missing; "
          + "import all of 'kubectl get nodes -o json'", at: nil)
      pieces.append(.nodes(looseNodes))
    }
    if !looseWorkloads.isEmpty {
      unused.hasOpenEnd = true
      pieces.append(.workloads(looseWorkloads))
    }
    if flags.configuration.isPresent {
      unused.hasOpenEnd = true
      pieces.append(.configuration(flags.configuration))
    }
    for scrape in metrics.scrapes(file: file) {
      for problem in scrape.problems { warn(problem, at: nil) }
      pieces.append(.scrape(scrape))
    }
    guard unknown.count > 0 else { return }
    warnings.append(
      "\(file):\(unknown.first): this line is not recognized and is left out"
        + (unknown.count == 1 ? "" : ", with \(counted(unknown.count - 1, "further line"))")
        + "; if it belongs to the output, the text is wrapped or cut")
    for case (let index, .nodes(var list)) in pieces.enumerated() where list.isTable {
      list.hasEnd = false
      pieces[index] = .nodes(list)
    }
  }

  // MARK: - Messages

  static let cutLine: String = "the last line has no line break, so it may be cut; check its values"
  private static let cutSample: String =
    "the last line has no line break and may be cut inside its number, so it is left out"
  private static let detachedFlags: String =
    "systemd ignores these flags unless the line above ends with a backslash; they are imported, "
    + "so check that they are in force"
  private static let lacksHeader: String =
    "the table of nodes lacks its header or is filtered, so its start or other rows may be missing"

  mutating func place(_ offset: Int?) -> String {
    file + (offset.map { ":\(text.lineNumber(at: $0))" } ?? "") + ": "
  }

  mutating func warn(_ message: String) { warn(message, at: offset) }

  /// Adds a warning about the line at `offset`, or about the whole file if it is nil.
  mutating func warn(_ message: String, at offset: Int?) {
    warnings.append(place(offset) + message)
  }

  /// Counts a damaged line, and warns of it unless the warning repeats the previous one.
  mutating func damage(_ message: String, at offset: Int) throws(ImportError) {
    unused.problem = unused.problem ?? place(offset) + message
    try unused.countDamage()
    if warnings.suffix(5).contains(where: { $0.hasSuffix(message) }) { return }
    warn(message, at: offset)
  }

  /// Counts the line at `offset` as one that was not understood.
  mutating func leaveOut(_ line: String) throws(ImportError) {
    if unknown.count == 0 { unknown.first = text.lineNumber(at: offset) }
    unknown.count += 1
    unused.note(line)
    try unused.countDamage()
  }
}
