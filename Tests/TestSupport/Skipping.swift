import Foundation
import XCTest

/// Returns the error that skips a test because something is missing. With `FEDSIM_NO_SKIPS=1`, it
/// fails the test instead, unless the absence `isExpected`.
///
/// Do not throw it inside an assertion such as `XCTUnwrap`, which counts it as a failure.
public func missing(_ reason: String, isExpected: Bool = false) -> any Error {
  struct UnexpectedSkip: Error { let reason: String }
  deferRunningTest()
  let isStrict = ProcessInfo.processInfo.environment["FEDSIM_NO_SKIPS"] == "1"
  return isStrict && !isExpected ? UnexpectedSkip(reason: reason) : XCTSkip(reason)
}

/// Skips the test on systems other than Linux, which lack `feature`.
public func requireLinux(for feature: String) throws {
  #if !os(Linux)
    throw missing("this test needs Linux for \(feature)", isExpected: true)
  #endif
}

/// Records that the running test is skipped or shortened, so that CI runs its long form too.
///
/// The record is a file in the folder `FEDSIM_DEFERRED`. `swift test --parallel` starts a process
/// for each test, whose last argument is the test's name.
public func deferRunningTest() {
  guard let folder = ProcessInfo.processInfo.environment["FEDSIM_DEFERRED"],
    let test = CommandLine.arguments.last
  else { return }
  let file = URL(filePath: folder).appending(path: test.replacing("/", with: ":"))
  XCTAssertNoThrow(try Data().write(to: file))
}

extension Error {
  /// Whether the error skips a test instead of failing it.
  var isSkip: Bool { self is XCTSkip }
}
