import FedsimJSON

extension ObjectHistory: ResultFileObject {
  static var initial: Self { Self(name: "") }
  static var fields: [JSONField<Self>] {
    let places = "The number of all places. Of many places, only some have a strip."
    return [
      .stored("name", \.name, .string),
      .stored("places", \.placeCount, JSONCodec<Int>.unsigned.described(places)),
      .stored("strips", \.strips, .list(.savedObject)),
      .stored("requests", \.requests, .list(.savedObject)),
    ]
  }
}

extension ObjectHistory.Strip: ResultFileObject {
  static var initial: Self { Self(place: "") }
  static var fields: [JSONField<Self>] {
    let place = "A cluster, or the region of some members of a stretched cluster."
    let periods = JSONCodec<[ObjectHistory.Period]>.list(.savedObject).validated { all in
      zip(all, all.dropFirst()).allSatisfy { $0.start <= $1.start }
        ? nil : "the periods must be in ascending order"
    }
    return [
      .stored("place", \.place, .string.described(place)),
      .stored("role", \.role, .string),
      .stored("periods", \.periods, periods),
    ]
  }
}

extension ObjectHistory.Period: ResultFileObject {
  static var initial: Self { Self(start: 0, value: nil, condition: .current) }
  static var fields: [JSONField<Self>] {
    let value = JSONCodec<String?>.nullable(.string).described("Null if the object is absent.")
    let affected = "For a service, the listed clusters that the condition concerns."
    return [
      .stored("startNs", \.start, .amount),
      .stored("value", \.value, value),
      .stored("condition", \.condition, .enumeration("condition")),
      .omittedIfNil("affected", \.affected, .string.described(affected)),
    ]
  }
}

extension ObjectHistory.Request: ResultFileObject {
  static var initial: Self { Self(step: 0, action: .get, origin: "", value: nil) }
  static var fields: [JSONField<Self>] {
    let text = JSONCodec<String?>.nullable(.string)
    return [
      .stored("step", \.step, JSONCodec<Int>.unsigned.described("The index of the step, from 0.")),
      .stored("do", \.action, .enumeration("action")),
      .stored("from", \.origin, .string),
      .stored("value", \.value, text.described("What a put writes or a read has returned.")),
      .stored("place", \.place, .string),
      .stored("condition", \.condition, .enumeration("condition")),
      .stored("sentNs", \.sent, .nullable(.amount)),
      .stored("endedNs", \.ended, .nullable(.amount)),
      .stored("error", \.error, text),
      .stored("lostTo", \.lostTo, text.described("The value to which a put has lost a conflict.")),
      .omittedIfNil("cause", \.cause, .string.described("Why the answer is stale.")),
      .omittedIfNil(
        "awaitsRetransmission", \.awaitsRetransmission,
        .boolean.described("Whether its member still waited for TCP to retransmit after a cut.")),
    ]
  }
}

extension ExpectRule.Answer: ResultFileObject {
  static var initial: Self { Self(step: 0, request: "", value: "") }
  static var fields: [JSONField<Self>] {
    [
      .stored("step", \.step, .unsigned), .stored("request", \.request, .string),
      .stored("returns", \.value, .string),
    ]
  }
}
