/// A published measurement that a scenario tries to reproduce.
public struct PublishedClaim: Equatable, Sendable {
  /// The claim as a sentence, including its numbers.
  public var text: String
  /// The URL or citation of the publication.
  public var source: String
  /// A caveat that explains why the simulation may differ; empty if there is none.
  public var note: String

  public init(text: String, source: String, note: String = "") {
    self.text = text
    self.source = source
    self.note = note
  }
}
