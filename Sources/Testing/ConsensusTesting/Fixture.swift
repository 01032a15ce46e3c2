import FedsimSwarm
import Foundation

/// A failing trial as it is kept and replayed: what tests leave as fixtures, and `fedsim check` as
/// files. A value of the schema "fedsim.failure/1"; keys may be added to it, nothing else.
public struct FailureFile: Codable, Hashable, Sendable {
  public var schema: String
  /// The test that found it, or the name of the profile.
  public var test: String
  /// The type that it tests.
  public var subject: String?
  /// The signature of the finding: class, invariant and site.
  public var signature: String
  /// For people.
  public var message: String?
  /// The trial that the run follows from.
  public var trial: Trial
  /// Of the run, as it was then: another one means another build or a change of the subject.
  public var digest: String?
  /// The value of `RunResult.traceFormat` at that time: how worlds went then.
  public var traceFormat: Int?
  /// The version of fedsim that saved it; nil before 0.2.
  public var version: String?
  /// Mistakes that the subject was made to make.
  public var mutations: [String]?
  /// The size of the trial that failed first.
  public var shrunkFrom: String?
  /// The sizes of cluster that the test asked for.
  public var members: ClosedRange<Int>?

  public static let currentSchema = "fedsim.failure/1"

  public init(
    test: String, subject: String? = nil, signature: String, message: String? = nil, trial: Trial,
    digest: String? = nil, mutations: [String]? = nil, shrunkFrom: String? = nil
  ) {
    schema = Self.currentSchema
    self.test = test
    self.subject = subject
    self.signature = signature
    self.message = message
    self.trial = trial
    self.digest = digest
    (traceFormat, version) = (RunResult.traceFormat, Release.version)
    self.mutations = mutations
    self.shrunkFrom = shrunkFrom
  }

  /// Creates the file of a failure that a campaign has found.
  public init(
    test: String, of subject: String, finding: Finding, trial: Trial, digest: RunDigest,
    shrunk: ShrunkTrial? = nil, mutations: [String] = []
  ) {
    self.init(
      test: test, subject: subject, signature: finding.signature, message: finding.message,
      trial: trial, digest: "\(digest)", mutations: mutations.isEmpty ? nil : mutations,
      shrunkFrom: shrunk?.original.sizeText)
  }
}

extension FailureFile {
  /// Whether a campaign with clusters of these sizes replays it. One that names no sizes may have
  /// been made smaller than those of its test.
  func suits(_ sizes: ClosedRange<Int>) -> Bool {
    members == nil || members == sizes || sizes.contains(trial.members)
  }

  /// The text of its file: JSON with sorted keys.
  public var json: String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    guard let data = try? encoder.encode(self) else { return "" }
    return String(decoding: data, as: UTF8.self) + "\n"
  }

  /// Reads a file's text; throws `FixtureError`.
  public init(json: String) throws {
    do {
      self = try JSONDecoder().decode(FailureFile.self, from: Data(json.utf8))
    } catch let error as DecodingError {
      throw FixtureError(error)
    }
    guard schema == Self.currentSchema else {
      throw FixtureError(
        message: "the schema is \(schema), but this version reads only \(Self.currentSchema)")
    }
  }
}

/// A fixture that cannot be read.
public struct FixtureError: Error, CustomStringConvertible {
  public var message: String
  public var description: String { "cannot read the fixture: \(message)" }

  init(message: String) { self.message = message }

  init(_ error: DecodingError) {
    let (context, what): (DecodingError.Context, String?) =
      switch error {
      case .keyNotFound(let key, let context): (context, "\(key.stringValue) is missing")
      case .typeMismatch(_, let context), .valueNotFound(_, let context),
        .dataCorrupted(let context):
        (context, nil)
      @unknown default: (.init(codingPath: [], debugDescription: "\(error)"), nil)
      }
    let path = context.codingPath.map { $0.intValue.map { "[\($0)]" } ?? ".\($0.stringValue)" }
    message = path.joined() + (path.isEmpty ? "" : ": ") + (what ?? context.debugDescription)
  }
}

/// The folder in which failing trials are kept.
public enum FixtureFolder: Hashable, Sendable {
  /// `Fixtures/<test file>/` beside the file of the test.
  case besideTest
  /// A folder of one's own.
  case folder(String)
  /// Nowhere.
  case none

  /// Its path for a test in the file at `filePath`; nil for nowhere.
  func path(besides filePath: String) -> String? {
    switch self {
    case .none: return nil
    case .folder(let path): return path
    case .besideTest:
      let file = URL(fileURLWithPath: filePath)
      let name = file.deletingPathExtension().lastPathComponent
      return file.deletingLastPathComponent().appending(path: "Fixtures/\(name)").path
    }
  }
}

/// Keeps fixtures in files.
struct FixtureStore {
  let folder: String

  /// The fixtures that the test `name` has left, by file name.
  func fixtures(of name: String) throws -> [(file: String, fixture: FailureFile)] {
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
    return try files.filter { $0.hasPrefix(name + "-") && $0.hasSuffix(".json") }.sorted().map {
      (folder + "/" + $0, try Self.read(folder + "/" + $0))
    }
  }

  /// Writes `fixture` and returns its path; nil if the folder takes no files.
  func save(_ fixture: FailureFile, test name: String) -> String? {
    let invariant = fixture.signature.split(separator: "/").dropFirst().first ?? "failure"
    var path = "\(folder)/\(name)-\(invariant)-\(fixture.trial.seed)"
    // The cases of a parameterised test have the same seeds.
    if let members = fixture.members, members.count == 1 { path += "-of\(members.lowerBound)" }
    // So have two subjects in one test.
    if let other = try? Self.read(path + ".json").subject, other != fixture.subject {
      path += "-" + (fixture.subject ?? "").filter { $0.isLetter || $0.isNumber }
    }
    path += ".json"
    do {
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      try Data(fixture.json.utf8).write(to: URL(fileURLWithPath: path), options: .atomic)
      return path
    } catch {
      return nil
    }
  }

  func remove(_ path: String) { try? FileManager.default.removeItem(atPath: path) }

  static func read(_ path: String) throws -> FailureFile {
    guard let data = FileManager.default.contents(atPath: path) else {
      throw FixtureError(message: "the file \(path) does not exist")
    }
    return try FailureFile(json: String(decoding: data, as: UTF8.self))
  }
}

/// The trial that is being run, in a file until the campaign is over: if the process
/// ends meanwhile, the next campaign of the test begins with its seed.
final class UnfinishedRun {
  let path: String
  private let test: String
  private var handle: FileHandle?
  private var length = 0

  init(_ site: TestSite) {
    test = site.key
    let name = "\(site.key).\(site.line)".map { $0.isLetter || $0.isNumber ? $0 : "." }
    path =
      FileManager.default.temporaryDirectory.appending(path: "fedsim-\(String(name)).json").path
  }

  /// Takes the file, unless a campaign that still goes on has it, and returns the seed left there.
  func begin() -> UInt64? {
    if !FileManager.default.fileExists(atPath: path) {
      try? Data().write(to: URL(fileURLWithPath: path))
    }
    guard let file = FileHandle(forWritingAtPath: path),
      flock(file.fileDescriptor, LOCK_EX | LOCK_NB) == 0
    else { return nil }
    handle = file
    length = Int((try? file.seekToEnd()) ?? 0)
    return try? FixtureStore.read(path).trial.seed
  }

  /// As a file that `replay` reads. This takes about a sixth as long as a run.
  func write(_ trial: Trial) {
    let file = FailureFile(test: test, signature: "crash/Unfinished", trial: trial)
    if let text = try? JSONEncoder().encode(file) { write(text) }
  }

  /// Over the last one: a new file each time would wait for the disk, longer than a run takes.
  private func write(_ text: Data) {
    guard let handle else { return }
    length = max(length, text.count)
    let blanks = Data(repeating: UInt8(ascii: " "), count: length - text.count)
    try? handle.seek(toOffset: 0)
    try? handle.write(contentsOf: text + blanks)
  }

  func remove() {
    guard handle != nil else { return }
    try? FileManager.default.removeItem(atPath: path)
    handle = nil
  }
}
