import FedsimJSON

/// Scenarios that the program itself holds, for `fedsim new` and as `builtin:<name>`.
public enum Templates {
  public struct Template: Sendable {
    public let name: String
    /// One line for `list templates`.
    public let summary: String
    /// "json", "jsonc" or "yaml".
    public let fileExtension: String
    private let makeText: @Sendable () -> String

    /// The whole file, ending with a newline.
    public var text: String { makeText() }

    /// The notation of `text`.
    package var syntax: ScenarioSyntax { ScenarioSyntax(fileName: ".\(fileExtension)") }

    /// Returns the file in the notation `wanted`. A YAML template loses its comments in JSON.
    package func text(in wanted: ScenarioSyntax) -> String {
      guard syntax == .yaml else { return wanted.text(ofJSON: text) }
      guard wanted == .json else { return text }
      guard let root = ScenarioSyntax.parse(Array(text.utf8), name: ".yaml").document.root else {
        preconditionFailure("the template \(name) is not valid YAML")
      }
      return root.text(.document) + "\n"
    }

    /// Creates a template whose text is built on demand, since every command lists their names.
    init(
      name: String, summary: String, fileExtension: String,
      text: @escaping @autoclosure @Sendable () -> String
    ) {
      (self.name, self.summary, self.fileExtension, makeText) = (name, summary, fileExtension, text)
    }
  }

  /// In the order in which they are listed.
  public static let all = tour + starters + gallery

  private static let starters: [Template] = [
    Template(
      name: "three-regions", summary: "One etcd cluster stretched over three continents.",
      fileExtension: "json", text: threeRegions),
    Template(
      name: "three-zones", summary: "One etcd cluster across three zones of a single region.",
      fileExtension: "json", text: threeZones),
    Template(
      name: "federation",
      summary: "A cluster in each of three regions, replicating to the others.",
      fileExtension: "json", text: federation),
    Template(
      name: "region-outage",
      summary: "A stretched cluster whose leader's region is partitioned for 30 s.",
      fileExtension: "json", text: regionOutage),
    Template(
      name: "own-network",
      summary: "Custom regions and round-trip times, with a link that slows down.",
      fileExtension: "json", text: ownNetwork),
    Template(
      name: "kubernetes", summary: "A Kubernetes cluster over three regions, of which one is lost.",
      fileExtension: "jsonc", text: kubernetes),
    Template(
      name: "karmada", summary: "A Karmada hub with three member clusters, of which one is lost.",
      fileExtension: "jsonc", text: karmada),
    Template(
      name: "open-cluster-management", summary: "The same with Open Cluster Management.",
      fileExtension: "jsonc", text: openClusterManagement),
    Template(
      name: "annotated", summary: "An etcd scenario whose comments describe every key.",
      fileExtension: "jsonc", text: annotated),
  ]

  /// The template called `name`, if there is one.
  public static func named(_ name: String) -> Template? { all.first { $0.name == name } }
}
