/// Returns `part` as parts per million of `whole`, which counts as 1 if it is less.
package func partsPerMillion(_ part: Int64, of whole: Int64) -> Int64 {
  Int64(clamping: Int128(part) * 1_000_000 / Int128(max(1, whole)))
}
