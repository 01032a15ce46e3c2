import FedsimSimKernel

/// The index of a load in the plan.
public struct LoadIndex: TypedIndex, BitwiseCopyable {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }
}
