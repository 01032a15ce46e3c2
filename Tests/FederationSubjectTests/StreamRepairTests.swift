import FedsimKeyValue
import FedsimSimKernel
import XCTest

@testable import FedsimFederation
@testable import FedsimFederationSubject

/// The layer that gives the agents of a trial ordered streams over a lossy network.
final class StreamRepairTests: XCTestCase {
  private let stream: StreamID = StreamID(epoch: 1, attempt: 1)
  private let timeouts: ClosedRange<SimDuration> = .seconds(1) ... .seconds(4)

  /// Four frames, of which the first covers revision 2.
  private let frames: [EventFrame] = (1...4).map { (revision: Int64) in
    EventFrame(after: Revision(revision), through: Revision(revision + 1), asOf: nil, events: [])
  }

  private func sender() -> FrameSender {
    var sender = FrameSender(of: stream, timeouts: timeouts)
    for frame in frames { sender.record(frame, at: .zero) }
    return sender
  }

  func testTheFirstFrameIsRepeatedAtDoublingIntervalsAndTheRestOnceItArrives() throws {
    var sender = sender()
    for second: Int64 in [1, 3, 7, 11] {
      XCTAssertEqual(sender.deadline, .zero + .seconds(second))
      XCTAssertEqual(sender.fireTimer(at: .zero + .seconds(second)), frames[0])
    }
    let now = SimTime.zero + .seconds(12)
    XCTAssertEqual(
      sender.acknowledge(through: Revision(2), hasGap: false, at: now), Array(frames[1...]))
    XCTAssertEqual(sender.acknowledge(through: Revision(3), hasGap: false, at: now), [])
    XCTAssertEqual(sender.acknowledge(through: Revision(5), hasGap: false, at: now), [])
    XCTAssertNil(sender.deadline)
  }

  func testOnlyTheThirdReportOfAGapRepeatsAFrame() {
    var sender = sender()
    let repeated = (0..<5).map { _ in
      sender.acknowledge(through: Revision(2), hasGap: true, at: .zero)
    }
    XCTAssertEqual(repeated, [[], [], [], [frames[1]], []])
  }

  func testEarlyFramesComeOutInOrderOnceTheGapIsFilled() {
    var receiver = FrameReceiver(of: stream, timeouts: timeouts)
    for index in [3, 1, 3, 2] { receiver.keep(early: frames[index]) }
    XCTAssertNil(receiver.takeFrame(following: Revision(1)))
    for frame in frames[1...] { XCTAssertEqual(receiver.takeFrame(following: frame.after), frame) }
    XCTAssertFalse(receiver.hasGap)
  }
}
