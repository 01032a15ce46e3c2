import FedsimResults
import FedsimSimClients
import FedsimSimKernel

/// Sums of latency parts by latency, so that the split of any percentile range can be computed
/// without keeping the operations. Buckets are those of `Histogram`, widened to 1/64.
struct PartHistogram: Sendable {
  /// The rows of the buckets that are in use, in the order of their first use.
  private var rows: [Row] = []
  /// For each bucket, the position of its row plus one; 0 if it has none, as most buckets do.
  private var positions: [UInt16] = []

  private struct Row: Sendable {
    var count: Int64 = 0
    var latency: Int64 = 0
    var parts: PartTimes = PartTimes()
    var labeled: TimeByCause<Relabeling> = TimeByCause()

    mutating func add(
      _ count: Int64, latency: Int64, _ parts: PartTimes, _ labeled: TimeByCause<Relabeling>
    ) {
      if !labeled.parts.isEmpty { self.labeled.add(labeled) }
      self.count += count
      self.latency += latency
      self.parts.add(parts)
    }
  }

  /// A mean latency, and two divisions of it.
  struct Mean {
    let latency: Int64
    let parts: [Int64]
    let waits: TimeByCause<RequestWait>
  }

  var count: Int64 { rows.reduce(0) { $0 + $1.count } }

  private static func index(of latency: Int64) -> Int {
    let bits = 64 - latency.leadingZeroBitCount
    let shift = max(0, bits - 7)
    return shift << 6 + Int(latency >> Int64(shift))
  }

  mutating func record(_ parts: PartTimes, _ labeled: TimeByCause<Relabeling>, latency: Int64) {
    let i = position(ofBucket: Self.index(of: latency))
    rows[i].add(1, latency: latency, parts, labeled)
  }

  mutating func merge(_ other: PartHistogram) {
    for bucket in other.positions.indices where other.positions[bucket] > 0 {
      let (i, row) = (position(ofBucket: bucket), other.rows[Int(other.positions[bucket]) - 1])
      rows[i].add(row.count, latency: row.latency, row.parts, row.labeled)
    }
  }

  /// Returns the position of the row of `bucket`, which it adds if there is none.
  private mutating func position(ofBucket bucket: Int) -> Int {
    if bucket >= positions.count {
      positions += repeatElement(0, count: bucket + 1 - positions.count)
    }
    if positions[bucket] == 0 {
      rows.append(Row())
      positions[bucket] = UInt16(rows.count)
    }
    return Int(positions[bucket]) - 1
  }

  /// Mean latency and mean parts of the operations ranked between the two shares (parts per
  /// million), by buckets; nil when there is none.
  func mean(from low: Int64, to high: Int64) -> Mean? {
    let total = count
    guard total > 0 else { return nil }
    let first = Int64(Int128(total) * Int128(low) / 1_000_000)
    let last = max(first + 1, Int64((Int128(total) * Int128(high) + 999_999) / 1_000_000))
    var seen: Int64 = 0
    var taken: Int64 = 0
    var latency: Int128 = 0
    var parts = [Int128](repeating: 0, count: LatencyPart.allCases.count)
    var labeled = TimeByCause<Relabeling>()
    for position in positions where position > 0 {
      let row = rows[Int(position) - 1]
      let overlap = min(seen + row.count, last) - max(seen, first)
      seen += row.count
      guard overlap > 0 else { continue }
      taken += overlap
      latency += Int128(row.latency) * Int128(overlap) / Int128(row.count)
      for p in parts.indices {
        parts[p] += Int128(row.parts[p]) * Int128(overlap) / Int128(row.count)
      }
      for (label, time) in row.labeled.parts {
        let share = Int128(time.nanoseconds) * Int128(overlap) / Int128(row.count)
        labeled.add(SimDuration(nanoseconds: Int64(clamping: share)), to: label)
      }
    }
    guard taken > 0 else { return nil }
    let means = parts.map { Int64($0 / Int128(taken)) }
    var waits = TimeByCause<RequestWait>()
    for (part, time) in zip(LatencyPart.allCases, means) where time > 0 {
      let usual = RequestWait(.part(part))
      waits.add(SimDuration(nanoseconds: time), to: usual)
      for (label, time) in labeled.parts where label.part == part {
        waits.move(min(time / taken, waits[usual]), from: usual, to: label.wait)
      }
    }
    return Mean(latency: Int64(latency / Int128(taken)), parts: means, waits: waits)
  }
}
