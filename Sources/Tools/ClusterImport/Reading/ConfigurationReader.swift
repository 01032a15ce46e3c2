import FedsimControlPlane

/// Finds the settings of etcd and Kubernetes in command lines and environment variables. Every tool
/// spells them differently, so names are compared without their case and punctuation.
struct ConfigurationReader {
  /// The program to which the text at some place belongs.
  enum Scope: Equatable {
    case program(Component)
    /// No program is named, and a flag that only one program has belongs to that one.
    case unknown
    /// The text belongs to other software, until one of the programs is named within it.
    case foreign
  }

  var configuration: ConfiguredSettings = ConfiguredSettings()
  /// What a manifest must have and lacks.
  var missing: [String] = []
  /// The latest program that was named in a line, whose flags can continue in further lines.
  private var lineScope: Scope = .unknown
  private(set) var command: SystemdCommand = SystemdCommand()

  /// The flags and the programs that have each, by their keys.
  private static let flags: [String: (name: String, owners: [Component])] = {
    var flags: [String: (name: String, owners: [Component])] = [:]
    for component in Component.allCases {
      for name in component.flags { flags[key(name), default: (name, [])].owners.append(component) }
    }
    // The spellings of configuration files, and of releases in which a flag was experimental.
    let aliases: KeyValuePairs<String, String> = [
      "leaseduration": "leaderelectleaseduration", "renewdeadline": "leaderelectrenewdeadline",
      "retryperiod": "leaderelectretryperiod",
      "experimentalsnapshotcatchupentries": "snapshotcatchupentries",
    ]
    for (alias, name) in aliases { flags[alias] = flags[name] }
    return flags
  }()
  /// The flags that many other programs have too.
  private static let commonFlags: [String] = ["config-file", "request-timeout", "leader-elect"]
  private static let switches: [String] = [
    "pre-vote", "leader-elect", "use-service-account-credentials", "unsafe-no-fsync", "watch-cache",
  ]

  /// Returns the letters and digits of `name` in lowercase.
  static func key(_ name: some StringProtocol) -> String {
    let letters = name.utf8.prefix(80).filter { $0 != 0x2D && $0 != 0x5F && $0 != 0x2B }
    return String(decoding: letters, as: UTF8.self).lowercased()
  }

  /// Returns the scope that a key such as `apiServer` or `kube-controller-manager-arg` opens.
  static func scope(named name: some StringProtocol) -> Scope? {
    var word = key(name)[...]
    let suffixes = ["extraargs", "extraconfig", "args", "arg", "configuration", "config"]
    if let suffix = suffixes.first(where: word.hasSuffix) { word = word.dropLast(suffix.count) }
    if word == "kubelet" { return .program(.kubelet) }
    // These two are the names in RKE's cluster.yml.
    if word == "kubeapi" { return .program(.apiServer) }
    if word == "kubecontroller" { return .program(.controllerManager) }
    return switch word.trimmingPrefix("kube") {
    case "etcd": .program(.etcd)
    case "apiserver": .program(.apiServer)
    case "controllermanager": .program(.controllerManager)
    case "scheduler": .program(.scheduler)
    case "proxy", "cloudcontrollermanager": .foreign
    default: nil
    }
  }

  /// Returns the program that `word` runs, if it is one of the components.
  static func program(_ word: String) -> Component? {
    guard !word.hasPrefix("-") else { return nil }
    let name = word.split(separator: "bin/").last.map(String.init) ?? word
    return Component(rawValue: name)
  }

  /// Returns whether `line` is a section header of a systemd unit, or a directive such as
  /// `Restart=always`.
  static func isPartOfSystemdUnit(_ line: String) -> Bool {
    let name = line.prefix(while: \.isLetter)
    let isCapitalized = name.first?.isUppercase == true && name.contains(where: \.isLowercase)
    return ["[Unit]", "[Service]", "[Install]"].contains(line)
      || isCapitalized && line.dropFirst(name.count).hasPrefix("=")
  }

  /// Reads a line that is not part of a document. Returns whether it holds flags or variables.
  mutating func read(line: String) -> Bool {
    let original = Self.words(in: line)
    let words = original.map(Self.withoutVariableOfFlags)
    let programs: [Component] = words.compactMap(Self.program)
    let owners: [Component] = original.compactMap(Self.owner(ofVariableIn:))
    let named = programs.first ?? owners.first
    if let named { lineScope = .program(named) }
    configuration.components.formUnion(owners)
    command.willRead(line, naming: named, into: &configuration)
    defer { command.didRead(line, into: configuration) }
    for name in ["k3s", "rke2"] where line.contains("\(name) server") {
      configuration.distribution = Distribution(rawValue: name).map { ($0, .read("its command")) }
      configuration.format = "a command line of \(name)"
    }
    if words.count == 3, words.starts(with: ["etcd", "Version:"]) {
      configuration.etcdVersion = words[2]
      configuration.components.insert(.etcd)
      return true
    }
    var flags = words
    if flags.count > 1, flags[0].hasSuffix(":") { flags[0] = "--" + flags[0].dropLast() }
    let first = words.first { $0 != "-" } ?? ""
    return read(flags, in: lineScope, isStrict: false) || first.hasPrefix("--")
      || !owners.isEmpty || first.hasPrefix("ETCD_")
      || words.count == 1 && Self.program(first) != nil
      || lineScope != .unknown && words.contains { $0.hasPrefix("--") }
  }

  /// Reads the words of a command, and returns whether one of them is a known flag. If `isStrict`
  /// is false, the scope only decides among the programs that have a flag.
  mutating func read(_ words: [String], in scope: Scope, isStrict: Bool = true) -> Bool {
    var isFound = false
    for (index, word) in words.enumerated() where word.hasPrefix("-") || word.contains("ETCD_") {
      let variable = word.trimmingPrefix("Environment=")
      let parts = variable.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let name = parts[0].drop { $0 == "-" }
      let next = index + 1 < words.count && !words[index + 1].hasPrefix("-") ? words[index + 1] : ""
      let isSwitch = Self.switches.contains(String(name)) && Bool(next) == nil
      let value = parts.count == 2 ? String(parts[1]) : isSwitch ? "true" : next
      if name.hasSuffix("-arg"), let inner = Self.scope(named: name) {
        // k3s and RKE2 pass flags on to their components.
        if read(["--" + value], in: inner) { isFound = true }
      } else if add(name, value, in: scope, isStrict: isStrict) {
        isFound = true
      }
    }
    return isFound
  }

  /// Records a setting, and returns whether `name` is a known flag or variable.
  mutating func add(_ name: Substring, _ value: String, in scope: Scope, isStrict: Bool = true)
    -> Bool
  {
    let isVariable = name.hasPrefix("ETCD_")
    guard let flag = Self.flags[Self.key(name.trimmingPrefix("ETCD_"))] else { return false }
    var component = flag.owners.count == 1 ? flag.owners[0] : nil
    switch scope {
    case _ where isVariable: guard component == .etcd else { return false }
    case .program(let program) where isStrict || flag.owners.contains(program): component = program
    case .foreign: return false
    case .program, .unknown:
      // Other software has settings such as heartbeatInterval too.
      let isSpelledAsFlag = name == flag.name || component == .kubelet
      guard isSpelledAsFlag, !Self.commonFlags.contains(flag.name) else { return false }
    }
    let isMisplaced = component.map { !flag.owners.contains($0) } ?? false
    if isMisplaced, Self.commonFlags.contains(flag.name) { return false }
    configuration.add(.init(component: component, name: flag.name, value: value))
    return true
  }

  /// Returns the flag in a word such as `KUBELET_EXTRA_ARGS=--max-pods=50`, or any other word.
  private static func withoutVariableOfFlags(_ word: String) -> String {
    guard !word.hasPrefix("-"), let assignment = word.firstRange(of: "=--") else { return word }
    return "--" + word[assignment.upperBound...]
  }

  /// Returns the program after which the variable in such a word is named, if any. A variable such
  /// as `KUBELET_EXTRA_ARGS` may also be empty.
  private static func owner(ofVariableIn word: String) -> Component? {
    guard !word.hasPrefix("-"), word.contains("=--") || word.hasSuffix("_ARGS=") else { return nil }
    let name = word.trimmingPrefix("Environment=").prefix { $0 != "=" }
    let firstPart = name.prefix { $0 != "_" }
    guard case .program(let program) = scope(named: name) ?? scope(named: firstPart) else {
      return nil
    }
    return program
  }

  /// Returns the words of `text` without quotes, backslashes and trailing commas.
  static func words(in text: String) -> [String] {
    text.utf8.split { $0 <= 0x20 }.map { word in
      var bytes = word.filter { $0 != 0x22 && $0 != 0x27 && $0 != 0x5C }
      if bytes.last == 0x2C { bytes.removeLast() }
      return String(decoding: bytes, as: UTF8.self)
    }
  }
}
