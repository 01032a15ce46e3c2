import Foundation

/// Completes the paths of files and folders.
enum PathCompleter {
  static func completions(of typed: String) -> [ShellCompletion] {
    let folder = typed.lastIndex(of: "/").map { String(typed[...$0]) } ?? ""
    let name = typed.dropFirst(folder.count)
    let isHome = folder.hasPrefix("~/")
    let directory = isHome ? NSHomeDirectory() + folder.dropFirst() : folder.isEmpty ? "." : folder
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
    return names.filter { $0.hasPrefix(name) && (name.hasPrefix(".") || !$0.hasPrefix(".")) }
      .sorted()
      .map { ShellCompletion(folder + $0 + (InputFile.isFolder("\(directory)/\($0)") ? "/" : "")) }
  }
}
