/// The names that people use for the regions of a catalogue, with the regions' numbers in it.
struct RegionNames: Sendable {
  private let providers: [CloudProvider]
  /// By the provider's own name: "us-east-1".
  private var own: [String: [Int]] = [:]
  /// By that name without the number at its end: "us-east".
  private var families: [String: [Int]] = [:]
  /// By display name, town, state and country, folded.
  private var places: [String: [Int]] = [:]
  /// By the provider's own name, folded: "us east 1" may be us-east-1 or us-east1.
  private var spoken: [String: [Int]] = [:]

  /// `rows` holds the table row of each region.
  init(_ regions: [CloudRegion], rows: [ProviderTable.Row]) {
    providers = regions.map(\.provider)
    for (number, region) in regions.enumerated() {
      own[region.name, default: []].append(number)
      if let family = RegionNames.family(of: region.name) {
        families[family, default: []].append(number)
      }
      spoken[RegionNames.folded(region.name), default: []].append(number)
      for place in RegionNames.places(of: rows[number]) {
        let key = RegionNames.folded(place)
        if places[key]?.last != number { places[key, default: []].append(number) }
      }
    }
  }

  /// The regions that `name` can mean, and whether it names them in full.
  func find(_ name: String) -> (numbers: [Int], isWhole: Bool) {
    let (provider, rest) = CloudProvider.leading(name.lowercased())
    let found = find(rest, of: provider)
    guard found.numbers.isEmpty, rest.hasSuffix(")"), let bracket = rest.lastIndex(of: "(") else {
      return found
    }
    // "europe-west3 (Frankfurt)", "Frankfurt (eu-de)": what both parts can mean.
    let outer = find(String(rest[..<bracket]), of: provider, inFull: true).numbers
    let bracketed = String(rest[rest.index(after: bracket)...].dropLast())
    let inner = find(bracketed, of: provider, inFull: true).numbers
    return (outer.filter(inner.contains), true)
  }

  private func find(
    _ text: String, of provider: CloudProvider?, inFull: Bool = false
  ) -> (numbers: [Int], isWhole: Bool) {
    func kept(_ numbers: [Int]?) -> [Int] {
      (numbers ?? []).filter { provider == nil || providers[$0] == provider }
    }
    let trimmed = text.split(separator: " ").joined(separator: " ")
    let key = String(trimmed.map { $0 == "_" ? "-" : $0 })
    let exact = kept(own[key])
    // IBM's "us-east" is also how people speak of "us-east-1"; Azure tells "eastus" from "eastus2".
    let similar = kept(inFull ? nil : families[key]).filter { number in
      !exact.contains { providers[$0] == providers[number] }
    }
    if !exact.isEmpty || !similar.isEmpty { return (exact + similar, similar.isEmpty) }
    let folded = RegionNames.folded(trimmed)
    let named = trimmed.contains(" ") ? kept(spoken[folded]) : []
    return (named + kept(places[folded]).filter { !named.contains($0) }, true)
  }

  /// "us-east" of "us-east-1" and "us-east1"; nil for a name without a number.
  private static func family(of name: String) -> String? {
    let stem = name.reversed().drop { $0.isNumber }
    guard stem.count < name.count else { return nil }
    return String(stem.drop { $0 == "-" }.reversed())
  }

  /// Every name but the provider's own one.
  private static func places(of row: ProviderTable.Row) -> [String] {
    var names = [row.city] + parts(of: row.city) + row.areas
    if let title = row.title, title != row.name { names.append(title) }
    guard let title = row.consoleName else { return names }
    if title.hasPrefix("Europe") { names.append("EU" + title.dropFirst("Europe".count)) }
    return names + [title] + parts(of: title).dropFirst().filter { $0 != "Central" }
  }

  /// "Virginia" and "Boydton" of "Virginia (Boydton)", "Dublin" and "Ireland" of "Dublin, Ireland".
  private static func parts(of text: String) -> [String] {
    text.split { ",()".contains($0) }.map(String.init).filter { $0 != " " }
  }

  /// `text` in lower case without accents, blanks and signs, so that "São Paulo" is "sao paulo".
  ///
  /// An opening bracket stays: "Canada (Central)" is AWS's region, "Canada Central" Azure's.
  static func folded(_ text: String) -> String {
    var result = ""
    for scalar in text.lowercased().unicodeScalars {
      switch scalar {
      case "à"..."å": result += "a"
      case "ç": result += "c"
      case "è"..."ë": result += "e"
      case "ì"..."ï": result += "i"
      case "ñ": result += "n"
      case "ò"..."ö", "ø": result += "o"
      case "ù"..."ü": result += "u"
      case "(": result += "("
      default:
        if scalar.properties.isAlphabetic || "0"..."9" ~= scalar {
          result.unicodeScalars.append(scalar)
        }
      }
    }
    return result
  }
}
