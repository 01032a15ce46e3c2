import Results
import Text

/// The manual in the man(7) language, from the specifications that the help is made from.
package enum ManualPage {
  /// - Parameter commands: in the order of the help.
  package static func text(for root: CommandSpec, commands: [CommandSpec]) -> String {
    let head = [
      ".TH FEDSIM 1 \(Tool.versionDate) \"fedsim \(Tool.version)\" \"User Commands\"",
      ".SH NAME", "fedsim \\- simulate Kubernetes and etcd clusters across regions",
      ".SH SYNOPSIS", ".B fedsim", "\\fIsubcommand\\fR [\\fIoptions\\fR]",
      ".SH DESCRIPTION",
    ]
    let groups = CommandPurpose.allCases.flatMap { purpose in
      [".SH \(purpose.title)"]
        + commands.filter { $0.purpose == purpose }.flatMap(section)
    }
    let codes = ExitCode.allCases.flatMap { item(".B \($0.rawValue)", $0.meaning) }
    return
      (head + paragraph(root.overview) + [".SH EXAMPLES"] + examples(root.examples) + groups
      + [".SH GLOBAL OPTIONS"] + GlobalOptions.all.flatMap(option)
      + [".SH EXIT STATUS"] + codes).map { $0 + "\n" }.joined()
  }

  private static func section(_ spec: CommandSpec) -> [String] {
    var lines = [".SS \"\(escaped(spec.usageLine).replacing("\"", with: "\\(dq"))\""]
    lines += paragraph(spec.overview)
    let isOutside = EvidenceProgram.commands.contains { $0.name == spec.name }
    if isOutside {
      lines.append(".PP")
      lines += paragraph("See 'fedsim help \(spec.name)' for details. The options are:")
    }
    for argument in spec.arguments where !argument.help.isEmpty {
      lines += item(".I \"\(escaped(argument.label))\"", argument.help)
    }
    if isOutside {
      lines += paragraph(spec.options.map(\.label).joined(separator: ", "))
    } else {
      lines += spec.options.flatMap(option)
    }
    if !spec.examples.isEmpty { lines += [".PP"] + examples(spec.examples) }
    if !spec.note.isEmpty { lines += [".PP"] + paragraph(spec.note) }
    return lines
  }

  private static func option(_ spec: OptionSpec) -> [String] {
    item(".B \"\(escaped(spec.label))\"", spec.help)
  }

  private static func item(_ label: String, _ text: String) -> [String] {
    [".TP", label] + paragraph(text)
  }

  private static func examples(_ lines: [String]) -> [String] {
    [".EX"] + lines.map(escaped) + [".EE"]
  }

  /// Lines short enough to stay so when they are escaped.
  private static func paragraph(_ text: String) -> [String] {
    text.folded(to: 66, head: "", indent: 0).map(escaped)
  }

  /// Text in which nothing is a command: no line begins with a dot or an apostrophe, and hyphens
  /// and quotes stay those of a keyboard.
  private static func escaped(_ text: String) -> String {
    var result = ""
    for character in text {
      switch character {
      case "\\": result += "\\e"
      case "-": result += "\\-"
      case "'": result += "\\(aq"
      case "`": result += "\\(ga"
      case "^": result += "\\(ha"
      case "~": result += "\\(ti"
      case ".": result += result.isEmpty ? "\\&." : "."
      default: result.append(character)
      }
    }
    return result
  }
}
