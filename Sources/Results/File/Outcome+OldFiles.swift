extension Outcome {
  /// Sets the kinds of the faults and the codes of the warnings from their texts, for a file that
  /// was saved before 0.5. The wording of those releases cannot change any more.
  mutating func inferFactsFromTexts() {
    for index in warnings.indices
    where warnings[index].text.hasPrefix("healthy nodes will go NotReady") {
      warnings[index].code = ScenarioWarning.timersMustFail
    }
    for index in faults.indices {
      let text = faults[index].text
      if text.contains(" loses ") { faults[index].kind = .packetLoss }
      guard text.hasPrefix("cut ") else { continue }
      faults[index].kind = .partition
      guard let location = text.dropFirst(4).split(separator: ":").last else { continue }
      faults[index].isolatedMembers = clusters.flatMap(\.members).filter { $0.hasPrefix(location) }
    }
  }
}
