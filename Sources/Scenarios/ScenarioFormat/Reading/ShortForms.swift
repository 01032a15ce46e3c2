import FedsimJSON

extension JSONNode {
  /// Rewrites the short forms of this scenario: a single load or rule becomes a list, and a rule in
  /// the form of `--expect` becomes an object.
  mutating func expandShortForms(_ findings: inout Findings) {
    guard var sections = members else { return }
    for (index, section) in sections.enumerated() {
      let written = section.value
      if section.key == "load", written.members != nil {
        sections[index].value.value = .array([written])
      } else if section.key == "expect", written.elements != nil || written.string != nil {
        let rules = (written.elements ?? [written]).map { ExpectationText.expand($0, &findings) }
        sections[index].value.value = .array(rules)
      }
    }
    value = .object(sections)
  }
}
