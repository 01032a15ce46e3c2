import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The outcome of one call of the measured period, with all of its attempts.
public struct CallRecord: Sendable {
  public enum Outcome: Sendable {
    /// This pod answered; nil for a site of a federation.
    case answered(pod: PodIndex?)
    case failed(AttemptFailure)
    case pending
  }

  public let load: LoadIndex
  public let began: SimTime
  public let ended: SimTime
  public let part: RunPart
  public let outcome: Outcome

  @inlinable public init(
    _ load: LoadIndex, from began: SimTime, to ended: SimTime, _ outcome: Outcome,
    _ engine: Engine
  ) {
    (self.load, self.began, self.ended, self.outcome) = (load, began, ended, outcome)
    part = engine.disruptions.part(ofRequestFrom: began)
  }
}

/// Why one attempt of a call failed, and at which service.
public struct AttemptFailure: Hashable, Sendable {
  public var cause: CallFailure
  public let service: Int
  /// What the system was waiting for before it could remove the cause; nil if nothing.
  public var blocker: Blocker?

  public init(cause: CallFailure, service: Int, blocker: Blocker? = nil) {
    self.cause = cause
    self.service = service
    self.blocker = blocker
  }
}
