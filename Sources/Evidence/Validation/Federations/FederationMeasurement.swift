import FedsimScenarioFormat

/// A federation system whose measurement files can be read.
public enum MeasuredSystem: String, CaseIterable, Sendable {
  case karmada, ocm, consul
  case makeMirror = "make-mirror"

  /// The text that follows the name of each file in a report.
  public var heading: String {
    switch self {
    case .karmada: "Karmada"
    case .ocm: "the work agent of Open Cluster Management"
    case .consul: "Consul"
    case .makeMirror: "etcdctl make-mirror"
    }
  }

  /// The words that identify the system in `setup.system`.
  private var keyword: String {
    switch self {
    case .karmada: "Karmada"
    case .ocm: "Open Cluster Management"
    case .consul: "Consul"
    case .makeMirror: "etcdctl"
    }
  }

  fileprivate init(of root: MeasuredValue) throws(MeasurementProblem) {
    if root["round_trip_to_hub_ms"] != nil {
      self = .karmada
      return
    }
    let value = try root.required("setup").required("system")
    let text = try value.text()
    guard let system = Self.allCases.first(where: { text.contains($0.keyword) }) else {
      let names = Self.allCases.map(\.keyword).joined(separator: ", ")
      throw value.problem("the system must be described with one of these names: \(names)")
    }
    self = system
  }

  fileprivate func read(_ root: MeasuredValue) throws(MeasurementProblem) -> TrialList {
    switch self {
    case .karmada: try KarmadaReader.read(root)
    case .ocm: try OCMReader.read(root)
    case .consul: try ConsulReader.read(root)
    case .makeMirror: try MirrorReader.read(root)
    }
  }
}

/// The measurement file of a federation, as the simulations that repeat its trials.
public struct FederationMeasurement: Sendable {
  /// The result of reading a file.
  public enum Reading: Sendable {
    case measurement(FederationMeasurement)
    case invalid([Diagnostic])
  }

  /// The file's name without its folder and extension.
  public let name: String
  public let system: MeasuredSystem
  public let trials: [FederationTrial]
  /// The sections, kinds of trial and flags of the file that are not simulated.
  public let omissions: [String]
  public let knownMisses: [KnownMiss]

  /// Reads the file that the user called `name`. Returns nil if it does not measure a federation.
  public static func read(bytes: [UInt8], name: String) -> Reading? {
    guard let root = MeasuredValue.root(ofFederation: bytes) else { return nil }
    do throws(MeasurementProblem) {
      let system = try MeasuredSystem(of: root)
      let list = try system.read(root)
      return .measurement(
        FederationMeasurement(
          name: MeasurementReader.stem(name), system: system, trials: list.trials,
          omissions: list.omissions, knownMisses: try root.knownMisses()))
    } catch {
      return .invalid(error.diagnostics(bytes: bytes, name: name))
    }
  }
}
