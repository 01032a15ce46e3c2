import ConsensusTesting
import Foundation
import Synchronization
import XCTest

/// The lines that a scripted node writes. They survive its crashes.
private final class Journal: Sendable {
  private let storage = Mutex<[String]>([])

  var lines: [String] { storage.withLock { $0 } }

  /// Adds a line with the node's time in milliseconds.
  func add(_ text: String, _ io: ScriptedNode.IO) {
    let line = "\(io.now.nanoseconds / 1_000_000) \(text)"
    storage.withLock { $0.append(line) }
  }

  func add(_ line: String) { storage.withLock { $0.append(line) } }
}

/// A node whose first member runs a script. Each member doubles the numbers that it receives.
private actor ScriptedNode: AsyncSimulatedNode {
  struct Message: SimPayload {
    var number: Int64
    func combine(into digest: inout RunDigest) { digest.combine(number) }
  }

  typealias IO = AsyncNodeIO<Message>
  typealias Script = @Sendable (isolated ScriptedNode, IO, Journal) async throws -> Void
  typealias Options = (script: Script, journal: Journal)

  let image: DurableImage
  var counter: Int = 0
  var probe: ConsensusProbe?
  private let options: Options
  private let io: IO

  init(options: Options, image: DurableImage, io: IO) {
    (self.options, self.image, self.io) = (options, image, io)
  }

  deinit { if io.id.index == 0, counter < 0 { options.journal.add("freed") } }

  func run() async throws {
    if io.id.index == 0 { try await options.script(self, io, options.journal) }
  }

  /// Replies after as many milliseconds as the number says.
  func receive(_ message: Message, from node: NodeID) async throws -> Message? {
    if message.number == 0 { options.journal.add("received", io) }
    try await io.clock.sleep(for: .milliseconds(message.number))
    return Message(number: message.number * 2)
  }

  func handle(_ request: ClientRequest) -> ClientReply? { .unsupported }
}

/// The executor, clock, calls and storage of async nodes, in trials with exact timing.
final class AdapterTests: XCTestCase {
  private let journal = Journal()

  /// Runs `script` for a second, with links that take 1 ms and syncs that take 10 ms.
  @discardableResult private func run(
    _ faults: [Fault] = [], _ script: @escaping ScriptedNode.Script
  )
    throws -> RunResult
  {
    var disk = DiskPlan.ssd
    (disk.syncMinimum, disk.syncMean) = (.milliseconds(10), .zero)
    let trial = Trial(
      seed: 1, nodes: 2, network: NetworkPlan(oneWay: [[.milliseconds(1)]], jitter: .zero),
      disk: disk, faults: FaultPlan(faults), duration: .seconds(1), healing: nil)
    return try TrialRunner.of(
      AsyncNodeAdapter<ScriptedNode>.self, options: (script, journal), SimulationConfiguration()
    ).run(trial)
  }

  private func fault(_ kind: FaultKind, at start: Int64, for duration: Int64) -> Fault {
    Fault(
      id: 1, kind, .nodes([NodeID(0)]), at: .at(.zero + .milliseconds(start)),
      for: .milliseconds(duration))
  }

  private func violation(_ result: RunResult) -> String {
    if case .violation(let finding) = result.verdict { finding.message } else { "none" }
  }

  func testTasksOfEveryKindSleepInSimulatedTime() throws {
    try run { node, io, journal in
      @Sendable func pause(_ time: Int, _ name: String) async throws {
        try await Task.sleep(for: .milliseconds(time), clock: io.clock)
        journal.add(name, io)
      }
      async let child: Void = pause(30, "async let")
      let unstructured = Task {
        try await pause(20, "Task")
        node.counter += 1
      }
      let detached = Task.detached { try await pause(10, "detached") }
      try await withThrowingTaskGroup { group in
        for time in [50, 40] { group.addTask { try await pause(time, "group") } }
        try await group.waitForAll()
      }
      _ = try await (child, unstructured.value, detached.value)
      let (stream, continuation) = AsyncStream<Int>.makeStream()
      Task { continuation.yield(5) }
      await Task.yield()
      for await time in stream { try await pause(time, "stream \(node.counter)") }
    }
    XCTAssertEqual(
      journal.lines,
      ["10 detached", "20 Task", "30 async let", "40 group", "50 group", "55 stream 1"])
  }

  func testCancellationEndsSleepsAndCallsAtOnce() throws {
    try run { _, io, journal in
      let sleeper = Task { try await io.clock.sleep(for: .seconds(Int64.max)) }
      let caller = Task { try await io.call(.init(number: 20), to: NodeID(1), timeout: nil) }
      let early = Task { try await io.clock.sleep(for: .milliseconds(10)) }
      try await io.clock.sleep(for: .milliseconds(5))
      sleeper.cancel()
      caller.cancel()
      early.cancel()
      do { try await sleeper.value } catch is CancellationError { journal.add("sleep", io) }
      do { _ = try await caller.value } catch is CancellationError { journal.add("call", io) }
      // Neither the canceled timer nor the late reply may end the next wait.
      async let other: Void = io.clock.sleep(for: .milliseconds(100))
      try await io.clock.sleep(for: .milliseconds(100))
      try await other
      try await io.clock.sleep(until: .init(offset: .zero))
      journal.add("awake", io)
    }
    XCTAssertEqual(journal.lines, ["5 sleep", "5 call", "105 awake"])
  }

  func testCallsGetTheirOwnRepliesOrTimeOut() throws {
    var duplicates = fault(.duplicate, at: 0, for: 900)
    duplicates.numbers[.ratePPM] = 1_000_000
    try run([duplicates]) { _, io, journal in
      async let slow = io.call(.init(number: 30), to: NodeID(1), timeout: .seconds(1))
      async let fast = io.call(.init(number: 7), to: NodeID(1), timeout: .seconds(1))
      journal.add("\(try await [slow.number, fast.number])", io)
      do {
        _ = try await io.call(.init(number: 50), to: NodeID(1), timeout: .milliseconds(8))
      } catch AsyncNodeIOError.timedOut { journal.add("timed out", io) }
    }
    XCTAssertEqual(journal.lines, ["32 [60, 14]", "40 timed out"])
  }

  func testARestartedNodeHasItsDiskButNotItsTasksOrReplies() throws {
    try run([fault(.crash, at: 50, for: 10)]) { node, io, journal in
      journal.add("start \(node.image["file"] ?? [])", io)
      io.append([7], to: "file")
      try await io.sync("file")
      let number: Int64 = io.incarnation == 0 ? 100 : 200
      let reply = try? await io.call(.init(number: number), to: NodeID(1), timeout: nil)
      // The first incarnation gets here when it is canceled, but can no longer send.
      io.send(.init(number: 0), to: NodeID(1))
      if let reply { journal.add("reply \(reply.number)", io) }
    }
    XCTAssertEqual(journal.lines, ["0 start []", "60 start [7]", "272 reply 400", "273 received"])
  }

  func testCrashedNodesAreFreedAndLoopsThatIgnoreCancellationEnd() throws {
    try run([fault(.crash, at: 50, for: 10)]) { node, io, _ in
      node.counter = -1
      Task {
        while !Task.isCancelled {
          try? await io.clock.sleep(for: .seconds(1))
          node.counter -= 1
        }
      }
      Task.detached { while true { try? await io.clock.sleep(for: .milliseconds(100)) } }
      for await _ in AsyncStream<Int>(bufferingPolicy: .unbounded, { _ in }) {}
    }
    XCTAssertEqual(journal.lines, ["freed", "freed"])
  }

  func testABlockingSyncHoldsLaterEffectsAndEvents() throws {
    let script: ScriptedNode.Script = { _, io, journal in
      guard io.incarnation == 0 else { return }
      let timer = Task {
        try await io.clock.sleep(for: .milliseconds(3))
        journal.add("timer", io)
      }
      try await io.clock.sleep(for: .milliseconds(1))
      io.append([1], to: "file")
      io.blockingSync("file")
      io.send(.init(number: 0), to: NodeID(1))
      try await timer.value
    }
    try run([], script)
    XCTAssertEqual(journal.lines, ["11 timer", "12 received"])
    try run([fault(.crash, at: 5, for: 10)], script)
    XCTAssertEqual(journal.lines.count, 2, "a crash during the sync discards the message")
  }

  func testATimerThatIsCanceledWhileTheNodeBlocksDoesNotFire() throws {
    try run { _, io, journal in
      let timer = Task { try await io.clock.sleep(for: .milliseconds(3)) }
      try await io.clock.sleep(for: .milliseconds(1))
      io.blockingSync("file")
      timer.cancel()
      async let other: Void = io.clock.sleep(for: .milliseconds(50))
      try await io.clock.sleep(for: .milliseconds(50))
      journal.add("awake", io)
      try await other
    }
    XCTAssertEqual(journal.lines, ["61 awake"])
  }

  func testAFailedSyncThrowsOrHalts() throws {
    try run([fault(.diskFull, at: 0, for: 500)]) { _, io, journal in
      guard io.incarnation == 0 else { return }
      try await io.clock.sleep(for: .milliseconds(1))
      io.append([1], to: "file")
      do { try await io.sync("file") } catch AsyncNodeIOError.disk { journal.add("failed", io) }
      io.append([1], to: "file")
      io.blockingSync("file")
      io.send(.init(number: 0), to: NodeID(1))
      try await io.clock.sleep(for: .milliseconds(1))
      journal.add("alive", io)
    }
    XCTAssertEqual(journal.lines, ["11 failed"])
  }

  func testATaskThatSpinsOrLeavesTheSimulationIsReported() throws {
    let spinning = try run { _, _, _ in while !Task.isCancelled { await Task.yield() } }
    XCTAssertTrue(violation(spinning).contains("must sleep on io.clock"), violation(spinning))

    let escaped = try run { _, _, _ in
      await withCheckedContinuation { continuation in
        let resumed = DispatchSemaphore(value: 0)
        Task {
          Thread.detachNewThread {
            continuation.resume()
            resumed.signal()
          }
          DispatchQueue.global().sync { resumed.wait() }
        }
      }
    }
    XCTAssertTrue(violation(escaped).contains("left the simulation"), violation(escaped))
  }

  func testSystemRandomnessIsReportedWithAHint() {
    let script: ScriptedNode.Script = { _, io, _ in
      io.send(.init(number: .random(in: 1...1_000_000_000)), to: io.id)
    }
    XCTAssertThrowsError(
      try simulate(AsyncNodeAdapter<ScriptedNode>.self, options: (script, journal), runs: 1) {
        ($0.fixtures, $0.faultKinds, $0.checks) = (.none, [], .deterministic)
      }
    ) { error in
      for text in ["Date()", "Int.random", "unstructured tasks"] {
        XCTAssertTrue(
          "\(error)".split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(text),
          "\(error)")
      }
    }
  }

  func testTheProbeAndNotesReachTheChecks() throws {
    let result = try run { node, io, _ in
      node.probe = ConsensusProbe(term: 2, role: .follower)
      try await io.clock.sleep(for: .milliseconds(1))
      node.probe?.term = 1
    }
    XCTAssertTrue(violation(result).contains("term from 2 to 1"), violation(result))
    let noted = try run { _, io, _ in
      for node in io.members { io.note(.voted(term: 1, candidate: node, isPreVote: false)) }
    }
    XCTAssertTrue(violation(noted).contains("voted for both"), violation(noted))
  }

  func testFilesRandomNumbersAndCustomExecutors() throws {
    actor Pinned {
      let executor: AsyncNodeExecutor
      nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe executor.asUnownedSerialExecutor()
      }
      init(_ executor: AsyncNodeExecutor) { self.executor = executor }
      func check() { preconditionIsolated() }
    }
    let script: ScriptedNode.Script = { _, io, journal in
      await Pinned(io.executor).check()
      io.write([1, 2, 3], to: "new", at: 1)
      io.rename("new", to: "file")
      try await io.syncDirectory()
      journal.add("\(try await io.read("file", at: 0, length: 3))")
      var generator = io.generator
      journal.add("\((0..<20).shuffled(using: &generator))")
    }
    try run([], script)
    try run([], script)
    XCTAssertEqual(journal.lines[0], "[0, 1, 2]")
    XCTAssertEqual(journal.lines[1], journal.lines[3])
    XCTAssertNotEqual(journal.lines[1], "\(Array(0..<20))")
  }

  func testANodeCanKeepItsTasksFromBeingCanceled() throws {
    struct Stubborn: AsyncSimulatedNode {
      static let cancelsTasksAfterCrash: Bool = false
      let io: ScriptedNode.IO
      let journal: Journal
      init(options: Journal, image: DurableImage, io: ScriptedNode.IO) {
        (self.io, journal) = (io, options)
      }
      func run() async {
        journal.add("asleep")
        try? await io.clock.sleep(for: .seconds(60))
        journal.add("resumed")
      }
      func receive(_ message: ScriptedNode.Message, from node: NodeID) -> ScriptedNode.Message? {
        nil
      }
      func handle(_ request: ClientRequest) -> ClientReply? { nil }
    }
    _ = try TrialRunner.of(AsyncNodeAdapter<Stubborn>.self, options: journal, .init())
      .run(Trial(seed: 1, nodes: 1, healing: nil))
    XCTAssertEqual(journal.lines, ["asleep"])
  }

  func testTasksOutsideASimulationStillRun() async throws {
    try run { _, _, _ in }
    let value = await Task.detached { await Task { 7 }.value }.value
    XCTAssertEqual(value, 7)
  }
}
