/// Every kind of mistake that a scenario can hold: E1xx stop it from being run, W2xx do not.
public enum DiagnosticCode: String, CaseIterable, Hashable, Sendable {
  case notUTF8 = "E100"
  case syntax = "E101"
  case unknownKey = "E102"
  case duplicateKey = "E103"
  case trailingComma = "E104"
  case unterminated = "E105"
  case badString = "E106"
  case badNumber = "E107"
  case numberTooLarge = "E108"
  case inputTooLarge = "E109"
  case missingUnit = "E110"
  case bareLatency = "E111"
  case badQuantity = "E112"
  case wrongType = "E113"
  case outOfRange = "E114"
  case missingKey = "E115"
  case conflictingKeys = "E116"
  case unknownChoice = "E117"
  case unknownFormat = "E118"
  case comment = "E119"
  case unknownRegion = "E120"
  case unknownGroup = "E121"
  case unknownMember = "E122"
  case unknownReference = "E123"
  case duplicateName = "E124"
  case missingRoundTrip = "E125"
  case badMatrix = "E126"
  case badOverride = "E127"
  case unknownMetric = "E130"
  case badStatistic = "E131"
  case badLabel = "E132"
  case metricNotProduced = "E133"
  case badExpectation = "E134"
  case warmupTooLong = "E140"
  case impossibleTiming = "E141"
  case byteOrderMark = "W200"
  case evenVoters = "W201"
  case quorumLost = "W202"
  case shortElectionTimeout = "W203"
  case heartbeatAgainstRoundTrip = "W204"
  case outsideDuration = "W205"
  case linkOverload = "W206"
  case refusedByEtcd = "W207"
  case withoutEffect = "W208"
  case matrixGap = "W209"
  case fasterThanLight = "W210"
  case contradictoryRoundTrips = "W211"
  case doubtfulMatrix = "W212"
  case costlyScenario = "W213"
  case timersMustFail = "W214"
  case unavailableDatabase = "W215"
  case lenientPass = "W216"
  case doubtfulChange = "W217"
  case unlikeRealSystem = "W218"
  case idleLoad = "W219"
  case olderMirror = "W220"
  case unrepeatedCalls = "W221"

  static let warnings = allCases.filter { $0.severity == .warning }

  public var severity: Diagnostic.Severity { rawValue.hasPrefix("W") ? .warning : .error }

  /// The meaning of the code, one sentence; the table of `fedsim list codes`.
  public var explanation: String {
    switch self {
    case .notUTF8: "The file is neither UTF-8 nor UTF-16 text."
    case .syntax:
      "The file has a JSON or YAML syntax error, or uses a part of YAML that is not supported."
    case .unknownKey:
      "The key is not valid in this object. Custom keys must start with x-."
    case .duplicateKey: "An object contains the same key twice."
    case .trailingComma: "Retired: trailing commas are accepted."
    case .unterminated: "A string, object or list is not closed."
    case .badString:
      "A string contains a control character, an invalid escape or an unpaired surrogate."
    case .badNumber: "A number is malformed. Valid JSON numbers look like 12, -0.5 or 1e3."
    case .numberTooLarge:
      "A number exceeds 2^53 or has more than 17 significant digits, so it would lose precision."
    case .inputTooLarge:
      "The file exceeds 4 MiB, 100,000 values or 64 levels of nesting, or the scenario is too "
        + "large to simulate."
    case .missingUnit: "A duration, rate, percentage or bandwidth has no unit."
    case .bareLatency: "A latency must say whether it is a round trip (rtt) or one way (oneWay)."
    case .badQuantity:
      "A duration, rate, size or other quantity is malformed or has an unknown unit."
    case .wrongType: "The value has the wrong type for its key."
    case .outOfRange: "The value is outside the range that the key allows."
    case .missingKey: "A required key is missing."
    case .conflictingKeys: "Two keys or values cannot be used together."
    case .unknownChoice: "The value is not one of those that the key allows."
    case .unknownFormat:
      "The file is not of the expected kind, or its format version is not supported."
    case .comment: "Retired: comments are accepted in every file."
    case .unknownRegion: "A region name is unknown, ambiguous or not declared in \"regions\"."
    case .unknownGroup: "A cluster name is ambiguous or not declared in \"groups\"."
    case .unknownMember: "The etcd member does not exist, or cannot be used here."
    case .unknownReference: "A reference to a service, fault, step, route or label matches nothing."
    case .duplicateName: "The same name is declared or listed twice."
    case .missingRoundTrip: "The round-trip time between two regions is unknown."
    case .badMatrix: "The matrix file cannot be read, or is not a valid table of round-trip times."
    case .badOverride: "A --set override is malformed, or its path does not match the scenario."
    case .unknownMetric: "No metric has this name."
    case .badStatistic: "The statistic is not available for this metric."
    case .badLabel: "The metric cannot be filtered by this label or value."
    case .metricNotProduced: "Nothing in the scenario produces this metric."
    case .badExpectation: "The expectation is malformed and cannot be evaluated."
    case .warmupTooLong: "The warm-up leaves nothing to measure."
    case .impossibleTiming: "Two timeouts or intervals are incompatible with each other."
    case .byteOrderMark: "Retired: a byte order mark is accepted."
    case .evenVoters:
      "A cluster has an even number of voters. It would tolerate as many failures with one fewer."
    case .quorumLost: "A fault causes a cluster to lose its quorum."
    case .shortElectionTimeout:
      "The election timeout is shorter than the 10 round trips that etcd recommends."
    case .heartbeatAgainstRoundTrip:
      "The heartbeat interval is outside the 0.5 to 1.5 round trips that etcd recommends."
    case .outsideDuration:
      "A fault, step or interval starts after the run ends, or a fault outlasts the run."
    case .linkOverload: "The load exceeds the bandwidth of a link."
    case .refusedByEtcd: "A real etcd would reject these settings."
    case .withoutEffect: "A setting has no effect, or probably not the intended one."
    case .matrixGap:
      "The matrix file lacks a round-trip time, so the built-in catalog is used for it."
    case .fasterThanLight: "A round-trip time is shorter than the speed of light in fiber allows."
    case .contradictoryRoundTrips:
      "The matrix file has very different round-trip times for the two directions of a link."
    case .doubtfulMatrix:
      "The values in the matrix file look like seconds or like one-way delays."
    case .costlyScenario: "The scenario is so large that a run may need gigabytes of memory."
    case .timersMustFail: "A Kubernetes timer is so short that healthy nodes or managers must fail."
    case .unavailableDatabase: "The real products do not offer this kind of replication."
    case .lenientPass:
      "A limit is met only because it pools regions, loads or kinds of request, or leaves out "
        + "failed or unfinished work. It would not be met with strictLimits."
    case .unlikeRealSystem:
      "The real system of the preset would not copy a named object, or would copy a Secret."
    case .idleLoad:
      "A load sends no request, so a strict limit on its kind of request is undecided. A load that "
        + "sends only in the warm-up gets just the warning."
    case .unrepeatedCalls:
      "A short partition has destroyed users' calls that real TCP would retransmit."
    case .olderMirror:
      "A cluster's etcd is older than 3.6, but make-mirror is simulated as in etcdctl 3.6."
    case .doubtfulChange:
      "A change exceeds the limit of a --fail-on rule, but the seeds cannot tell it from luck."
    }
  }
}
