import FedsimJSON

/// A mistake in a federation's measurement file.
package struct MeasurementProblem: Error {
  let findings: [UnlocatedDiagnostic]

  /// Returns the diagnostics, located in the file that has these `bytes`.
  package func diagnostics(bytes: [UInt8], name: String) -> [Diagnostic] {
    let text = SourceText(
      name: name, bytes: FileText(json: bytes).bytes, limit: JSONParser.sizeLimit)
    return findings.map { $0.diagnostic(in: [.file: text]) }
  }
}

/// A value in a federation's measurement file. Its accessors check types and ranges.
package struct MeasuredValue {
  /// The key under which the value, or the list that contains it, is stored.
  package let key: String
  private let node: JSONNode
  /// The innermost enclosing object that has the mark `not_judged`.
  private let exemptParent: JSONNode?

  /// Returns the root of a file that measures a federation; nil for any other file, and for one
  /// that is not valid JSON.
  package static func root(ofFederation bytes: [UInt8]) -> MeasuredValue? {
    var findings = Findings()
    let document = JSONParser.parse(FileText(json: bytes).bytes, findings: &findings)
    guard findings.errorCount == 0, let root = document.root, describesFederation(root) else {
      return nil
    }
    return MeasuredValue(key: "", node: root, exemptParent: nil)
  }

  static func describesFederation(_ root: JSONNode) -> Bool {
    root["round_trip_to_hub_ms"] != nil || root["setup"]?["system"] != nil
  }

  /// The value under `key`; nil if it is missing or null, or if this is not an object.
  package subscript(key: String) -> MeasuredValue? {
    node[key].flatMap { $0.value == .null ? nil : child($0, key: key) }
  }

  package func required(_ key: String) throws(MeasurementProblem) -> MeasuredValue {
    if let value = self[key] { return value }
    guard node.members != nil else { throw mismatch("an object") }
    throw problem(.missingKey, "this object needs a value for \(quoted(key))")
  }

  /// Returns the values of an object that are not null, in the order of the file.
  package func members() throws(MeasurementProblem) -> [MeasuredValue] {
    guard let members = node.members else { throw mismatch("an object") }
    return members.filter { $0.value.value != .null }.map { child($0.value, key: $0.key) }
  }

  package func elements() throws(MeasurementProblem) -> [MeasuredValue] {
    guard let elements = node.elements else { throw mismatch("a list") }
    return elements.map { child($0, key: key) }
  }

  package func text() throws(MeasurementProblem) -> String {
    guard let text = node.string else { throw mismatch("a string") }
    return text
  }

  /// Returns the string, which must be one of `choices`.
  package func text(among choices: [String]) throws(MeasurementProblem) -> String {
    let text = try text()
    guard choices.contains(text) else {
      let names = choices.map { quoted($0) }.joined(separator: ", ")
      throw problem("\(quoted(text)) is not one of \(names)")
    }
    return text
  }

  package func isTrue() throws(MeasurementProblem) -> Bool {
    guard case .bool(let flag) = node.value else { throw mismatch("true or false") }
    return flag
  }

  package func number(in range: ClosedRange<Double>) throws(MeasurementProblem) -> Double {
    try checked { $0.number(node, in: range) ?? 0 }
  }

  /// Returns the number under `key`, which is required.
  package func number(_ key: String, in range: ClosedRange<Double>) throws(MeasurementProblem)
    -> Double
  {
    try required(key).number(in: range)
  }

  /// Returns the whole number under `key`, which is required.
  package func count(_ key: String, in range: ClosedRange<Int>) throws(MeasurementProblem) -> Int {
    let value = try required(key)
    let number = try value.number(in: Double(range.lowerBound)...Double(range.upperBound))
    guard number == number.rounded() else { throw value.problem("a whole number is expected here") }
    return Int(number)
  }

  /// Returns the mark of this object. `not_judged` also applies to all that an object contains.
  package func exemption() throws(MeasurementProblem) -> Exemption? {
    try checked {
      let own = $0.exemption(node)
      return own?.forCounts ?? $0.exemption(exemptParent) ?? own
    }
  }

  /// Returns the entries of the list `known_misses` in this object.
  package func knownMisses() throws(MeasurementProblem) -> [KnownMiss] {
    try checked { $0.knownMisses(node) }
  }

  /// Returns an error that points at this value.
  package func problem(_ message: String) -> MeasurementProblem { problem(.outOfRange, message) }

  private func problem(_ code: DiagnosticCode, _ message: String) -> MeasurementProblem {
    MeasurementProblem(findings: [.init(code: code, message: message, span: node.caret)])
  }

  private func mismatch(_ expected: String) -> MeasurementProblem {
    problem(.wrongType, "\(expected) is expected here, found \(node.kindName)")
  }

  private func child(_ value: JSONNode, key: String) -> MeasuredValue {
    MeasuredValue(
      key: key, node: value, exemptParent: node["not_judged"] == nil ? exemptParent : node)
  }

  private func checked<Value>(_ read: (inout MeasurementReading) -> Value)
    throws(MeasurementProblem) -> Value
  {
    var reading = MeasurementReading(findings: Findings())
    let value = read(&reading)
    guard reading.findings.errorCount == 0 else {
      throw MeasurementProblem(findings: Array(reading.findings.all.prefix(Findings.errorLimit)))
    }
    return value
  }
}
