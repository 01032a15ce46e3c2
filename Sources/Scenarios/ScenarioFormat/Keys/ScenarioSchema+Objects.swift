import FedsimPlans

// The steps that write and read named objects, and those that export and resolve services.
extension ScenarioSchema {
  /// The values other than text that can label a version.
  private static let otherLabels: [SchemaType] = [.numeral, .boolean]

  private static let objectKeys: [Key<StepPlan>] = [
    Key.manual(
      "object", .text, required: true,
      "The name of the object, such as \"flags\". It is a ConfigMap unless the name begins with a "
        + "kind, as in \"Secret/db\"."),
    clientKey,
  ]

  private static let place: SchemaType = .reference("a region or a cluster")

  private static let clientKey: Key<StepPlan> = Key.manual(
    "from", place, required: true,
    "The region of the client, which uses the nearest cluster, or the cluster that it uses.")

  private static let serviceStepKeys: [Key<StepPlan>] = [
    Key.manual(
      "service", .service, required: true,
      "The name of the service. It needs no entry in `services` if a step exports it."),
    clientKey,
  ]

  static let kindsOfServiceStep: [KeyTable<StepPlan>.Variant] = [
    .init(
      "export",
      "Writes a service, its export and its endpoints to one cluster of a federation, from which "
        + "the others discover them.",
      serviceStepKeys + [
        Key.manual(
          "endpoints", .integer(0...1_000), fallback: "1",
          "The number of ready endpoints that the cluster has from then on.")
      ]),
    .init(
      "withdraw", "Deletes a service, its export and its endpoints in one cluster.",
      serviceStepKeys),
    .init(
      "resolve",
      "Lists the clusters whose endpoints of a service one cluster knows, before `endpointChoice` "
        + "selects among them.",
      serviceStepKeys + [
        Key.manual(
          "returns", .either([place, .list(.reference("a place"), 0...256)]),
          fallback: "no expectation",
          "The clusters or regions that the lookup is expected to list, in any order, or "
            + "\"absent\" for none.")
      ]),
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
