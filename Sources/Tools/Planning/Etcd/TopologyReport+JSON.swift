import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards

extension TopologyReport {
  private typealias Layout = (report: TopologyReport, layout: Assessment)
  private typealias LayoutOutage = (
    report: TopologyReport, layout: Assessment, impact: Assessment.Impact
  )

  /// Returns the plan as a JSON document.
  package func json(_ options: ReportOptions) -> String {
    Self.codec.encode(self).text(.file) + "\n"
  }

  /// The text of the document's JSON Schema.
  package static var jsonSchema: String {
    codec.schemaFile(
      name: "plan", description: "Layouts, their figures, and whether they meet the requirements.")
  }

  private static var time: JSONCodec<Int64?> { .nullable(.unsigned) }

  /// Returns the codec of a verdict on a requirement, which is true if `condition` holds.
  private static func decision(_ condition: String) -> JSONCodec<Bool?> {
    .nullable(.boolean).described("Whether \(condition); null if --quick left that undecided.")
  }

  private static var codec: JSONCodec<Self> {
    let fields: [JSONField<Self>] = [
      .constant("format", format),
      .computed("answer", .list(.string)) { $0.summary },
      .computed("topologies", .list(.object(layoutFields + requirementFields))) { report in
        report.layouts.map { (report, $0) }
      },
      .tool,
      .computed("rule", .string, .optional) { _ in PlanResult.rule },
      .computed("assumptions", .list(.string), .optional) { $0.assumptions },
      .computed("etcdFlags", .list(.string), .optional) { $0.etcdFlags },
    ]
    return .object(fields)
  }

  private static var layoutFields: [JSONField<Layout>] {
    let user: [JSONField<(users: PlanningRequest.Users, write: Int64?, read: Int64?)>] = [
      .computed("region", .string) { $0.users.site.name },
      .computed("weight", .unsigned) { $0.users.weight },
      .computed("write", time) { $0.write },
      .computed("read", time) { $0.read },
    ]
    let name = "The name of the layout's scenario file, without the extension."
    let survives =
      "all users, including those in the lost region, are served again during every outage"
    let users = "Median latencies before the outage, in nanoseconds."
    let atRisk = "The RPO in nanoseconds; null if all writes since the last backup can be lost."
    let stale =
      "The share of reads of other regions' objects that were stale, in parts per million."
    return [
      .computed("name", .string.described(name)) { $0.layout.name },
      .computed("title", .string) { $0.layout.topology.title(for: $0.report.request) },
      .computed("recommended", .boolean) { $0.report.isRecommended($0.layout) },
      .computed("survives", decision(survives)) { $0.layout.survives() },
      .computed("users", .list(.object(user)).described(users)) { report, layout in
        report.request.users.enumerated().map { ($1, layout.writes[$0], layout.reads[$0]) }
      },
      .computed("writesAtRisk", time.described(atRisk)) { $0.layout.dataLoss },
      .computed("syncLag", time) { $0.layout.impacts[0].steadyLag.value(of: .p50) },
      .computed("longestSyncLag", time) { $0.layout.impacts[0].steadyLag.value(of: .max) },
      .computed("staleReads", .unsigned.described(stale)) {
        $0.report.staleReadPartsPerMillion(of: $0.layout)
      },
      .computed("wanBytesPerMonth", .unsigned) { $0.layout.traffic },
      .computed("usdPerMonth", .decimal) { $0.layout.price.decimalMillionths },
      .computed("members", .unsigned) { $0.layout.memberCount },
      .computed("clusters", .unsigned) { $0.layout.plan.groups.count },
      .inlined(outageFields) { ($0.report, $0.layout, $0.layout.impacts[0]) },
    ]
  }

  /// The keys of a layout that documents of earlier releases lack.
  private static var requirementFields: [JSONField<Layout>] {
    let limit = "The required limit, in nanoseconds or millionths of a US dollar."
    let verdict: [JSONField<Assessment.Verdict>] = [
      .computed("name", .enumeration("requirement")) { $0.requirement },
      .computed("met", decision("the requirement is met")) { $0.isMet },
      .computed("limit", time.described(limit)) { $0.limit },
      .computed("value", time) { $0.value },
    ]
    let outage: [JSONField<LayoutOutage>] = [
      .computed("lost", .string) { $0.impact.outage.title },
      .computed("survives", decision("the users are served again during this outage")) {
        $0.layout.downtime(in: $0.impact) != nil
      },
    ]
    let outages = JSONCodec<[LayoutOutage]>.list(.object(outage + outageFields)).described(
      "The outages that can affect the layout. The first is the same for all layouts; its "
        + "figures are repeated in the layout's own keys.")
    let downtime = "The RTO in nanoseconds; null if the layout does not recover."
    let lostUpdates = JSONCodec<Int64?>.nullable(.unsigned).described(
      "The number of overwritten updates; null in a plan of Kubernetes designs.")
    return [
      .computed("meetsRequirements", decision("all requirements are met"), .optional) {
        $0.layout.failures.isEmpty
      },
      .computed("requirements", .list(.object(verdict)), .optional) { $0.layout.verdicts },
      .computed("scorecard", Scorecard.codec, .optional) { $0.layout.scorecard },
      .computed("writeP99", time, .optional) { $0.layout.writeP99 },
      .computed("downtime", time.described(downtime), .optional) { $0.layout.downtime },
      .computed("lostUpdates", lostUpdates, .optional) { $0.layout.lostUpdates },
      .computed("outages", outages, .optional) { report, layout in
        layout.impacts.map { (report, layout, $0) }
      },
    ]
  }

  private static var outageFields: [JSONField<LayoutOutage>] {
    let there = time.described(
      "Downtime of the users in the lost regions, in nanoseconds; null if there are no users there."
    )
    return [
      .computed("lostRegions", .list(.string)) {
        $0.impact.scenario.plan.sites.filter($0.impact.outage.destroys).map(\.name)
      },
      .computed("unservedThere", there) { $0.report.downtime(in: $0.impact, ofLostUsers: true) },
      .computed("unservedElsewhere", time) {
        $0.report.downtime(in: $0.impact, ofLostUsers: false)
      },
    ]
  }
}
