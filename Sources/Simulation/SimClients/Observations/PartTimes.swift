import FedsimResults

/// The nanoseconds in each part of one latency, indexed by `LatencyPart.rawValue`. Every request
/// needs them, so they are stored without an allocation.
public struct PartTimes: RandomAccessCollection, MutableCollection, Sendable {
  @usableFromInline var times: SIMD16<Int64> = .zero

  @inlinable public init() {
    assert(LatencyPart.allCases.count <= times.scalarCount, "every part needs a lane")
  }

  @inlinable public var startIndex: Int { 0 }
  /// The lanes after the last part stay zero.
  @inlinable public var endIndex: Int { times.scalarCount }

  @inlinable public subscript(index: Int) -> Int64 {
    get { times[index] }
    set { times[index] = newValue }
  }

  /// Adds each part of `other`. The caller must check that the total of the parts fits.
  @inlinable public mutating func add(_ other: PartTimes) { times &+= other.times }
}
