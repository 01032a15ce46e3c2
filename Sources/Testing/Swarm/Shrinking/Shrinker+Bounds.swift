extension Shrinker {
  /// The limits on shrinking. Shrinking stops at the first limit that is reached, and returns the
  /// smallest failing trial so far.
  public struct Bounds {
    /// The maximum number of runs, including the first.
    public var runs = 600
    /// The maximum total number of events in all runs.
    public var events: UInt64 = .max
    /// The minimum number of members that the system under test supports. A trial that starts with
    /// fewer keeps its number.
    public var members = 1
    /// Called after each run with the smallest trial so far; returns true to stop. If it reads a
    /// clock, the result depends on the machine.
    public var isOver: (ShrunkTrial) -> Bool = { _ in false }

    public init() {}
  }

  /// The outcome of one run, as far as shrinking needs it.
  public struct Outcome {
    /// The failure of the trial; nil if it passes.
    public var failure: TrialFailure?
    /// The number of events in the run; 0 if they are not counted.
    public var events: UInt64

    public init(failure: TrialFailure?, events: UInt64) {
      self.failure = failure
      self.events = events
    }
  }
}
