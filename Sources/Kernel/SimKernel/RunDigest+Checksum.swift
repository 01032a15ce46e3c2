extension RunDigest {
  /// Returns the digest of a file's name and content. It is not inlinable, so that unoptimized
  /// callers get optimized code.
  package static func checksum(name: String, content: ArraySlice<UInt8>) -> String {
    var digest = RunDigest()
    digest.combine(bytes: name.utf8)
    digest.combine(bytes: content)
    return digest.description
  }
}
