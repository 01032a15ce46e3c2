import Foundation
import ScenarioTesting
import XCTest

/// A valid scenario that takes a few milliseconds to simulate.
let smallScenario: String = """
  duration: 7s
  regions: [us-east-1, us-east-2]
  groups: [{ name: etcd, members: { us-east-1: 1 } }]
  load:
    - { name: near, from: us-east-1, operation: put, arrivals: { fixed: 4/s } }
    - { name: far, from: us-east-2, operation: put, arrivals: { fixed: 2/s } }

  """

/// Runs `body` with a new folder, and removes that afterward.
func withFolder(_ body: (String) throws -> Void) throws {
  let folder = FileManager.default.temporaryDirectory.appending(path: "fedsim-\(UUID())")
  try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  defer { try? FileManager.default.removeItem(at: folder) }
  try body(folder.path)
}

/// Returns the failure that `body` must throw.
func propertyFailure(_ body: () throws -> Void) throws -> PropertyFailure {
  var thrown: (any Error)?
  XCTAssertThrowsError(try body()) { thrown = $0 }
  return try XCTUnwrap(thrown as? PropertyFailure, "\(String(describing: thrown))")
}
