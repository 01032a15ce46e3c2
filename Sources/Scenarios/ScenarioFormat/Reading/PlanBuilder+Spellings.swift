import FedsimJSON
import FedsimRegions

extension PlanBuilder {
  /// Has every other spelling that the scenario uses lead to the declared region it stands for:
  /// "Frankfurt" to aws:eu-central-1, where no other declared region is there.
  mutating func learnSpellings() {
    let names = regions.map(\.name)
    var seen: Set<String> = []
    learnSpellings(in: root.node, names, &seen)
  }

  private mutating func learnSpellings(
    in node: JSONNode, _ names: [String], _ seen: inout Set<String>
  ) {
    if let text = node.string { learn(text, names, &seen) }
    for element in node.elements ?? [] { learnSpellings(in: element, names, &seen) }
    for member in node.members ?? [] {
      learn(member.key, names, &seen)
      learnSpellings(in: member.value, names, &seen)
    }
  }

  private mutating func learn(_ text: String, _ names: [String], _ seen: inout Set<String>) {
    // Most texts are quantities.
    let isName = text.utf8.first.map { !(UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0) } ?? false
    guard isName, regionIndex[text] == nil, seen.insert(text).inserted else { return }
    regionIndex[text] = regionMeant(by: text, among: names)
  }
}

/// The place in `names`, full names of regions, of the only one that `text` can stand for.
package func regionMeant(by text: String, among names: [String]) -> Int? {
  let typed = text.split(separator: " ").joined(separator: " ").lowercased()
  let alike = names.indices.filter { number in
    names[number].utf8.count == typed.utf8.count && names[number].lowercased() == typed
  }
  if let first = alike.first {
    return alike.allSatisfy { names[$0] == names[first] } ? first : nil
  }
  let candidates: [String]
  switch RegionCatalogue.builtIn.meaning(of: text) {
  case .region(let region): candidates = [region.description]
  case .unclear(let regions): candidates = regions.map(\.description)
  case .unknown: return nil
  }
  guard let first = names.firstIndex(where: candidates.contains) else { return nil }
  let isOnly = names.allSatisfy { $0 == names[first] || !candidates.contains($0) }
  return isOnly ? first : nil
}
