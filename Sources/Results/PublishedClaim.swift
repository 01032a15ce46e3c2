/// A figure that somebody measured or reported, which a scenario is to find again.
public struct PublishedClaim: Hashable, Sendable {
  /// The claim in a sentence, its numbers included.
  public var text: String
  /// Where it stands: a link, or a name that leads there.
  public var source: String
  /// What to bear in mind when the simulation differs; empty for nothing.
  public var note: String

  public init(text: String, source: String, note: String = "") {
    self.text = text
    self.source = source
    self.note = note
  }
}
