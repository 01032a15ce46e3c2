import Foundation

/// A folder into which SwiftPM puts the programs that it builds.
///
/// The native build system uses SCRATCH/TRIPLE/release. Swift Build, the default from Swift 6.4 on,
/// uses SCRATCH/out/Products/Release, with a suffix such as "-linux" outside macOS.
struct BuildFolder {
  /// The options with which `swift build` builds into this folder.
  let options: [String]

  /// Fails unless `path` is such a folder.
  init?(_ path: String) {
    let name = (path as NSString).lastPathComponent.lowercased()
    guard let configuration = ["debug", "release"].first(where: name.hasPrefix) else { return nil }
    let isSwiftBuild = path.folderName.hasSuffix("/Products")
    let scratch = (isSwiftBuild ? path.folderName : path).folderName.folderName
    guard FileManager.default.fileExists(atPath: "\(scratch)/workspace-state.json") else {
      return nil
    }
    let system = isSwiftBuild ? "swiftbuild" : "native"
    options = ["--scratch-path", scratch, "--build-system", system, "-c", configuration]
  }
}
