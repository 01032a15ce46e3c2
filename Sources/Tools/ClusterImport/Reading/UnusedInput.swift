import FedsimJSON
import FedsimText

/// What the importer does not use of a file: to account for it, and to explain why a file has
/// nothing usable.
struct UnusedInput {
  /// The first damage in the file, with its place.
  var problem: String?
  var ignoredColumns: Int = 0
  /// Whether part of the file is in a format that looks the same after it has lost lines.
  var hasOpenEnd: Bool = false
  /// The number of damaged or unrecognized lines.
  private(set) var damage: Int = 0
  /// What the input appears to be, with its article, and what to do instead.
  private var clue: (kind: String, advice: String)?
  /// The kinds of whole objects that are left out, in the order of the text.
  private var objects: [(noun: String, count: Int)] = []
  private var lineCount: Int = 0

  static let template: ImportError = ImportError(
    message: "This is a template, such as a Helm chart's, that has not been rendered. Import the "
      + "output of 'helm template' instead.")

  private static let withoutContent: String =
    "it is empty apart from prompts, comments and flags that fedsim does not model"

  /// Text that identifies a kind of input, with that kind and what to do instead.
  private static let clues: [(words: [String], kind: String, advice: String)] = [
    (
      ["\0"], "binary data", "Unpack it if it is an archive."
    ),
    (
      ["PING ", "Pinging ", "icmp_seq=", "min/avg/max"], "the output of ping",
      "Give its average as the \"rtt\" of an entry of \"links\" in a scenario."
    ),
    (
      ["[Unit]", "[Service]"], "a systemd unit",
      "Import all that 'systemctl cat' prints for etcd or the kubelet, and its EnvironmentFile."
    ),
    (["Roles:  "], "a description of nodes", "Run 'kubectl get nodes -o json'."),
    (
      ["HELP etcd_server_", "TYPE etcd_server_"],
      "a scrape of etcd without values for round trips, disks or requests",
      "Save the whole output of etcd's /metrics."
    ),
    (
      ["# TYPE "], "a scrape of a program other than etcd",
      "Scrape etcd itself; kubeadm serves its /metrics on port 2381."
    ),
    (
      ["Error", "error:", "curl: (", "refused", "HTTP request to an HTTPS", "404 page"],
      "an error message", "Run the command that wrote it again."
    ),
    (
      [" READY ", "CLUSTER-IP"], "a table of objects other than nodes",
      "Run '\(ImportInput.applicationCommand)'."
    ),
    (
      ["PEER ADDRS", ", started, ", "| started |"], "a member list whose rows are wrapped or cut",
      "Run 'etcdctl member list -w json'."
    ),
    (
      ["RAFT TERM", "B, false, ", "B, true, ", "B | "],
      "an endpoint status whose rows are wrapped or cut",
      "Run 'etcdctl endpoint status --cluster -w json'."
    ),
    (
      [" Ready ", " NotReady "], "a table of nodes whose rows are wrapped or cut",
      "Run 'kubectl get nodes -o json'."
    ),
    (
      ["ound trip", "RTT", "rtt", "atency"], "a table of round trips",
      "Give its path as \"matrix\" in a scenario, or to 'fedsim plan --matrix'."
    ),
    (
      ["us-east", "us-west", "eu-west"], "something that names regions",
      "If it is a table of round trips, give its path as \"matrix\" in a scenario."
    ),
  ]

  /// What was left out, as phrases with counts.
  var leftOut: [String] {
    let counts = objects + [("other column", ignoredColumns), ("unreadable line", damage)]
    return counts.filter { $0.1 > 0 }.map { counted($0.1, $0.0) }
  }

  /// Whether the file consists of whole Kubernetes objects of other kinds, or of empty lists.
  var hasOnlyOtherObjects: Bool { !objects.isEmpty && damage == 0 && clue == nil }

  /// The sentences that say what the file seems to be.
  var explanation: String? { clue.map { "The file holds \($0.kind). \($0.advice)" } }

  static func isScenario(_ value: JSONNode) -> Bool {
    value["groups"] != nil || value["regions"] != nil || value["kubernetes"]?["controlPlane"] != nil
      || value["kubernetes"]?.elements != nil
  }

  mutating func countDamage() throws(ImportError) {
    damage += 1
    try ImportLimit.damagedLines.check(damage)
  }

  /// Adds what another file has left out.
  mutating func add(_ other: UnusedInput) {
    for (noun, number) in other.objects { count(noun, number) }
    damage += other.damage
    hasOpenEnd = hasOpenEnd || other.hasOpenEnd
  }

  mutating func count(_ noun: String, _ number: Int = 1) {
    let noun = objects.count < 10 || objects.contains { $0.noun == noun } ? noun : "other object"
    if !objects.contains(where: { $0.noun == noun }) { objects.append((noun, 0)) }
    for index in objects.indices where objects[index].noun == noun {
      objects[index].count += number
    }
  }

  mutating func note(_ line: String) {
    lineCount += 1
    guard clue == nil, lineCount <= 50 else { return }
    let start = String(line.prefix(300))
    clue = Self.clues.first { $0.words.contains { start.contains($0) } }.map {
      ($0.kind, $0.advice)
    }
  }

  /// Counts a document that is not used, and returns whether it is a whole one of another kind.
  mutating func note(_ value: JSONNode) -> Bool {
    let kind = value["kind"]?.string ?? ""
    if Self.isScenario(value) {
      clue = ("a scenario", "Use 'fedsim run' for it.")
      count("scenario")
    } else if value["metadata"]?["name"]?.string?.hasPrefix("etcd-manager") == true {
      clue = (
        "kops' etcd-manager, which has no flags of etcd",
        "Import etcd's command line instead, from 'ps -ww'."
      )
      count("Pod object")
    } else if kind == "Status" {
      clue = ("an error of the Kubernetes API", "Run the command that wrote it again.")
      count("error message")
    } else if value["items"] != nil {
      return true
    } else if 1..<40 ~= kind.count, kind.allSatisfy(\.isLetter), kind != "Node",
      !WorkloadList.isWorkload(value)
    {
      count("\(kind) object")
    } else {
      return false
    }
    return true
  }

  func error(for file: String) -> ImportError {
    if let problem, clue == nil {
      return ImportError(message: "\(problem), and nothing else can be imported.")
    }
    let others = objects.map { counted($0.count, $0.noun) }
    let cause =
      clue.map { "it holds \($0.kind)" }
      ?? (!others.isEmpty
        ? "it holds only \(others.listed)"
        : damage == 0 ? Self.withoutContent : "its format is unknown")
    let advice =
      clue?.advice
      ?? "fedsim reads node lists, workloads, the output of etcdctl, scrapes of etcd, and "
      + "configuration files; see 'fedsim help import'."
    return ImportError(message: "Cannot import '\(file)': \(cause). \(advice)")
  }
}
