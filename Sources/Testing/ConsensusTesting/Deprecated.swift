import HostileWorld
import SimKernel

// Parts of the simulator that come along with the modules exported here. No test of a protocol
// needs them, but what could be called once stays callable. Each name shadows the one it stands
// for, except where SimKernel is imported too: there its functions win, and a type of this file is
// said as `SimKernel.Table`.

/// Storage whose slots are reused.
@available(*, deprecated, message: "internal to the simulator; use Dictionary")
public typealias Slab = SimKernel.Slab

/// A list whose elements are looked at where they lie.
@available(*, deprecated, message: "internal to the simulator; use Array")
public typealias Table = SimKernel.Table

/// The future of one run.
@available(*, deprecated, message: "internal to the simulator; use NodeIO.setTimer")
public typealias Agenda = SimKernel.Agenda

/// The kind of an event.
@available(*, deprecated, message: "internal to the simulator; use NodeEvent")
public typealias EventClass = SimKernel.EventClass

/// The place at which an event happens.
@available(*, deprecated, message: "internal to the simulator; use NodeID")
public typealias ActorID = SimKernel.ActorID

/// A distribution given by its quantiles.
@available(*, deprecated, message: "internal to the simulator; use LatencyShape or Draws")
public typealias QuantileTable = SimKernel.QuantileTable

/// The collector of a run's story.
@available(*, deprecated, message: "internal to the simulator; use RunResult.trace")
public typealias TraceRecorder = HostileWorld.TraceRecorder

/// The bits of `value`, spread over the whole word.
@available(*, deprecated, message: "internal to the simulator; use Draws or RunDigest")
@_disfavoredOverload public func mixed(_ value: UInt64) -> UInt64 { SimKernel.mixed(value) }

/// The hash of `text`.
@available(*, deprecated, message: "internal to the simulator; use RunDigest")
@_disfavoredOverload public func fnv1a(_ text: StaticString) -> UInt64 { SimKernel.fnv1a(text) }

/// The natural logarithm of `x`.
@available(*, deprecated, message: "internal to the simulator; use Draws.exponential")
@_disfavoredOverload public func exactLog(_ x: Double) -> Double { SimKernel.exactLog(x) }
