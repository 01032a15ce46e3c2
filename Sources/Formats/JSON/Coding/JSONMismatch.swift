/// An error for a value that is valid JSON but not what its document format allows.
package struct JSONMismatch: Error {
  package let message: String
  /// The position of the value in the parsed text.
  package let span: SourceSpan
}

extension JSONNode {
  /// Returns an error that points at this value.
  package func mismatch(_ message: String) -> JSONMismatch {
    JSONMismatch(message: message, span: span)
  }

  /// Returns the error for a value of the wrong type; `expected` is a phrase such as "a list".
  package func typeMismatch(expected: String) -> JSONMismatch {
    mismatch("expected \(expected), found \(kindName)")
  }

  /// Returns the value of `key`, or nil if it is absent. Throws if this is not an object.
  package func optionalMember(_ key: String) throws -> JSONNode? {
    guard members != nil else { throw typeMismatch(expected: "an object") }
    return self[key]
  }

  /// Returns the value of `key`. Throws if this is not an object with that key.
  package func requiredMember(_ key: String) throws -> JSONNode {
    if let found = try optionalMember(key) { return found }
    throw mismatch("the key \"\(key)\" is missing")
  }

  /// Returns the elements of this list. Throws if this is not a list.
  package func requiredElements() throws -> [JSONNode] {
    guard let elements else { throw typeMismatch(expected: "a list") }
    return elements
  }

  /// Returns the path from this value to the nested value at `target`, such as `runs[0].seed`,
  /// appended to `prefix`.
  package func path(to target: SourceSpan, prefix: String = "") -> String {
    func containsTarget(_ node: JSONNode) -> Bool {
      node.span.start <= target.start && target.start < node.span.end
    }
    if let member = members?.first(where: { containsTarget($0.value) }) {
      return member.value.path(
        to: target, prefix: prefix + (prefix.isEmpty ? "" : ".") + member.key)
    }
    guard let elements, let index = elements.firstIndex(where: containsTarget) else {
      return prefix
    }
    return elements[index].path(to: target, prefix: "\(prefix)[\(index)]")
  }
}
