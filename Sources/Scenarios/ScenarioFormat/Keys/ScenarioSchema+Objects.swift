import FedsimPlans

// The steps that write and read named objects.
extension ScenarioSchema {
  /// The values other than text that can label a version.
  private static let otherLabels: [SchemaType] = [.numeral, .boolean]

  private static let objectKeys: [Key<StepPlan>] = [
    Key.manual(
      "object", .text, required: true,
      "The name of the object, such as \"flags\". It is a ConfigMap unless the name begins with a "
        + "kind, as in \"Secret/db\"."),
    Key.manual(
      "from", .reference("a region or a cluster"), required: true,
      "The region of the client, which uses the nearest cluster, or the cluster that it uses."),
  ]

  static let kindsOfObjectStep: [KeyTable<StepPlan>.Variant] = [
    .init(
      "put",
      "Creates or changes a named object with one request. The cluster of the earliest `put` owns "
        + "the object, unless the federation has a hub or sets `conflicts`.",
      objectKeys + [
        Key.manual(
          "value", .either([.name] + otherLabels), fallback: "\"v1\", \"v2\" and so on",
          "A short label for the version, such as \"blue\" or 1.2.")
      ]),
    .init(
      "get", "Reads a named object with one request, which is linearizable in its own cluster.",
      objectKeys + [
        Key.manual(
          "returns", .either([.text] + otherLabels), fallback: "no expectation",
          "The `value` that the read is expected to return, or \"absent\" if the object should "
            + "not exist. A read without an answer fails this expectation.")
      ]),
    .init("delete", "Deletes a named object with one request.", objectKeys),
  ]
}
