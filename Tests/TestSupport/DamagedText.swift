import FedsimSimKernel

/// Returns `text` after a few random insertions, deletions, repetitions and cuts.
package func damaged(_ text: String, alphabet: String, _ draws: inout Draws) -> [UInt8] {
  var bytes = Array(text.utf8)
  for _ in 0..<draws.int(in: 1...6) {
    let start = draws.int(in: 0...bytes.count)
    let range = start..<min(bytes.count, start + draws.int(in: 0...12))
    switch draws.int(in: 0...9) {
    case 0: bytes.removeSubrange(start...)
    case 1, 2: bytes.removeSubrange(range)
    case 3: bytes.insert(contentsOf: bytes[range], at: draws.int(in: 0...bytes.count))
    case 4: bytes.insert(UInt8(draws.int(in: 0...255)), at: start)
    default: bytes.insert(draws.pick(Array(alphabet.utf8)), at: start)
    }
  }
  return bytes
}
