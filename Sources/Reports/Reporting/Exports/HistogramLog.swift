import Results
import Statistics
import Text

/// All distributions in the log format of HdrHistogram (version 1.3, `.hlog`), which its tools
/// merge, cut and plot: a line for each metric, which is its tag.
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
          fixed($0, per: 1_000_000_000)
        }
        text +=
          "Tag=\(scenario)\(metric.rawValue),\(times.joined(separator: ",")),"
          + "\(fixed(samples.max, per: 1_000_000)),\(Base64.text(compressed(samples)))\n"
      }
    }
    return text
  }

  /// A tag has no blanks and no commas.
  private static func tag(_ name: String) -> String {
    terminalSafe(name).unicodeScalars.map {
      $0.properties.isWhitespace || $0 == "," ? "_" : String($0)
    }.joined()
  }

  private static func fixed(_ value: Int64, per unit: Int64) -> String {
    let text = decimal(value, per: unit)
    let decimals = text.split(separator: ".").dropFirst().first.map(String.init) ?? ""
    return text.prefix { $0 != "." } + "." + (decimals + "000").prefix(3)
  }

  /// Version 2 of the encoding, with 3 significant digits, in a zlib stream that stores.
  private static func compressed(_ samples: Histogram) -> [UInt8] {
    let payload = counts(samples)
    var plain = bigEndian(Int32(0x1C84_9313)) + bigEndian(Int32(payload.count))
    plain += bigEndian(Int32(0)) + bigEndian(Int32(3))
    plain += bigEndian(Int64(1)) + bigEndian(Swift.max(samples.max, 2))
    plain += bigEndian(1.0.bitPattern) + payload
    let stream = Zlib.stored(plain)
    return bigEndian(Int32(0x1C84_9314)) + bigEndian(Int32(stream.count)) + stream
  }

  /// The counts of all buckets up to the last one in use, each as a number of one to nine bytes; a
  /// stretch of empty ones is one negative number.
  private static func counts(_ samples: Histogram) -> [UInt8] {
    var (bytes, next) = ([UInt8](), 0)
    for (value, count) in samples.nonZero {
      let place = place(of: Swift.max(samples.min, Swift.min(value, samples.max)))
      if place - next == 1 { append(0, to: &bytes) }
      if place - next > 1 { append(Int64(next - place), to: &bytes) }
      append(count, to: &bytes)
      next = place + 1
    }
    return bytes
  }

  /// Exact below 2,048, then 1,024 buckets for each doubling.
  private static func place(of value: Int64) -> Int {
    let doubling = buckets(upTo: value) - 1
    return (doubling + 1) << 10 + Int(value >> Int64(doubling)) - 1_024
  }

  /// The number of doublings that it takes to reach `value`, the first of which ends at 2,047.
  static func buckets(upTo value: Int64) -> Int { 54 - (value | 2_047).leadingZeroBitCount }

  /// ZigZag, then seven bits a byte, lowest first; a ninth byte has eight.
  private static func append(_ number: Int64, to bytes: inout [UInt8]) {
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

/// RFC 1950: bytes in blocks that are not compressed.
private enum Zlib {
  static func stored(_ bytes: [UInt8]) -> [UInt8] {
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
    return stream + [high, low].flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
  }
}

/// RFC 4648.
private enum Base64 {
  private static let letters = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  static func text(_ bytes: [UInt8]) -> String {
    var text: [UInt8] = []
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let part = bytes[start..<min(start + 3, bytes.count)]
      let number = (part + [0, 0]).prefix(3).reduce(0) { $0 << 8 | Int($1) }
      for place in 0..<4 {
        text.append(
          place > part.count ? UInt8(ascii: "=") : letters[number >> (18 - 6 * place) & 63])
      }
    }
    return String(decoding: text, as: UTF8.self)
  }
}
