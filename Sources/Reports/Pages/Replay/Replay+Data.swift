import JSON
import Text

extension Replay {
  /// What the script needs to show any moment: texts once each, and their numbers.
  var data: String {
    var words = Numbered()
    let moments = moments.map { moment -> JSONNode in
      [
        "links": .string(moment.state.links.map { String($0.rawValue.prefix(1)) }.joined()),
        "members": .strings(moment.state.members.map { $0.map(\.letter).joined() }),
        "place": .verbatim(Place.held(moment.place).fixed(6)),
        "sites": .numbers(moment.state.sites.map { words.number(of: $0) }),
        "words": .number(words.number(of: moment.words)),
      ]
    }
    let readings = readings.map { reading in
      JSONNode.numbers(reading.values.map { words.number(of: $0) })
    }
    let document: JSONNode = [
      "digits": .number(digits), "length": .verbatim(max(0, length).fixed(6)),
      "moments": .array(moments), "readings": .array(readings),
      "start": .verbatim(Place.held(start).fixed(6)), "step": .verbatim(step.fixed(9)),
      "texts": .strings(words.texts), "unit": .string(unit),
    ]
    return document.text(.compact)
  }
}

/// Texts by the order in which they were first met.
private struct Numbered {
  private(set) var texts: [String] = []
  private var numbers: [String: Int] = [:]

  mutating func number(of text: String) -> Int {
    if let known = numbers[text] { return known }
    numbers[text] = texts.count
    texts.append(text)
    return texts.count - 1
  }
}
