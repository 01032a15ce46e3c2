/// The test that asks, for reports and file names.
public struct TestSite: Hashable, Sendable {
  /// Such as "testSafeUnderSwarm()".
  public var function: String
  /// Module and file.
  public var fileID: String
  public var filePath: String
  public var line: Int

  public init(function: String, fileID: String, filePath: String, line: Int) {
    self.function = function
    self.fileID = fileID
    self.filePath = filePath
    self.line = line
  }

  /// The name without what does not belong into a file's.
  public var name: String {
    String(function.prefix { $0.isLetter || $0.isNumber || $0 == "_" })
  }

  /// What `swift test --filter` finds the test by: its name, or those of the tests that call it if
  /// it is a helper.
  var filter: String {
    let name = TestCallGraph.functionNamePattern(function[...])
    for files in TestCallGraph.wideningFileSets(around: filePath) {
      let sources = TestCallGraph(files)
      if sources.isTest(name) { return name }
      if let filter = sources.testFilter(forCallersOf: name) { return filter }
    }
    if name.hasPrefix("test") { return name }
    let file = fileID.split(separator: "/").last ?? ""
    return String(file.prefix { $0 != "." })
  }

  /// From which seeds are derived.
  var key: String { "\(fileID).\(name)" }
}
