import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The steps and the sentences of a version's way to its clusters.
extension CopyTracer {
  func report(_ story: SystemStory, _ query: TraceQuery) -> TraceReport {
    let (plan, dueAt) = (story.plan, dueAt ?? .zero)
    let arrivals = Arrivals(
      routes.indices.filter { routes[$0].isExpected }.map {
        (ClusterID($0), routes[$0].copy.map { $0.committed - dueAt })
      },
      wanted: query.group, plan)
    var report = story.report(
      on: .object, in: source, lanes: lanes(for: arrivals, story),
      steps: steps(to: arrivals.shown.map(\.cluster), story),
      from: write?.proposedAt ?? dueAt)
    let isNamed = run.engine.keys.namedObject(of: key) != nil
    let opening = write.map { write in
      let content = write.isDeletion && !isNamed ? ", its deletion," : ""
      return "\(versionText.capitalizedFirst) of \(run.title(of: key))\(content) is committed in "
        + "\(plan.shortName(of: source)) within \((dueAt - write.proposedAt).plainText)."
    }
    let defeat = defeat(plan)
    let verb = defeat == nil ? "is synchronized to" : "arrives in"
    let copies = arrivals.reached { routes[$0.number].successor == nil }
    let reached = copies.isEmpty ? nil : "From then, it \(verb) \(copies.listed)."
    let focus = arrivals.shown.first { $0.cluster.number == query.group } ?? arrivals.shown.last
    report.conclusion = [
      opening ?? "The hub places \(run.title(of: key)) in another cluster.", reached, defeat,
      replacement(among: arrivals, plan),
      arrivals.missing.map { "It has not reached \($0) when the run ends." },
      focus.flatMap { delay(to: $0.cluster, story) ?? parts(to: $0.cluster, plan) },
    ].compactMap(\.self)
    report.details +=
      [
        "object": .string(run.name(of: key)), "version": .number(version),
        "committed": .number(dueAt.nanoseconds),
      ] + arrivals.json
    return report
  }

  /// Returns the sentence on the clusters that get the version but do not show it; nil if none.
  private func defeat(_ plan: Plan) -> String? {
    let defeats = routes.compactMap(\.defeat)
    guard let main = defeats.first(where: \.isConflict) ?? defeats.first else { return nil }
    let names = routes.indices.filter { routes[$0].defeat?.text == main.text }.map {
      plan.shortName(of: ClusterID($0))
    }
    let reason = main.isConflict ? ", which was written concurrently" : ""
    return "In \(names.brieflyListed), it \(main.text)\(reason)."
  }

  /// Returns the sentence on the clusters that commit a newer version instead; nil if none does.
  private func replacement(among arrivals: Arrivals, _ plan: Plan) -> String? {
    let parts = arrivals.shown.compactMap { cluster, lag -> String? in
      guard let lag, let successor = routes[cluster.number].successor else { return nil }
      return "\(plan.shortName(of: cluster)) commits \(successor) after \(lag.plainText)"
    }
    return parts.isEmpty ? nil : "Instead of this version, \(parts.listed)."
  }

  /// Returns the clusters through which the version gets to `cluster`, which is the last of them.
  private func path(to cluster: ClusterID) -> [ClusterID] {
    var path = [cluster]
    while let sender = routes[path[0].number].delivery?.sender
      ?? routes[path[0].number].lost?.sender,
      sender != source, !path.contains(sender)
    { path.insert(sender, at: 0) }
    return path
  }

  func lanes(for arrivals: Arrivals, _ story: SystemStory) -> [Diagram.Lane] {
    let shown = [source] + arrivals.shown.map(\.cluster)
    let centerRole = story.plan.federation?.strategy.topology == .broker ? "broker" : "hub"
    return ([source] + shown.dropFirst().flatMap(path)).distinct.map { cluster in
      let role =
        cluster == center
        ? centerRole : shown.contains(cluster) ? arrivals.role(of: cluster) : "relay"
      return story.lane(
        of: cluster, role: role,
        rank: cluster == source || cluster == shown.last ? 0 : shown.contains(cluster) ? 1 : 2)
    }
  }

  /// Returns the steps from the write until each of `clusters` has committed its copy.
  func steps(to clusters: [ClusterID], _ story: SystemStory) -> [Diagram.Step] {
    guard let dueAt else { return [] }
    let home = Diagram.Shape.event(source.number)
    var steps: [Diagram.Step] = []
    if let write {
      let content = write.endpoints.map { ", with \(counted($0, "endpoint"))" } ?? ""
      steps.append(
        .init(.propose, "\(versionText) enters the Raft log", home, at: write.proposedAt))
      steps.append(
        .init(.commit, "committed\(content)", home, since: write.proposedAt, at: dueAt).asAwaited)
    }
    if let scheduledAt, routes.contains(where: { $0.orderedAt ?? .zero >= scheduledAt }) {
      steps.append(.init(.schedule, "clusters are chosen", home, at: scheduledAt))
    }
    return steps
      + clusters.flatMap(path).distinct.filter { routes[$0.number].isExpected }.flatMap {
        self.steps(ofLastHopTo: $0, dueAt: dueAt, story)
      }
  }

  private func steps(ofLastHopTo cluster: ClusterID, dueAt: SimTime, _ story: SystemStory)
    -> [Diagram.Step]
  {
    let (route, here) = (routes[cluster.number], Diagram.Shape.event(cluster.number))
    var steps = route.watchEvents.map {
      Diagram.Step(.watchState, $0.text, here, at: $0.time).asSupporting
    }
    if let time = route.orderedAt, time <= route.copy?.committed ?? time {
      steps.append(
        .init(
          .work, "Work for \(story.plan.shortName(of: cluster))", .event(source.number), at: time))
    }
    if let lost = route.lost, lost.sent <= route.delivery?.sent ?? lost.sent {
      let name = lost.carrier.rawValue
      steps.append(
        .init(
          lost.carrier.stepKind, name, .lost(from: lost.sender.number, to: cluster.number),
          at: lost.sent
        ).asHarm
      )
    }
    for wait in notableWaits(of: route) where wait.total >= .seconds(1) {
      let text =
        "\(story.plan.shortName(of: cluster)) was held up \(wait.total.plainText) by "
        + story.account.words(for: wait.cause).plain
      steps.append(
        .init(.wait, text, .banner, at: wait.end).asSupporting)
    }
    if let message = route.delivery {
      let (name, shape) = (
        message.carrier.rawValue,
        Diagram.Shape.message(from: message.sender.number, to: cluster.number)
      )
      steps.append(
        .init(message.carrier.stepKind, name, shape, since: message.sent, at: message.arrival)
          .asAwaited)
    }
    guard let copy = route.copy else {
      return steps + [.init(.missing, "the run ends without a copy", here, at: story.end).asHarm]
    }
    let start = max(dueAt, copy.proposed)
    if let defeat = route.defeat {
      let step = Diagram.Step(.conflict, defeat.text, here, since: start, at: copy.committed)
      return steps + [defeat.isConflict ? step.asAwaited.asHarm : step.asAwaited]
    }
    let noun = route.successor ?? (write?.isDeletion == true ? "deletion" : "copy")
    let text = "\(noun) is \(route.wasDeferred ? "served" : "committed")"
    return steps + [.init(.copy, text, here, since: start, at: copy.committed).asAwaited]
  }

  /// Returns the waits that take a twentieth of the lag, and that more than one sample has found.
  private func notableWaits(of route: Route) -> [(
    cause: LagCause, total: SimDuration, end: SimTime
  )] {
    let least = max(
      .milliseconds(200), route.waits.all.reduce(SimDuration.zero) { $0 + $1.total } / 20)
    return route.waits.all.filter { $0.cause != .transit && $0.total >= least }
  }

  /// Returns the sentence on what has held up the copy for `cluster`; nil if nothing has.
  func delay(to cluster: ClusterID, _ story: SystemStory) -> String? {
    let route = routes[cluster.number]
    if route.copy == nil, route.isExpected, notableWaits(of: route).last?.cause == .skipped {
      let cause = story.account.words(for: .skipped).detailed
      return "It is never copied to \(story.plan.shortName(of: cluster)), because of \(cause)."
    }
    let waits = notableWaits(of: route).map { cause, total, _ in
      let words = story.account.words(for: cause, lasting: total.nanoseconds)
      return "\(total.plainText) by \(words.detailed)"
    }
    guard !waits.isEmpty, route.isExpected else { return nil }
    return
      "The copy for \(story.plan.shortName(of: cluster)) is held up "
      + waits.joined(separator: ", and ") + "."
  }

  /// Returns the sentence that divides the lag of `cluster`; nil if no message has brought a copy.
  func parts(to cluster: ClusterID, _ plan: Plan) -> String? {
    let hops = path(to: cluster).compactMap { hop in
      routes[hop.number].delivery.flatMap { message in
        routes[hop.number].copy.map { (message: message, copy: $0) }
      }
    }
    guard let dueAt, let first = hops.first, let end = routes[cluster.number].copy?.committed else {
      return nil
    }
    var parts: [(time: SimDuration, text: String)] = [
      (
        first.message.sent - dueAt,
        routes[cluster.number].orderedAt == nil ? "waiting to be sent" : "in the hub"
      ),
      (hops.reduce(.zero) { $0 + ($1.message.arrival - $1.message.sent) }, "in the network"),
      (
        hops.reduce(.zero) { $0 + ($1.copy.committed - $1.copy.proposed) },
        "in the Raft commit of the copy"
      ),
    ]
    parts.append((parts.reduce(end - dueAt) { $0 - $1.time }, "in the receiving agent"))
    let notable = parts.filter { $0.time * 20 >= end - dueAt }.map {
      "\($0.time.plainText) \($0.text)"
    }
    return "On its way to \(plan.shortName(of: cluster)), it spends \(notable.listed)."
  }
}

extension ObjectEvent.Carrier {
  fileprivate var stepKind: StepKind {
    switch self {
    case .watch: .watch
    case .list: .list
    case .push: .push
    case .gossip: .gossip
    }
  }
}
