import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimSimKernel

/// Gives a checked tree its meaning: resolves names, fills in defaults, and reports what
/// contradicts what. Each part of a scenario is one extension.
struct PlanBuilder {
  var findings: Findings
  let root: ObjectView
  /// The bytes of the file that `matrix` names, or the reason why they could not be read.
  let matrixFile: Result<[UInt8], FileProblem>
  /// Line and column of a span of the file.
  let locate: (SourceSpan) -> (Int, Int)

  /// The top-level keys and the expectations. `build` adds the other parts at the end.
  var plan = Plan.defaults
  /// The services of the federation or of the Kubernetes clusters.
  var services: [ServicePlan] {
    plan.kubernetesServices.isEmpty ? federation?.services ?? [] : plan.kubernetesServices
  }
  /// The length of the run, in nanoseconds.
  var duration: Int64 { plan.duration.nanoseconds }
  var regions: [RegionEntry] = []
  /// Declared regions by name and, where it is unique, by short name.
  var regionIndex: [String: Int] = [:]
  var matrix: MatrixEntry?
  /// The matrix file, when something in it is to be shown.
  var matrixText: SourceText?
  var links: [LinkPlan] = []
  /// The position of the `bandwidth` that applies to each of `links`.
  var bandwidthSpans: [SourceSpan?] = []
  var groups: [GroupDraft] = []
  /// Where each of `groups` is declared, by its name.
  var groupSpans: [String: SourceSpan] = [:]
  /// The releases that upgrades have brought groups to, by group.
  var versions: [Int: EtcdVersion] = [:]
  var loads: [LoadPlan] = []
  /// Names of the loads in the file, one each.
  var loadNames: [String] = []
  @CopyOnWrite var federation: FederationPlan?
  var faults: [EventDraft<ScenarioFault>] = []
  var steps: [EventDraft<StepPlan>] = []
  /// The position of each Deployment's name among the steps that create one.
  var createdDeployments: [String: Int] = [:]
  /// The number of those that are created at a hub or in Git. They come first.
  var deliveredDeploymentCount: Int = 0
  /// Namespaces that `share` names.
  var sharedNamespaces: [(name: String, span: SourceSpan)] = []
  /// The request of each step that names a service, by the step's position. Never iterated.
  var serviceRequests: [Int: ObjectRequest] = [:]
  /// By step: the members that it brings in.
  var newcomers: [(group: Int, members: [Int])?] = []

  init(
    _ root: JSONNode, findings: Findings, matrixFile: Result<[UInt8], FileProblem>,
    locate: @escaping (SourceSpan) -> (Int, Int)
  ) {
    self.root = ObjectView(root.withKubernetesDefaults, ScenarioSchema.root)
    self.findings = findings
    self.matrixFile = matrixFile
    self.locate = locate
    plan.hasImpliedDuration = root["duration"] == nil
  }

  /// Everything but the findings; nil parts of the file are left at their defaults. Returns nil
  /// for a scenario that is too large to build, or has too many errors to report another.
  mutating func build(name: String, document: String) -> Plan? {
    (plan.name, plan.title, plan.document) = (baseName(name), baseName(name), document)
    plan = read(ScenarioSchema.rootKeys, from: root, onto: plan)
    plan.published = root.view("published").map { read(ScenarioSchema.publishedKeys, from: $0) }
    plan.measuresOnceServing = root.node("warmup") == nil
    checkWarmup()
    if findings.isFull, findings.errorCount > 0 { return nil }
    // Without its machines, a cluster would cause further errors that follow from the first one.
    let places = root.node.kubernetesClusters.compactMap { $0["controlPlane"] }
    if findings.errorCount > 0, places.contains(where: { $0.string == nil && $0.members == nil }) {
      return nil
    }
    guard checkExpandedSizeLimits() else { return nil }
    readRegions()
    readLinks()
    readGroups()
    guard fitRunToOutagesInTurn() else { return nil }
    readFederation()
    readServiceSteps()
    readKubernetesServices()
    readLoads()
    checkWorkloadSizeLimits()
    readKubernetes()
    placeKubernetesServices()
    checkCallersInClusters()
    readNewMembers()
    readFaults()
    readSteps()
    checkDeploymentSteps()
    connectFederatedWorkloads()
    checkDiscovery()
    connectGitOps()
    checkRecoveries()
    addRestoredMachines()
    checkKubernetesSizeLimits()
    readExpectations()
    warn()
    let accepted = root.node("suppressWarnings")?.elements?.compactMap(\.string) ?? []
    findings.accept(accepted.compactMap(DiagnosticCode.init))
    plan.suppressedWarnings = accepted
    (plan.regions, plan.links, plan.groups) = (regions.map(\.plan), links, groups.map(\.plan))
    (plan.loads, plan.federation) = (loads, federation)
    (plan.faults, plan.steps) = (faults.map(\.plan), steps.map(\.plan) + defaultRollouts)
    return plan
  }

  private mutating func checkWarmup() {
    // A bare number was refused for its missing unit, and may mean more than it says.
    guard plan.warmup >= plan.duration, let written = root.node["duration"], written.number == nil
    else { return }
    findings.add(
      .warmupTooLong, "the warm-up covers the whole run", at: root.caret("warmup"),
      related: [(root.caret("duration"), "the duration of the run")],
      help: "nothing would be measured: shorten \"warmup\" or lengthen \"duration\"")
  }

  /// File name without folder and extension; "-" for standard input.
  private func baseName(_ name: String) -> String {
    let file = name.split(separator: "/").last.map(String.init) ?? name
    let kept = file.hasPrefix("builtin:") ? String(file.dropFirst("builtin:".count)) : file
    guard let dot = kept.lastIndex(of: "."), dot != kept.startIndex else { return kept }
    return String(kept[..<dot])
  }
}

/// A name that stands for a declared thing: which one, or nil after a report.
struct NameTable {
  /// The kind of thing that is named: "region".
  let noun: String
  let code: DiagnosticCode
  let index: [String: Int]
  /// The names to suggest and list, in the order of declaration.
  let names: [String]
  /// The place where the names are declared, if anywhere.
  let declaration: SourceSpan?

  /// The number of `name`; a near miss is reported and then taken for what was meant.
  func find(_ name: String, at span: SourceSpan, _ findings: inout Findings) -> Int? {
    if let found = index[name] { return found }
    let near = nearestName(to: name, among: names)
    let list = names.prefix(12).joined(separator: ", ") + (names.count > 12 ? ", ..." : "")
    let declared = names.isEmpty ? "the scenario declares no \(noun)s" : "\(noun)s: \(list)"
    findings.add(
      code, "\(noun) \(quoted(name)) is not declared", at: span, label: "unknown",
      related: declaration.map { [($0, "declared here")] } ?? [],
      help: near.map { "did you mean \(quoted($0))?" } ?? declared)
    return near.flatMap { index[$0] }
  }
}

extension NameTable {
  /// Creates a table of the items that have a name. Of equal names, the first is found.
  init(_ noun: String, _ code: DiagnosticCode, _ names: [String?], at span: SourceSpan? = nil) {
    let pairs = names.enumerated().compactMap { index, name in name.map { ($0, index) } }
    self.init(
      noun: noun, code: code, index: Dictionary(pairs) { first, _ in first }, names: pairs.map(\.0),
      declaration: span)
  }
}

extension PlanBuilder {
  private var regionTable: NameTable {
    NameTable(
      noun: "region", code: .unknownRegion, index: regionIndex, names: regions.map(\.name),
      declaration: root.node("regions")?.span)
  }

  mutating func region(_ node: JSONNode?) -> Int? {
    guard let node, let name = node.string else { return nil }
    return region(named: name, at: node.span)
  }

  /// The declared region called `name`, by its full name or, where that is unique, its short one.
  mutating func region(named name: String, at span: SourceSpan) -> Int? {
    if let index = regionIndex[name] { return index }
    if case .region = RegionCatalogue.builtIn.meaning(of: name) {
      findings.add(
        .unknownRegion, "region \(quoted(name)) is not declared", at: span,
        label: "in the catalog, but not in this scenario",
        related: root.node("regions").map { [($0.span, "declared here")] } ?? [],
        help: "add it to \"regions\"")
      return nil
    }
    return regionTable.find(name, at: span, &findings)
  }
}
