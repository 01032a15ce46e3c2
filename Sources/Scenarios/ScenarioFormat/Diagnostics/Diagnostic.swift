/// One thing wrong with a scenario file, or doubtful in it, and where.
public struct Diagnostic: Equatable, Sendable {
  public enum Severity: String, CaseIterable, Hashable, Sendable { case error, warning }

  /// A place in a file, with the piece of its line that a reader needs to see.
  public struct Place: Equatable, Sendable {
    /// Name of the file as the caller gave it, or "--set" for an override.
    public var file: String
    /// Line in the file, from 1.
    public var line: Int
    /// Characters before the place in its line, plus 1.
    public var column: Int
    /// Characters meant, at least 1; never past the end of the line.
    public var length: Int
    /// Byte offset of the place in its file, for sorting.
    public var offset: Int
    public var excerpt: Excerpt
  }

  /// The part of a source line around a place; lines of ordinary length are whole.
  public struct Excerpt: Equatable, Sendable {
    public var text: String
    /// Characters of `text` before the place.
    public var indent: Int
    public var isCutBefore: Bool
    public var isCutAfter: Bool
  }

  /// Another place that explains the first, such as a declaration.
  public struct Related: Equatable, Sendable {
    public var place: Place
    public var label: String
  }

  public var code: DiagnosticCode
  /// One sentence without a full stop.
  public var message: String
  public var place: Place
  /// A few words beside the carets, or empty.
  public var label: String
  public var related: [Related]
  /// Background, or empty.
  public var note: String
  /// Advice on what to do about it, or empty.
  public var help: String

  public var severity: Severity { code.severity }
}
