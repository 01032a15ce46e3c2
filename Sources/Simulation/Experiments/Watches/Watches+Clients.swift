import KeyValue
import Plans
import RaftHost
import SimKernel
import SimNetwork
import Workloads

extension Watches {
  mutating func step(
    _ step: WatchStep, _ index: Int, _ life: UInt32, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    engine.digest.combine(UInt64(step.rawValue) << 32 | UInt64(index))
    switch step {
    case .open: openWatch(index, life, &clients, &engine)
    case .request: receiveWatch(index, life, &clients, &engine)
    case .frame: readFrame(UInt32(index), &clients, &engine)
    case .broken: reconnect(index, life, &engine)
    case .pump: pumpAgain(index, life, &clients, &engine)
    case .resend: resend(index, life, &clients, &engine)
    case .catchUp: catchUp(MemberPlace(index), life, &clients, &engine)
    case .victims: retryVictims(MemberPlace(index), life, &clients, &engine)
    case .progress: reportProgress(index, life, &clients, &engine)
    case .monitor: monitorLeader(MemberPlace(index), life, &clients, &engine)
    case .list: listAnew(index, life, &clients, &engine)
    }
  }

  mutating func startWatchers(
    _ l: LoadPlace, _ count: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    var draws = Draws(seed: engine.seed, .think, clients.loads[l].salt, 2)
    for i in 0..<count {
      let owner = clients.loads[l].owners.next()
      let key = engine.keys.key(
        clients.loads[l].keys.next(), block: clients.loads[l].keyBlock, region: owner)
      let c = watchers.count
      watchers.append(watchClient(l, i, key, &clients, &engine))
      engine.agenda.schedule(
        .watch(.open, Int32(c), 0),
        at: engine.now + SimDuration(nanoseconds: Int64(draws.below(100_000_000))), .client,
        actor: engine.actors.clients(of: l))
    }
  }

  private mutating func watchClient(
    _ l: LoadPlace, _ i: Int, _ key: KeyID, _ clients: inout Clients, _ engine: inout Engine
  ) -> WatchClient {
    let load = clients.loads[l]
    let group = engine.groups[load.group]
    let station = Station(region: load.plan.region, zone: 0, key: mixed(load.key &+ UInt64(i)))
    let range = engine.keys.range(
      from: key, span: load.plan.shape.span, of: load.keyBlock,
      isEverybodys: load.plan.ownership == .any)
    let machine = group.plan.machine
    func hop(_ direction: UInt64) -> Hop {
      Hop(
        machine.clientHop, load.hopBack.spread,
        Draws(seed: engine.seed, .machineHop, station.key, direction), keepsOrder: true)
    }
    var endpoints = load.endpoints
    endpoints.skip(i)
    return WatchClient(
      load: l, station: station.key, key: key, range: range, endpoints: endpoints,
      toMember: group.members.map {
        engine.network.open(from: station, to: engine.runtimes[$0].station)
      },
      fromMember: group.members.map {
        engine.network.open(from: engine.runtimes[$0].station, to: station)
      },
      hopThere: hop(1), hopBack: hop(2),
      contract: WatchContract(range, from: Revision(0), in: WatchHistory()))
  }

  /// The position in its group of the member that a client asks.
  mutating func position(_ c: Int, _ clients: inout Clients, _ engine: inout Engine) -> Int? {
    watchers[c].member.map {
      engine.groups[clients.loads[watchers[c].load].group].position(of: $0)
    }
  }

  private mutating func openWatch(
    _ c: Int, _ connection: UInt32, _ clients: inout Clients, _ engine: inout Engine
  ) {
    let now = engine.now
    let l = watchers[c].load
    guard watchers[c].connection == connection, !clients.areGone(l, &engine)
    else { return }
    let m = watchers[c].endpoints.next(at: now)
    watchers[c].member = m
    guard let position = position(c, &clients, &engine) else { return }
    let path = watchers[c].toMember[position]
    engine.recorder.sent(
      .client, from: clients.loads[l].plan.region, to: engine.runtimes[m].station.region,
      bytes: Engine.requestBytes, at: now)
    guard
      case .arrives(let arrival) = engine.network.send(
        on: path, bytes: Engine.requestBytes, at: now)
    else { return breakWatch(c, at: now + WatchClient.dialTimeout, &engine) }
    engine.agenda.schedule(
      .watch(.request, Int32(c), connection), at: watchers[c].hopThere.delivery(of: arrival),
      .client, actor: ActorID(m))
  }

  /// The client will find its connection dead at `time`.
  mutating func breakWatch(_ c: Int, at time: SimTime, _ engine: inout Engine) {
    if let planned = watchers[c].brokenAt, planned <= time { return }
    watchers[c].brokenAt = time
    engine.agenda.schedule(
      .watch(.broken, Int32(c), watchers[c].connection), at: time, .client,
      actor: engine.actors.clients(of: watchers[c].load))
  }

  /// It turns to another member, and asks there from the first revision that it has not read.
  private mutating func reconnect(_ c: Int, _ connection: UInt32, _ engine: inout Engine) {
    let now = engine.now
    guard watchers[c].connection == connection, let due = watchers[c].brokenAt, due <= now
    else { return }
    let l = watchers[c].load
    let isPatient = 1...WatchClient.refusalsBorne ~= watchers[c].refusals
    if !isPatient {
      if let m = watchers[c].member { watchers[c].endpoints.failed(m, at: now) }
      watchers[c].refusals = 0
    }
    closeWatch(c, &engine)
    watchers[c].failures += 1
    // Without a word from anybody it waits a little (clientv3 watch.go, openWatchClient).
    let isAlone = watchers[c].failures > watchers[c].endpoints.members.count
    let wait =
      isPatient ? WatchClient.patience : isAlone ? SimDuration.milliseconds(100) : .zero
    engine.agenda.schedule(
      .watch(.open, Int32(c), watchers[c].connection), at: now + wait, .client,
      actor: engine.actors.clients(of: l))
  }

  /// Client and member forget their connection.
  mutating func closeWatch(_ c: Int, _ engine: inout Engine) {
    if let m = watchers[c].member, let stream = watchers[c].stream {
      engine.members[m].closeWatchStream(stream)
      members[m].watchers.removeAll { $0 == c }
    }
    watchers[c].disconnect()
  }

  private mutating func readFrame(_ slot: UInt32, _ clients: inout Clients, _ engine: inout Engine)
  {
    guard let frame = frames.remove(slot) else { return }
    let c = Int(frame.client)
    guard watchers[c].connection == frame.connection,
      !clients.areGone(watchers[c].load, &engine)
    else { return }
    engine.digest.combine(UInt64(bitPattern: frame.response.revision.rawValue))
    engine.digest.combine(UInt64(frame.response.events.count))
    if let m = watchers[c].member { watchers[c].endpoints.answered(m) }
    watchers[c].failures = 0
    watchers[c].heardAt = engine.now
    read(frame.response, c, sent: frame.sent, &clients, &engine)
  }

  private mutating func read(
    _ response: WatchResponse, _ c: Int, sent: SimTime, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    if response.isCreated { return noteCreated(response, c, &clients, &engine) }
    if response.isCanceled {
      if response.compactRevision.rawValue > 0 { fallBehind(response, c, &clients, &engine) }
      return
    }
    if watchers[c].isResuming {
      watchers[c].isResuming = false
      engine.recorder.watches.resumes[watchers[c].load] += 1
    }
    if response.isProgressNotice { return noteProgress(response, c, &clients, &engine) }
    watchers[c].partial += response.events
    if response.isFragment { return }
    let events = watchers[c].partial
    watchers[c].partial.removeAll(keepingCapacity: true)
    let l = watchers[c].load
    engine.recorder.watches.events[l] += engine.now >= engine.measuredFrom ? Int64(events.count) : 0
    check(events, c, &clients, &engine)
    for event in events { measure(event, c, sent: sent, &clients, &engine) }
    if let last = events.last { watchers[c].next = last.revision.next }
  }

  private mutating func noteCreated(
    _ response: WatchResponse, _ c: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    if watchers[c].next.rawValue == 0 {
      watchers[c].next = response.revision.next
      beginContract(c, &clients)
    } else if watchers[c].behindSince == nil {
      watchers[c].isResuming = true
    }
    watchers[c].behindSince = nil
    watchers[c].contract.resume(from: watchers[c].next)
  }

  /// Its next revision is compacted: it lists, and watches from the list on.
  private mutating func fallBehind(
    _ response: WatchResponse, _ c: Int, _ clients: inout Clients, _ engine: inout Engine
  ) {
    checkCompaction(response, c, &clients, &engine)
    closeWatch(c, &engine)
    watchers[c].isResuming = false
    watchers[c].behindSince = engine.now
    engine.recorder.watches.relists[watchers[c].load] += 1
    listAnew(c, watchers[c].connection, &clients, &engine)
  }

  private mutating func listAnew(
    _ c: Int, _ connection: UInt32, _ clients: inout Clients, _ engine: inout Engine
  ) {
    let l = watchers[c].load
    guard watchers[c].connection == connection else { return }
    let id = clients.begin(
      .linearizableRange, l, watchers[c].key, clients.loads[l].nextValue(), for: .watch, &engine)
    lists[id] = WatchList(client: c, connection: watchers[c].connection)
    clients.attempt(id, l, at: clients.endpoint(of: l, &engine), &engine)
  }

  /// A list ended.
  mutating func finishList(
    _ list: WatchList, _ l: LoadPlace, succeeded: Bool, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let c = list.client
    guard watchers[c].connection == list.connection else { return }
    guard succeeded else {
      // A client that failed to list waits a little (client-go reflector, backoffManager).
      engine.agenda.schedule(
        .watch(.list, Int32(c), list.connection), at: engine.now + .milliseconds(800), .client,
        actor: engine.actors.clients(of: l))
      return
    }
    if let since = watchers[c].behindSince {
      engine.recorder.watches.listed(
        l, engine.now - since, isMeasured: engine.now >= engine.measuredFrom)
    }
    watchers[c].next = list.revision.next
    beginContract(c, &clients)
    openWatch(c, watchers[c].connection, &clients, &engine)
  }

  /// The watchers that are lost with a region begin anew when it is back.
  mutating func setWatchers(
    in region: Int, areLost: Bool, _ clients: inout Clients, _ engine: inout Engine
  ) {
    for c in watchers.indices
    where clients.loads[watchers[c].load].plan.region == region
      && clients.loads[watchers[c].load].plan.isLostWithRegion
    {
      if areLost {
        closeWatch(c, &engine)
        watchers[c].next = Revision(0)
        watchers[c].behindSince = nil
      } else {
        engine.agenda.schedule(
          .watch(.open, Int32(c), watchers[c].connection), at: engine.now, .client,
          actor: engine.actors.clients(of: watchers[c].load))
      }
    }
  }
}
