/// Returns `word` as a POSIX shell reads it back: unchanged if it is harmless, else in single
/// quotes.
package func shellQuoted(_ word: String) -> String {
  let isHarmless = word.allSatisfy {
    $0.isASCII && ($0.isLetter || $0.isNumber) || "_-+=:,./@%".contains($0)
  }
  guard !isHarmless || word.isEmpty else { return word }
  return "'"
    + word.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "'\\''") + "'"
}
