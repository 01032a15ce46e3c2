/// Recognizes the lines that a shell and its tools print around the output of a command.
enum Prompt {
  private static let programs: [Substring] = [
    "kubectl", "k", "oc", "etcdctl", "talosctl", "curl", "cat", "sudo", "grep", "ps", "pdsh", "ssh",
    "export", "ETCDCTL_API=3",
  ]

  /// Returns whether `line` is a prompt, or a command without its prompt.
  static func matches(_ line: String) -> Bool {
    let words = line.utf8.prefix(200).split(separator: 0x20, maxSplits: 5).map(Substring.init)
    guard let first = words.first else { return false }
    // A root prompt differs from a comment only by its command.
    if first == "#" { return words.count > 1 && programs.contains(words[1]) }
    if programs.contains(first) || ["❯", "➜", "λ", "PS"].contains(first) { return true }
    if first == "%" { return words.dropFirst().first != "Total" }
    guard !first.hasPrefix("#"), !first.hasPrefix("-"), !first.hasPrefix("|") else { return false }
    let isPath = first.hasPrefix("/") || first.hasPrefix("~")
    return words.prefix(4).contains { word in
      word.hasSuffix("$") || word.hasSuffix("#") && (word != "#" || isPath)
        || word == "%" && first.contains("@")
    }
  }

  /// Returns whether the command in `line` keeps only some of the nodes or members.
  static func filters(_ line: String) -> Bool {
    let words = line.split { $0 == " " || $0 == "|" || $0 == "=" }
    return words.contains {
      ["grep", "egrep", "head", "tail", "-l", "--selector", "--field-selector"].contains($0)
    }
  }

  /// Returns whether `line` is a separator, or a part of curl's progress meter.
  static func isDecoration(_ line: String) -> Bool {
    ["---", "--", ","].contains(line) || line.hasPrefix("% Total") || line.hasPrefix("Dload ")
      || line.utf8.first?.isDigit == true && line.contains("--:--")
  }
}

extension UInt8 {
  var isDigit: Bool { self >= 0x30 && self <= 0x39 }
}
