import Foundation
import XCTest

/// The longer forms of the tests, which `FEDSIM_LONG` selects. Without it, the tests are quick.
public enum LongRun {
  private enum Form { case quick, sample, full }

  private static var form: Form {
    switch ProcessInfo.processInfo.environment["FEDSIM_LONG"] {
    case "1": .full
    case "sample": .sample
    default: .quick
    }
  }

  /// Whether this is CI's long run, which keeps one small case of each property.
  public static var isSample: Bool { form == .sample }

  /// Whether all cases are tried. Unlike `choose`, asking does not make CI repeat the test.
  public static var isFull: Bool { form == .full }

  /// Skips a test that takes more than about half a second in a debug build, unless this is a long
  /// run.
  public static func require() throws {
    guard form != .quick else { throw missing("this test is slow; FEDSIM_LONG=1 runs it") }
  }

  /// Skips a further part of a test whose first part is a sufficient sample.
  public static func requireFull() throws {
    guard form == .full else {
      throw missing("another test is a sample of this one; FEDSIM_LONG=1 runs it", isExpected: true)
    }
  }

  /// Returns the value for the current form. Without a `sample`, both long forms are the same.
  public static func choose<Value>(quick: Value, sample: Value? = nil, long: Value) -> Value {
    switch form {
    case .quick:
      deferRunningTest()
      return quick
    case .sample: return sample ?? long
    case .full: return long
    }
  }

  /// Returns `all`, or in CI's sample only every `step`th of them, beginning with the first.
  public static func sample<Case>(_ all: some Sequence<Case>, every step: Int) -> [Case] {
    all.enumerated().filter { !isSample || $0.offset.isMultiple(of: step) }.map(\.element)
  }

  /// Returns `all`, or in CI's sample only the first `count` of them.
  public static func sample<Case>(_ all: some Sequence<Case>, first count: Int) -> [Case] {
    Array(all.prefix(isSample ? count : .max))
  }

  /// Returns `all` in a long run, and otherwise only the first of them.
  public static func cases<Case>(_ all: [Case]) -> [Case] {
    choose(quick: Array(all.prefix(1)), long: all)
  }
}
