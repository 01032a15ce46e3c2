import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// Plays one or two scenarios under the control of keys. It knows no clock and no terminal.
///
/// The state is a script and a time. A key edits the script or moves the time, and `work` then
/// brings the runs to that time, from the beginning if necessary.
package final class Player {
  /// An edit that has yet to prove that it leaves the past as it was.
  private struct UnprovenEdit {
    let earlierScript: PlayScript
    let earlierRuns: [LiveRun]
    /// The time at which play goes on, and what is said, if the edit stands.
    let resumesAt: SimTime
    let notice: String?
  }

  /// The longest time through which the next event is sought.
  private static let searchSpan: SimDuration = .seconds(10)
  /// The real time for which a notice stays, and the most that one call of `elapse` counts.
  private static let noticeTime: SimDuration = .seconds(8)
  private static let longestFrame: SimDuration = .milliseconds(200)

  private var script: PlayScript
  package private(set) var now: SimTime = .zero
  private var view: PlayView = PlayView()
  /// The runs of `script`. Some are missing while they are being replaced.
  private var runs: [LiveRun] = []
  /// What the runs showed when they last reached `now`.
  private var scenes: [Scene] = []
  /// The keys that wait for the runs, each with the column that was selected.
  private var waitingKeys: [(key: PlayKey, column: Int)] = []
  private var unproven: UnprovenEdit?
  /// The number of remarks when the search for the next event began, and where it gives up.
  private var search: (revision: Int, limit: SimTime)?
  /// The number of calls of `work` that have not reached `now`.
  private var unfinishedCalls: Int = 0
  /// Writes the scenarios to files, and returns a sentence about the result.
  package var save: ([PlayedScenario]) -> String = { _ in "" }
  /// Whether `work` has anything to do.
  package private(set) var isBusy: Bool = true

  package init(_ scenarios: [PlayedScenario]) throws(Refusal) {
    script = try PlayScript(scenarios)
    let differ = scenarios.contains { $0.plan.duration != script.duration }
    let length = differ ? " Both designs run for \(script.duration.secondsOnly)." : ""
    view.notice = PlayView.Notice(text: "Press ? for the meaning of the rows." + length)
  }

  /// The scenarios with all changes.
  package var scenarios: [PlayedScenario] { script.scenarios }
  package var end: SimTime { script.end }
  /// The digest of each run so far. The player must not be busy.
  package var past: [PastDigest] { runs.map(\.past) }
  package var isWaitingToSave: Bool { waitingKeys.contains { $0.key == .save } }
  /// Whether time stands still.
  package var isStill: Bool { view.isPaused || view.page != .designs || now == script.end }

  /// The part of the time up to `now` that has been simulated, from 0 to 1.
  package var progress: Double {
    let reached = runs.reduce(0) { $0 + min($1.reached, now).nanoseconds }
    return Double(reached) / Double(max(1, now.nanoseconds) * Int64(script.scenarios.count))
  }

  // MARK: Input

  /// Pauses at `time`.
  package func pause(at time: SimTime) {
    (view.isPaused, view.notice) = (true, nil)
    move(to: time)
  }

  /// Lets some real time pass. Time that passes while the player is busy is not made up for.
  package func elapse(_ real: SimDuration) {
    guard !isStill, !isBusy else { return }
    view.notice?.age += real
    if view.notice?.age ?? .zero > Self.noticeTime { view.notice = nil }
    move(to: now + view.simulated(in: min(real, Self.longestFrame)))
  }

  /// Handles a key, or queues it if it depends on the state of the runs.
  package func press(_ key: PlayKey) {
    view.notice = nil
    let count = script.regions.count
    switch key {
    case .region(let column) where column < count: view.column = column
    case .region(let column): refuse("There is no region \(column + 1).")
    case .nextRegion: view.column = (view.column + 1) % count
    case .previousRegion: view.column = (view.column + count - 1) % count
    case .scrollUp: view.scroll -= 1
    case .scrollDown: view.scroll += 1
    case .slower: view.slowDown()
    case .faster: view.speedUp()
    case .help: view.toggle(.help)
    case .allEvents: view.toggle(.allEvents)
    case .escape: view.toggle(.designs)
    case .unknown: refuse("That key does nothing. Press ? for the keys.")
    case .redraw, .quit: break
    case .pause where view.page == .designs: view.isPaused.toggle()
    case .pause: view.toggle(.designs)
    case .back where waitingKeys.isEmpty && unproven == nil,
      .forward where waitingKeys.isEmpty && unproven == nil:
      search = nil
      perform(key, in: view.column)
    case .back, .forward, .nextEvent, .extend, .world, .save:
      if view.page == .help { view.toggle(.designs) }
      if key == .nextEvent { view.isPaused = true }
      waitingKeys.append((key, view.column))
      isBusy = true
    }
  }

  private func refuse(_ reason: String) {
    view.notice = PlayView.Notice(text: reason, isRefusal: true)
  }

  private func move(to time: SimTime) {
    now = min(max(time, .zero), script.end)
    if runs.contains(where: { $0.reached > now }) { runs = [] }
    isBusy = true
  }

  // MARK: Work

  /// Simulates, and handles the waiting keys, until nothing is left or `goesOn` returns false.
  package func work(while goesOn: () -> Bool = { true }) throws(ExperimentError) {
    guard isBusy else { return }
    while try catchUp(while: goesOn) {
      if let edit = unproven.take() {
        conclude(edit)
      } else if let (revision, limit) = search {
        continueSearch(from: revision, until: limit)
      } else if !waitingKeys.isEmpty {
        let (key, column) = waitingKeys.removeFirst()
        perform(key, in: column)
      } else {
        scenes = runs.map { SceneBuilder($0, columnCount: script.regions.count).scene }
        (view.isLagging, unfinishedCalls, isBusy) = (unfinishedCalls > 1, 0, false)
        return
      }
      guard goesOn() else { break }
    }
    unfinishedCalls += 1
  }

  /// Returns whether all runs have reached `now`.
  private func catchUp(while goesOn: () -> Bool) throws(ExperimentError) -> Bool {
    for design in script.scenarios.indices {
      if design == runs.count {
        runs.append(try LiveRun(script.scenarios[design].plan, regions: script.regions))
      }
      guard runs[design].advance(to: now, while: goesOn) else { return false }
    }
    return true
  }

  private func perform(_ key: PlayKey, in column: Int) {
    do throws(Refusal) {
      switch key {
      case .back: move(to: now - view.jump)
      case .forward: move(to: now + view.jump)
      case .nextEvent: search = (revision, min(now + Self.searchSpan, script.end))
      case .save: view.notice = PlayView.Notice(text: save(script.scenarios))
      case .extend:
        let longer = try script.extended()
        adopt(longer, resumingAt: now, "The run now ends at \(longer.duration.secondsOnly).")
      case .world(let action):
        let change = try WorldEditor(script: script, runs: runs, column: column).change(for: action)
        let discarded = script.changes.count { $0.time >= change.time }
        let notice = discarded == 0 ? nil : "That discards \(counted(discarded, "later change"))."
        adopt(try script.adding(change), resumingAt: change.time, notice)
      default: preconditionFailure("the key does not depend on the runs")
      }
    } catch {
      refuse(error.reason)
    }
  }

  /// Begins to simulate `edited` up to the present.
  private func adopt(_ edited: PlayScript, resumingAt time: SimTime, _ notice: String?) {
    unproven = UnprovenEdit(
      earlierScript: script, earlierRuns: runs, resumesAt: time, notice: notice)
    (script, runs) = (edited, [])
  }

  /// Keeps an edit whose runs have reached the present, unless their past is a different one.
  private func conclude(_ edit: UnprovenEdit) {
    if let design = runs.indices.first(where: { runs[$0].past != edit.earlierRuns[$0].past }) {
      (script, runs) = (edit.earlierScript, edit.earlierRuns)
      let reason = "in this scenario, that would change what has already happened"
      return refuse(script.refusal(by: design, reason).reason)
    }
    if let notice = edit.notice { view.notice = PlayView.Notice(text: notice) }
    move(to: edit.resumesAt)
  }

  /// A number that grows with every line of the list of events.
  private var revision: Int {
    runs.reduce(script.changes.count { $0.time <= now }) { $0 + $1.narrator.revision }
  }

  private func continueSearch(from earlier: Int, until limit: SimTime) {
    if revision == earlier, now < limit { return move(to: min(now.nextMillisecond, limit)) }
    search = nil
    guard revision == earlier, now < script.end else { return }
    view.notice = PlayView.Notice(text: "There was no event in \(Self.searchSpan.plainText).")
  }

  // MARK: Output

  /// Returns the lines of a screen of this size. Without `rows`, nothing needs to be scrolled.
  package func frame(columns: Int, rows: Int?, charset: DisplayOptions.Charset) -> [Line] {
    var shown = view
    let isFarBehind =
      runs.count < scenarios.count || runs.contains { now - $0.reached > .seconds(1) }
    if isBusy, !waitingKeys.isEmpty || unproven != nil || search != nil || isFarBehind {
      let share = unfinishedCalls > 0 && search == nil ? ": \(Int(progress * 100))%" : ""
      shown.notice = PlayView.Notice(text: "Simulating up to \((now - .zero).secondsOnly)\(share)")
    }
    let frame = PlayFrame(
      script: script, scenes: scenes, now: now, view: shown, glyphs: Glyphs(charset),
      columns: columns, rows: rows)
    view.scroll = frame.scroll
    return frame.lines
  }
}

extension SimDuration {
  /// This time in seconds, to a tenth: "27.4 s" or "130 s".
  var secondsOnly: String {
    NumberText.trimmed((SimTime.zero + self).secondsText(decimals: 1)) + " s"
  }
}
