/// The position on a command line at which text is inserted.
package enum ShellPosition: Hashable, Sendable {
  /// The text is a word of its own.
  case word
  /// The text continues a word in which `quote` is still open, or no quote if it is nil.
  case continuation(quote: Unicode.Scalar?)
}

/// Returns `text` in a form that a POSIX shell reads back unchanged and without expanding it.
///
/// Harmless text stays as it is. A word with control characters is spelled with `printf`, so that
/// it can be shown on a terminal. Only line feeds at its end remain, which `$(...)` would drop.
package func shellQuoted(_ text: String, as position: ShellPosition = .word) -> String {
  let scalars = text.unicodeScalars
  if case .continuation(let quote) = position {
    return scalars.map { $0.escapedForShell(within: quote) }.joined()
  }
  // zsh expands a word that begins with "=" to the path of a program.
  if let first = scalars.first, first != "=", scalars.allSatisfy(\.needsNoShellQuoting) {
    return text
  }
  guard scalars.contains(where: \.isTerminalControl) else {
    return "'\(shellQuoted(text, as: .continuation(quote: "'")))'"
  }
  let lineFeeds = text.utf8.reversed().prefix { $0 == UInt8(ascii: "\n") }.count
  let format = text.utf8.dropLast(lineFeeds).map { byte in
    let scalar = Unicode.Scalar(byte)
    let isLiteral = scalar.needsNoShellQuoting && scalar != "%" && scalar != "-"
    return isLiteral ? String(scalar) : "\\" + String(Int(byte) + 0o1000, radix: 8).dropFirst()
  }
  return "\"$(printf '\(format.joined())')\(String(repeating: "\n", count: lineFeeds))\""
}

/// Returns `command` followed by `files`, ready to be copied into a shell.
package func shellCommand(_ command: String, files: [String]) -> String {
  ([command] + files.map(shellPath)).joined(separator: " ")
}

/// Returns `path` as a word of a command line, in which it cannot be taken for an option.
package func shellPath(_ path: String) -> String {
  shellQuoted(path != "-" && path.unicodeScalars.first == "-" ? "./" + path : path)
}

extension Unicode.Scalar {
  fileprivate var needsNoShellQuoting: Bool {
    switch self {
    case "a"..."z", "A"..."Z", "0"..."9", "_", "-", "+", "=", ":", ",", ".", "/", "@", "%": true
    default: false
    }
  }

  fileprivate func escapedForShell(within quote: Unicode.Scalar?) -> String {
    switch (quote, self) {
    case ("'", "'"): "'\\''"
    // Within double quotes, a backslash would stop history expansion but remain in the word.
    case ("\"", "!"): "\"\\!\""
    case ("\"", "\""), ("\"", "$"), ("\"", "`"), ("\"", "\\"): "\\\(self)"
    case (nil, _) where isASCII && !needsNoShellQuoting: "\\\(self)"
    default: String(self)
    }
  }
}
