import FedsimHostileWorld
import FedsimRaftConduct
import FedsimRaftCore
import FedsimRaftHost
import FedsimRaftText
import FedsimTestSupport
import XCTest

/// That what our core does is right, and that whatever is changed in it is found.
final class ConductTests: XCTestCase {
  func testOurCoreBehaves() throws {
    try LongRun.require()
    for seed in 1...6 as ClosedRange<UInt64> {
      let story = try Story(seed: seed * 100)
      for m in story.notes.indices {
        XCTAssertGreaterThan(story.notes[m].count, 400)
        XCTAssertNil(Story.breach(in: story.notes[m], of: m), "seed \(seed), member \(m)")
      }
    }
  }

  /// A change of one note, where there is anything to change.
  private struct Row {
    var name: String
    var site: String
    var change: (inout CoreNote) -> Bool

    init(_ name: String, finds site: String, _ change: @escaping (inout CoreNote) -> Bool) {
      (self.name, self.site, self.change) = (name, site, change)
    }
  }

  private func state(
    _ name: String, finds site: String, _ change: @escaping (inout CoreNote) -> Void
  ) -> Row {
    Row(name, finds: site) { note in
      guard case .receive = note.step else { return false }
      change(&note)
      return true
    }
  }

  private func words(
    _ name: String, _ type: MessageType, _ change: @escaping (inout [Message], Int) -> Void
  ) -> Row {
    Row(name, finds: "says \(type.text)") { note in
      guard case .takeReady(var ready) = note.step else { return false }
      if let place = ready.messages.firstIndex(where: { $0.type == type }) {
        change(&ready.messages, place)
      } else if let place = ready.messagesAfterPersist.firstIndex(where: { $0.type == type }) {
        change(&ready.messagesAfterPersist, place)
      } else {
        return false
      }
      note.step = .takeReady(ready)
      return true
    }
  }

  func testWhatIsChangedIsFound() throws {
    let rows = [
      state("a term too high", finds: "term") { $0.state.term = 1_000 },
      state("a vote for a stranger", finds: "vote") { $0.state.vote = 9 },
      state("a commit ahead", finds: "commit") {
        $0.state.commit = $0.state.commit + 1
      },
      state("an entry too many", finds: "last index") {
        $0.state.lastIndex = $0.state.lastIndex + 1
      },
      state("no patience", finds: "patience") { $0.state.electionTimeout = 9 },
      state("a silence that is not reset", finds: "silence") { $0.state.electionElapsed += 1 },
      words("no answer to a candidate", .voteResponse) { $0.remove(at: $1) },
      words("a vote turned into a refusal", .voteResponse) { $0[$1].reject.toggle() },
      words("an acknowledgement of too much", .appendResponse) {
        $0[$1].index = $0[$1].index + 1
      },
      words("an append without its entries", .append) { messages, place in
        messages[place].entries = messages[place].entries.isEmpty ? [Entry()] : []
      },
      words("a heartbeat that tells of too much", .heartbeat) {
        $0[$1].commit = $0[$1].commit + 1
      },
      words("a heartbeat too many", .heartbeat) { $0.append($0[$1]) },
    ]
    let story = try Story(seed: 100)
    for row in rows {
      var isTried = false
      for m in story.notes.indices where !isTried {
        var notes = story.notes[m]
        guard let place = notes.indices.first(where: { row.change(&notes[$0]) }) else { continue }
        isTried = true
        let breach = Story.breach(in: notes, of: m)
        XCTAssertTrue(
          breach?.site.contains(row.site) ?? false,
          "\(row.name) at \(place): \(breach?.site ?? "nothing")")
      }
      XCTAssertTrue(isTried, row.name)
    }
  }
}
