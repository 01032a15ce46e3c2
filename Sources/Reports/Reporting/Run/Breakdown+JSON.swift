import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimScorecards

extension Breakdown {
  /// Returns the entry in the key "causes" of a result file.
  func encoded(in outcome: Outcome) -> JSONNode {
    func period(of part: Part) -> JSONNode {
      JSONCodec.nullable(FaultPeriod.codec).encode(part.period ?? self.period)
    }
    let all = parts.enumerated().map { index, part -> JSONNode in
      [
        "cause": .string(part.cause.text),
        "setting": .string((index == main ? cause : part.cause).setting(in: outcome)),
        "amount": .number(part.amount), "overlap": .number(part.overlap),
        "kind": .string(part.cause.kind.name), "period": period(of: part),
      ]
    }
    return [
      "row": .string(row.rawValue), "unit": .string(unit.rawValue), "main": .number(main),
      "sentence": .string(sentence(in: outcome)), "parts": .array(all),
      "kind": .string(cause.kind.name), "period": period(of: parts[main]),
    ]
  }
}
