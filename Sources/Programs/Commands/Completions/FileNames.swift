import Foundation

/// Files and folders whose path begins with what is typed.
enum FileNames {
  static func completions(of typed: String) -> [ShellCompletion] {
    let folder = typed.lastIndex(of: "/").map { String(typed[...$0]) } ?? ""
    let name = typed.dropFirst(folder.count)
    let isHome = folder.hasPrefix("~/")
    let place = isHome ? NSHomeDirectory() + folder.dropFirst() : folder.isEmpty ? "." : folder
    let names = (try? FileManager.default.contentsOfDirectory(atPath: place)) ?? []
    return names.filter { $0.hasPrefix(name) && (name.hasPrefix(".") || !$0.hasPrefix(".")) }
      .sorted()
      .map { ShellCompletion(folder + $0 + (InputFile.isFolder("\(place)/\($0)") ? "/" : "")) }
  }
}
