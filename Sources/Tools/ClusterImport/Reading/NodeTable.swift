/// Reads the table of `kubectl get nodes`, also with `-o wide`, `--show-labels` and `-L`.
struct NodeTable {
  /// A word of a line, and the column at which it starts.
  private struct Cell {
    let text: String
    let column: Int
  }

  var list: NodeList = NodeList(hasStart: false, isTable: true)
  /// Empty if the header is missing.
  private var header: [Cell] = []

  /// The columns of kubectl itself that hold one word in every row.
  private static let fixedColumns: [String] = [
    "NAME", "STATUS", "ROLES", "AGE", "VERSION", "INTERNAL-IP", "EXTERNAL-IP",
  ]
  private static let systemColumns: [String] = ["OS-IMAGE", "KERNEL-VERSION", "CONTAINER-RUNTIME"]
  /// `-L` names a column after the last part of its label.
  private static let labelColumns: [String: String] = [
    "REGION": "topology.kubernetes.io/region", "ZONE": "topology.kubernetes.io/zone",
  ]

  init() {}

  /// Fails unless `line` is the header of a table of nodes.
  init?(header line: String) {
    guard line.hasPrefix("NAME") else { return nil }
    header = Self.cells(of: line)
    let names = header.map(\.text)
    guard names[0] == "NAME", names.count <= 100, !names.contains("READY"),
      names.contains("ROLES") || names.starts(with: ["NAME", "STATUS", "AGE", "VERSION"])
        || names.contains("ZONE") || names.contains("REGION")
    else { return nil }
    list.hasRoles = names.contains("ROLES") || names.contains("LABELS")
  }

  /// The nodes that were read; nil if there are none.
  var finished: NodeList? { list.nodes.isEmpty ? nil : list }

  /// The number of columns from `-L` that say nothing about a node's place.
  var ignoredColumns: Int {
    header.count {
      !(Self.fixedColumns + Self.systemColumns + ["LABELS"]).contains($0.text)
        && Self.labelColumns[$0.text] == nil
    }
  }

  /// Adds the node in `line`, and returns whether there is a whole one.
  mutating func read(row line: String) throws(ImportError) -> Bool {
    guard !header.isEmpty || line.contains("Ready") else { return false }
    let cells = Self.cells(of: line)
    guard let row = header.isEmpty ? Self.headerless(cells) : assign(cells), let name = row["NAME"],
      name.utf8.allSatisfy({ $0 > 0x29 }), row["STATUS"].map(Self.isStatus) ?? true,
      row["VERSION"].map({ $0.hasPrefix("v1.") && $0.count { $0 == "." } > 1 }) ?? true
    else { return false }
    var labels: [String: String] = [:]
    for pair in row["LABELS"]?.split(separator: ",") ?? [] {
      let key = pair.prefix { $0 != "=" }
      labels[String(key)] = String(pair[key.endIndex...].dropFirst())
    }
    for role in row["ROLES"]?.split(separator: ",") ?? [] {
      labels["node-role.kubernetes.io/\(role)"] = ""
    }
    for column in ["REGION", "ZONE"] {
      if let value = row[column], let key = Self.labelColumns[column] { labels[key] = value }
    }
    var node = ClusterNode(
      name: name, addresses: [row["INTERNAL-IP"], row["EXTERNAL-IP"]].compactMap(\.self),
      kubelet: row["VERSION"], system: row["OS-IMAGE"], label: { labels[$0] })
    let status = row["STATUS"]?.split(separator: ",") ?? ["Ready"]
    (node.isReady, node.isCordoned) = (status[0] == "Ready", status.contains("SchedulingDisabled"))
    try list.add(node)
    return true
  }

  /// Returns the value of each column that has one; nil if the cells do not fit the header. People
  /// shorten names and web pages collapse spaces, so the alignment decides only among labels.
  private func assign(_ cells: [Cell]) -> [String: String]? {
    var (row, rest, columns): ([String: String], _, _) = ([:], cells[...], header[...])
    var shift = 0
    while let column = columns.first, Self.fixedColumns.contains(column.text) {
      guard let cell = rest.popFirst() else { return nil }
      (row[column.text], shift) = (cell.text, cell.column - column.column)
      columns.removeFirst()
    }
    if columns.first?.text == "OS-IMAGE" {
      let runtime =
        rest.firstIndex { $0.text.contains("://") } ?? rest.lastIndex { $0.text == "<unknown>" }
      if let last = columns.first(where: { $0.text == "CONTAINER-RUNTIME" }) {
        guard let runtime else { return nil }
        shift = rest[runtime].column - last.column
      }
      let system = rest.prefix(through: runtime ?? rest.endIndex - 1)
      row["OS-IMAGE"] = system.map(\.text).joined(separator: " ")
      (rest, columns) = (rest.dropFirst(system.count), columns.drop(while: Self.isSystemColumn))
    }
    if columns.last?.text == "LABELS" {
      guard let cell = rest.popLast(), cell.text.contains("=") else { return nil }
      (row["LABELS"], columns) = (cell.text, columns.dropLast())
    }
    // A table of custom columns writes <none>, where -L leaves a gap.
    guard rest.count <= columns.count, row.count > 1 || rest.count == columns.count else {
      return nil
    }
    for (index, cell) in rest.enumerated() {
      let column =
        rest.count == columns.count
        ? columns[columns.startIndex + index] : columns.first { $0.column + shift == cell.column }
      guard let column else { return nil }
      if cell.text != "<none>" { row[column.text] = cell.text }
    }
    return row
  }

  /// Returns the columns of a row that has kubectl's usual five, and perhaps addresses and labels.
  private static func headerless(_ cells: [Cell]) -> [String: String]? {
    guard cells.count >= 5 else { return nil }
    let isWide = cells.count > 7 && cells.contains { $0.text.contains("://") }
    var row = Dictionary(
      uniqueKeysWithValues: zip(fixedColumns.prefix(isWide ? 7 : 5), cells.map(\.text)))
    row["LABELS"] = cells.last.flatMap { $0.text.contains("=") ? $0.text : nil }
    return row
  }

  private static func isSystemColumn(_ cell: Cell) -> Bool { systemColumns.contains(cell.text) }

  private static func isStatus(_ text: String) -> Bool {
    let parts = text.split(separator: ",")
    return ["Ready", "NotReady", "Unknown"].contains(parts.first)
      && parts.dropFirst().allSatisfy { $0 == "SchedulingDisabled" }
  }

  private static func cells(of line: String) -> [Cell] {
    line.utf8.split { $0 == 0x20 || $0 == 0x09 }.map {
      Cell(
        text: String(decoding: $0, as: UTF8.self),
        column: line.utf8.distance(from: line.utf8.startIndex, to: $0.startIndex))
    }
  }
}
