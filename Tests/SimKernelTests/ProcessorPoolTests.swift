import FedsimSimKernel
import XCTest

final class ProcessorPoolTests: XCTestCase {
  /// Each user's work is ready when its previous work is done, as that of an etcd member is.
  func testUsersDoNotDelayEachOtherIfThereIsAProcessorForEach() {
    for count in 1...5 {
      var draws = Draws(seed: 1, .operations, UInt64(count))
      var pool = ProcessorPool(count: count)
      var doneAt = Array(repeating: SimTime.zero, count: count)
      var now = SimTime.zero
      for _ in 0..<500 {
        now = now + draws.exponential(mean: .microseconds(100))
        let user = Int(draws.below(UInt64(count)))
        let cost = draws.exponential(mean: .microseconds(90) * Int64(count))
        let ready = max(now, doneAt[user])
        doneAt[user] = pool.admit(at: ready, cost: cost)
        XCTAssertEqual(doneAt[user], ready + cost, "\(count) processors")
      }
    }
  }

  func testWorkWaitsForTheProcessorThatIsFreeFirst() {
    var pool = ProcessorPool(count: 2)
    let ends = [5, 2, 1, 4, 1].map { pool.admit(at: .zero, cost: .seconds($0)) - SimTime.zero }
    XCTAssertEqual(ends, [5, 2, 3, 7, 6].map { SimDuration.seconds($0) })
  }
}
