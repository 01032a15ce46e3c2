import FedsimClusterImport
import XCTest

/// The services and the calls of a scenario follow from the objects of the application.
final class CallGraphTests: XCTestCase {
  private typealias M = Manifests

  /// Returns the tree without its branches and its numbers: each name after one dot for each caller
  /// above it, and followed by "?" if the call is guessed.
  private func outline(_ scenario: ImportedScenario) throws -> String {
    try tree(scenario.text)
    return scenario.callTree.dropFirst().map { line in
      let indent = line.prefix { !$0.isLetter }
      let depth = String(repeating: ".", count: indent.count / 3 - 1)
      let name = line.dropFirst(indent.count).prefix { $0 != " " }
      let mark = line.hasSuffix("[guessed]") ? "?" : ""
      return "\(depth)\(name)\(mark)"
    }.joined(separator: " ")
  }

  func testEveryFormOfAnAddressIsFoundAndNoValueIsCopied() throws {
    let forms = [
      M.env(["API_URL": "http://api:80/secret"]), M.env(["API_HOST": "api"]),
      M.env(["A": "api.shop.svc.cluster.local"]), M.env(["SEEDS": "other, api-0.api"]),
      M.env(["A": "postgres://web:secret/,=@x@api/web?sslmode=secret"]),
      M.env(["A": "web:secret@tcp(api:3306)/web"]), M.env(["A": "Host=api;Password=secret"]),
      M.env(["A": "jdbc:postgresql://api/secret"]), M.env(["A": #"{"host":"api","key":"secret"}"#]),
      M.env(["A": "-Dbackend.url=grpc://api.shop:$(PORT) -Dpassword=secret"]),
      M.env(["N": "api", "A": "http://$(N).shop.svc"]), "args: [--backend, api], ",
      "command: [sh, -c, 'until nc -z api 80; do :; done'], ",
      "envFrom: [{ configMapRef: { name: own } }], ",
      "env: [{ name: A, valueFrom: { configMapKeyRef: { name: own, key: conf } } }], ",
      "env: [{ name: N, valueFrom: { configMapKeyRef: { name: own, key: word } } }, "
        + "{ name: A, value: 'http://$(N)' }], ",
    ]
    let map = M.object(
      "ConfigMap", "own",
      "data:\n  word: api\n  conf: |\n    proxy_pass http://api;\n    # peers: [\"other:80\"]")
    for form in forms {
      let result = try M.application(
        M.served("web", container: form, isExposed: true), M.served("api"), map)
      XCTAssertEqual(try outline(result), "web .api", form)
      XCTAssertFalse(result.warnings.joined().contains("not recognized"), form)
      let output = [result.text] + result.warnings + result.assumptions + result.callTree
      XCTAssertFalse(output.joined().contains("secret"), form)
    }
  }

  func testValuesThatOnlyResembleANameAreNoCalls() throws {
    let values: KeyValuePairs<String, String> = [
      "DB_HOST": "db", "DB_NAME": "api", "DB_PASSWORD": "api:80", "QUEUE": "api",
      "A": "https://api.example.com", "B": "redis://api:api@db", "CORS_ORIGIN": "http://api",
      "OTEL_ENDPOINT": "http://api:4317", "C_URL": "http://api.other.svc",
    ]
    let secret = M.object("Secret", "s", "stringData: { API_URL: 'http://api' }")
    let web = M.served(
      "web", container: M.env(values) + "envFrom: [{ secretRef: { name: s } }], ", isExposed: true)
    XCTAssertEqual(
      try outline(M.application(web, M.served("api"), M.served("db"), secret)), "web .db")
  }

  func testLoadGeneratorsAndCyclesAreDroppedAndASharedConfigMapIsAGuess() throws {
    let shared = "envFrom: [{ configMapRef: { name: all } }], "
    let result = try M.application(
      M.served("api", container: shared + M.env(["WEB_URL": "http://web"])),
      M.served("web", container: shared + M.env(["API_URL": "http://api"])),
      M.served("loadgen", container: M.env(["TARGET": "http://web"]), isExposed: true),
      M.served("db", kind: "StatefulSet", isExposed: true),
      M.object("ConfigMap", "all", "data: { DB_HOST: db }"))
    XCTAssertEqual(try outline(result), "web? .api ..db? .db?")
    assertWarns(result, "no entry was found", "api to web, which would close a cycle")
  }

  func testOnlyAFrontEndThatNamesNothingGetsGuesses() throws {
    let others =
      M.served("cart") + M.served("cart-db") + M.served("worker")
      + M.served("scanner", kind: "StatefulSet")
    XCTAssertEqual(
      try outline(M.application(M.served("web", isExposed: true), others)),
      "web .cart? ..cart-db? .scanner?")
    let web = M.served("web", container: M.env(["CART_URL": "http://cart"]), isExposed: true)
    XCTAssertEqual(try outline(M.application(web, others)), "web .cart ..cart-db?")
  }

  func testWorkloadsThatShareTheirCallsAreOneService() throws {
    let (stable, canary) = (M.served("web", 9), M.served("web-canary", 1))
    let annotated = M.ingress("b", to: ["web-canary"]).replacing(
      "namespace: shop",
      with: "namespace: shop, annotations: { nginx.ingress.kubernetes.io/canary: 'true' }")
    let cases = [
      M.served("web", 9, isExposed: true) + M.workload("web-canary", 1, app: "web"),
      stable + canary + M.ingress("a", to: ["web"]) + annotated,
      stable + canary
        + M.object(
          "HTTPRoute", "a",
          "spec: { rules: [{ backendRefs: [{ name: web, weight: 9 }, { name: web-canary }] }] }"),
    ]
    for text in cases {
      try assertValues(
        M.application(text),
        ["services.0.name": "web", "services.0.replicas": "10", "services.1": nil])
    }
    // A Service that nobody calls does not join those that have their own.
    let parts = ["web", "api"].map { M.workload($0, labels: "part: shop, ") + M.service($0) }
    let metrics = M.object("Service", "metrics", "spec: { selector: { part: shop } }")
    try assertValues(M.application(parts.joined(), metrics), ["services.1.name": "api"])
  }

  func testOnlyAToolItselfIsLeftOutAndARolloutRunsItsDeployment() throws {
    let hosts = M.env(["PEERS": "orders:80,tempo-api:80,jaeger:80"])
    let result = try M.application(
      M.served("web", container: hosts, isExposed: true), M.served("tempo-api"), M.served("jaeger"),
      M.served("orders", 0, container: "image: corp/orders-with-jaeger, "),
      M.object("Rollout", "canary", "spec: { replicas: 5, workloadRef: { name: orders } }"),
      M.autoscaler(of: "canary", "maxReplicas: 9"))
    XCTAssertEqual(try outline(result), "web .orders .tempo-api")
    try assertValues(result, ["services.orders.replicas": "5", "services.orders.maxReplicas": "9"])
    assertWarns(result, "the calls to jaeger")
  }

  func testAnOperatorsDatabaseIsFoundByItsServiceAndThroughAPooler() throws {
    let api = "postgresql.cnpg.io/v1"
    let database =
      M.object("Cluster", "pg", "spec: { instances: 3 }", api: api)
      + M.object("Pooler", "pool", "spec: { cluster: { name: pg } }", api: api)
    for values in [M.env(["DB": "pg-rw"]), M.env(["DB_HOST": "pool"])] {
      let web = M.served("web", container: values, isExposed: true)
      XCTAssertEqual(try outline(M.application(web, database)), "web .pg", values)
    }
  }

  func testWarningsNameAServiceInAnotherNamespaceAndAnExposedLoadGenerator() throws {
    let result = try M.application(
      M.served("locust", isExposed: true), M.workload("web"),
      M.service("web").replacing("namespace: shop", with: "namespace: other"))
    assertWarns(result, "not in the same namespace", "the exposed locust")
  }

  func testEachSubfolderWithNodesIsACluster() throws {
    var input = ImportInput()
    let files = [
      ("all/east/app.yaml", M.served("web", 12)), ("all/east/nodes.json", M.nodes()),
      ("all/west/app.yaml", M.served("web", 2)), ("all/west/nodes.json", M.nodes(from: 10)),
    ]
    try input.read(folder: files.map { ($0, Array($1.utf8)) })
    let result = try ImportedScenario(input, assignments: [], interval: nil)
    try assertValues(result, ["services.0.endpoints": "{cluster-1:12,cluster-2:2}"])
  }

  func testEveryRoutePassesThroughItsOwnController() throws {
    let controllers =
      M.served("ingress-nginx", 1, isExposed: true) + M.served("traefik", isExposed: true)
    let result = try M.application(
      controllers, ["web", "api", "admin", "files"].map { M.served($0) }.joined(),
      M.ingress("a", to: ["web", "api"], "ingressClassName: nginx, "),
      M.ingress("b", to: ["admin"], "ingressClassName: traefik, "),
      M.ingress("c", to: ["files"], "ingressClassName: alb, "))
    XCTAssertEqual(try outline(result), "ingress-nginx .web .api traefik .admin files")
    try assertValues(result, ["services.0.forwardsTo": "[web,api]"])
    let inSystem = (M.workload("ingress-nginx", kind: "DaemonSet")).replacing(
      "shop", with: "kube-system")
    let daemons = try M.application(inSystem, M.served("web"), M.ingress("a", to: ["web"]))
    try assertValues(daemons, ["services.0.replicas": "3", "services.0.dependsOn": "[web]"])
  }

  func testAnApplicationWithTooManyCallsStillGivesAValidScenario() throws {
    let all = (0..<90).map { index in
      let hosts = (index + 1..<min(90, index + 6)).map { "s\($0):80" }.joined(separator: ",")
      return M.served("s\(index)", 1, container: M.env(["PEERS": hosts]), isExposed: index == 0)
    }
    let result = try M.application(all.joined())
    try tree(result.text)
    assertWarns(result, "beyond what a scenario allows")
  }

  func testFilesAndFoldersAreOneSetOfObjects() throws {
    let files = [
      M.object("Namespace", "shop", ""), M.service("web", "type: NodePort, "), M.workload("web"),
      M.autoscaler(of: "web", "maxReplicas: 9"), M.object("ConfigMap", "unused", "data: { a: b }"),
      M.nodes(),
    ]
    var folder = ImportInput()
    try folder.read(folder: (files + ["", "notes\n"]).map { ("file", Array($0.utf8)) })
    let result = try ImportedScenario(folder, assignments: [], interval: nil)
    try assertValues(result, ["services.0.maxReplicas": "9", "load.0.service": "web"])
    XCTAssertEqual(result.warnings, [])
    XCTAssertEqual(try imported(files.map { Array($0.utf8) }).text, result.text)
    XCTAssertThrowsError(try imported(files[0], files[1])) {
      XCTAssertTrue("\($0)".contains("no file has a workload"), "\($0)")
    }
  }
}
