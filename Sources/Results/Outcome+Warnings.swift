extension Outcome {
  /// The warnings that follow from the runs, apart from those of the scenario's reader.
  package var runWarnings: [ScenarioWarning] { idleLoadWarnings + unrepeatedCallWarnings }

  private var unrepeatedCallWarnings: [ScenarioWarning] {
    guard !suppressedWarnings.contains(ScenarioWarning.unrepeatedCalls),
      runs.contains(where: { !$0.records(of: .callsCutBriefly).isEmpty })
    else { return [] }
    let text =
      "users' calls that meet a partition of under 5 s wait for their timeout, whereas real TCP "
      + "would retransmit them; the harm may be overstated"
    return [ScenarioWarning(text, code: ScenarioWarning.unrepeatedCalls)]
  }
}
