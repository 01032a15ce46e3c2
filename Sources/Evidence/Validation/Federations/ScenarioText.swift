import FedsimText

extension Double {
  /// The number with at most six decimals and without trailing zeros, for scenarios and titles.
  var plain: String {
    var text = fixed(6)
    while text.last == "0" { text.removeLast() }
    return text.last == "." ? String(text.dropLast()) : text
  }
}

/// Returns the keys of a load that starts exactly `count` operations, `interval` seconds apart.
func evenArrivals(_ count: Int, every interval: Double, from start: Double) -> String {
  // The interval has to be exact in the text, or the error would add up over the operations.
  let step = max(0.000_01, (interval * 1e6).rounded() / 1e6)
  let end = start + step * (Double(count) + 0.5)
  return #""arrivals": { "every": "\#(step.plain)s" }, "#
    + #""during": ["\#(start.plain)s", "\#(end.plain)s"]"#
}

/// Returns the keys of a scenario that describe two etcd clusters, each in a region of its name.
/// `keys` is appended to the keys of each cluster.
func twoClusters(
  _ first: String, _ second: String, members: Int, roundTrip: Double, _ keys: String = ""
) -> String {
  let regions = [first, second].map {
    #"{ "name": "\#($0)", "interZone": "0.05ms", "intraZone": "0.05ms" }"#
  }
  let groups = [first, second].map {
    """
    { "name": "\($0)", "members": { "\($0)": \(members) }, "leader": "\($0)",
      "preset": "etcd-3.5-small", "disk": "0s"\(keys) }
    """
  }
  return """
    "regions": [\(regions.commaSeparated)], "network": { "jitter": "none" },
    "links": [{ "between": ["\(first)", "\(second)"], "rtt": "\(max(0.01, roundTrip).plain)ms" }],
    "groups": [\(groups.commaSeparated)]
    """
}

extension [String] {
  var commaSeparated: String { joined(separator: ", ") }
}
