import FedsimDocuments
import FedsimResults
import FedsimStatistics
import FedsimText

/// Exports all distributions of durations in HdrHistogram's log format (version 1.3, `.hlog`), with
/// one line for each metric, tagged with its name.
enum HistogramLog {
  static func text(_ outcomes: [Outcome]) -> String {
    var text = """
      #[Histogram log format version 1.3]
      #[StartTime: 0.000 (seconds since epoch), Thu Jan 01 00:00:00 UTC 1970]
      "StartTimestamp","Interval_Length","Interval_Max","Interval_Compressed_Histogram"

      """
    let tags = outcomes.map { tag($0.name) }.withDistinctNames(\.self)
    for (outcome, tag) in zip(outcomes, tags) {
      for metric in Metric.allCases where metric.entry.unit == .duration {
        guard metric.entry.kind == .distribution, outcome.hasData(metric) else { continue }
        let samples = outcome.histogram(metric)
        let scenario = outcomes.count > 1 ? tag + "/" : ""
        let times = [outcome.warmup, outcome.duration - outcome.warmup].map {
          truncatedDecimal($0, per: 1_000_000_000)
        }
        text +=
          "Tag=\(scenario)\(metric.rawValue),\(times.joined(separator: ",")),"
          + "\(truncatedDecimal(samples.max, per: 1_000_000)),\(Base64.text(compressed(samples)))\n"
      }
    }
    return text
  }

  /// Returns `name` as a tag, which must not contain white space or commas.
  private static func tag(_ name: String) -> String {
    terminalSafe(name).unicodeScalars.map {
      $0.properties.isWhitespace || $0 == "," ? "_" : String($0)
    }.joined()
  }

  /// Returns `value / unit` truncated to exactly three decimals.
  private static func truncatedDecimal(_ value: Int64, per unit: Int64) -> String {
    let text = decimal(value, per: unit)
    let decimals = text.split(separator: ".").dropFirst().first.map(String.init) ?? ""
    return text.prefix { $0 != "." } + "." + (decimals + "000").prefix(3)
  }

  /// Returns `samples` in version 2 of the binary encoding, with 3 significant digits, wrapped in
  /// an uncompressed zlib stream.
  private static func compressed(_ samples: Histogram) -> [UInt8] {
    let payload = encodedCounts(samples)
    var plain = bigEndian(Int32(0x1C84_9313)) + bigEndian(Int32(payload.count))
    plain += bigEndian(Int32(0)) + bigEndian(Int32(3))
    plain += bigEndian(Int64(1)) + bigEndian(Swift.max(samples.max, 2))
    plain += bigEndian(1.0.bitPattern) + payload
    let stream = Zlib.uncompressedStream(plain)
    return bigEndian(Int32(0x1C84_9314)) + bigEndian(Int32(stream.count)) + stream
  }

  /// Returns the counts of all buckets up to the last one in use as varints. A run of several empty
  /// buckets is one negative number.
  private static func encodedCounts(_ samples: Histogram) -> [UInt8] {
    var (bytes, next) = ([UInt8](), 0)
    for (value, count) in samples.nonZero {
      let index = bucketIndex(of: Swift.max(samples.min, Swift.min(value, samples.max)))
      if index - next == 1 { appendVarint(0, to: &bytes) }
      if index - next > 1 { appendVarint(Int64(next - index), to: &bytes) }
      appendVarint(count, to: &bytes)
      next = index + 1
    }
    return bytes
  }

  /// Returns the index of the bucket that counts `value`. Values below 2,048 have a bucket each;
  /// above that, there are 1,024 for each power of two.
  private static func bucketIndex(of value: Int64) -> Int {
    let exponent = bucketCount(upTo: value) - 1
    return (exponent + 1) << 10 + Int(value >> Int64(exponent)) - 1_024
  }

  /// Returns the number of HdrHistogram's top-level buckets needed for `value`. The first ends at
  /// 2,047, and each further one doubles the range.
  static func bucketCount(upTo value: Int64) -> Int { 54 - (value | 2_047).leadingZeroBitCount }

  /// Appends `number` as a ZigZag varint: seven bits per byte, lowest first, and eight bits in a
  /// ninth byte.
  private static func appendVarint(_ number: Int64, to bytes: inout [UInt8]) {
    var rest = UInt64(bitPattern: number << 1 ^ number >> 63)
    for _ in 0..<8 {
      if rest < 0x80 { break }
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(truncatingIfNeeded: rest))
  }

  private static func bigEndian<Number: FixedWidthInteger>(_ number: Number) -> [UInt8] {
    (0..<Number.bitWidth / 8).reversed().map { UInt8(truncatingIfNeeded: number >> ($0 * 8)) }
  }
}

/// The zlib stream format (RFC 1950).
private enum Zlib {
  /// Returns `bytes` as a stream of uncompressed blocks, followed by their Adler-32 checksum.
  static func uncompressedStream(_ bytes: [UInt8]) -> [UInt8] {
    var (stream, start) = ([UInt8](arrayLiteral: 0x78, 0x01), 0)
    repeat {
      let end = min(start + 0xFFFF, bytes.count)
      let length = UInt16(end - start)
      stream.append(end == bytes.count ? 1 : 0)
      for number in [length, ~length] { stream += [UInt8(number & 0xFF), UInt8(number >> 8)] }
      stream += bytes[start..<end]
      start = end
    } while start < bytes.count
    var (low, high) = (UInt32(1), UInt32(0))
    for byte in bytes {
      low = (low + UInt32(byte)) % 65_521
      high = (high + low) % 65_521
    }
    var checksum: [UInt8] = []
    for half in [high, low] {
      checksum.append(UInt8(half >> 8))
      checksum.append(UInt8(half & 0xFF))
    }
    return stream + checksum
  }
}

/// The Base64 encoding (RFC 4648).
private enum Base64 {
  private static let letters = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  static func text(_ bytes: [UInt8]) -> String {
    var text: [UInt8] = []
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let part = bytes[start..<min(start + 3, bytes.count)]
      let number = (part + [0, 0]).prefix(3).reduce(0) { $0 << 8 | Int($1) }
      for digit in 0..<4 {
        text.append(
          digit > part.count ? UInt8(ascii: "=") : letters[number >> (18 - 6 * digit) & 63])
      }
    }
    return String(decoding: text, as: UTF8.self)
  }
}
