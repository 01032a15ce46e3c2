import FedsimControllers
import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore

/// Names the messages between regions, as traces do.
struct MessageWords {
  typealias Words = (label: String, interest: Scene.Message.Interest)

  let keys: KeySpace

  func words(for content: MessageInFlight.Content) -> Words {
    switch content {
    case .raft(let message): words(for: message)
    case .agent(let message): words(for: message)
    case .request(let operation): (operation.isWrite ? "put" : "get", .data)
    case .response: ("response", .data)
    }
  }

  private func words(for message: Message) -> Words {
    switch message.type {
    case .preVote: ("pre-vote", .notable)
    case .vote: ("vote", .notable)
    case .preVoteResponse, .voteResponse: (message.reject ? "refused" : "granted", .notable)
    case .timeoutNow, .transferLeader: ("take over", .notable)
    case .snapshot: ("snapshot", .notable)
    case .propose: ("forward", .data)
    case .append: (message.entries.isEmpty ? "committed" : "append", .data)
    case .appendResponse: (message.reject ? "log differs" : "ack", .data)
    case .readIndex: ("ReadIndex", .data)
    case .readIndexResponse: ("index", .data)
    case .heartbeat: ("heartbeat", .routine)
    default: ("reply", .routine)
    }
  }

  private func words(for message: AgentMessage) -> Words {
    switch message {
    case .stream(.events(_, let frame)): carrying(frame.events.map(\.key), or: "change")
    case .stream(.page(_, let page)): carrying(page.entries.map(\.key), or: "list")
    case .stream(.open), .stream(.nextPage): ("watch", .data)
    case .stream(.bookmark): ("bookmark", .routine)
    case .stream(.ping): ("ping", .routine)
    case .write(let write): carrying(copiedKeys(of: [write]), or: "push")
    case .rumours(let writes): carrying(copiedKeys(of: writes), or: "gossip")
    case .summary, .wanted, .hearsay: ("gossip", .routine)
    case .renewal, .unready: ("heartbeat", .routine)
    case .probe, .vouch: ("probe", .routine)
    default: ("reply", .routine)
    }
  }

  /// Returns the name of the first named object among `carried`, or else `label`.
  private func carrying(_ carried: [KeyID], or label: String) -> Words {
    let objects = carried.lazy.compactMap {
      keys.namedObject(of: keys.catalogue.meaning(of: $0).object)
    }
    return objects.first.map { ($0.name, .notable) } ?? (label, .data)
  }

  private func copiedKeys(of writes: [RemoteWrite]) -> [KeyID] {
    writes.compactMap { write in
      switch write.content {
      case .copy(let key, _), .tombstone(let key): key
      default: nil
      }
    }
  }
}
