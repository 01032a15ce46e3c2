import FedsimClusterImport
import FedsimJSON
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// Where the input does not show how data is kept, the scenario has the cautious model.
final class AssumedDatabaseTests: XCTestCase {
  private typealias M = Manifests

  private let claim: String = "volumes: [{ persistentVolumeClaim: { claimName: data } }], "
  private let wholeSecret: String = "envFrom: [{ secretRef: { name: all } }], "

  private func web(_ container: String) -> String {
    M.served("web", container: container, isExposed: true)
  }

  private func hidden(_ variable: String, key: String = "uri", beside others: String = "") -> String
  {
    "env: [\(others){ name: \(variable), valueFrom: { secretKeyRef: { name: s, key: \(key) } } }], "
  }

  private func saysThatNoDatabaseWasFound(_ scenario: ImportedScenario) -> Bool {
    let isInFile = scenario.text.contains("No database was found")
    XCTAssertEqual(scenario.assumptions.joined().contains("No database was found"), isInFile)
    return isInFile
  }

  func testEveryDatabaseOfARandomApplicationIsStatefulInAnyOrder() throws {
    // Each image has the replication that several replicas of it get.
    let databases = [
      ("postgres:17", "primary"), ("bitnami/mariadb", "primary"), ("mysql", "primary"),
      ("mongo:8", "quorum"), ("cockroachdb/cockroach", "quorum"),
      ("bitnami/mariadb-galera", "quorum"), ("percona/percona-xtradb-cluster", "quorum"),
    ]
    try forEverySeed(count: LongRun.choose(quick: 8, sample: 30, long: 300)) { draws in
      let hasDatabases = !draws.oneIn(3)
      var objects: [String] = []
      var expected: [(name: String, key: String, value: String?)] = []
      let fronts = ["web", "api", "orders"].prefix(draws.int(in: 1...3))
      for (position, front) in fronts.enumerated() {
        var hosts = fronts.dropFirst(position + 1).prefix(1).map { "\($0):80" }
        for number in 0..<draws.int(in: 1...2) {
          let name = "\(draws.pick(["store", "db", "data"]))-\(front)-\(number)"
          let replicas = draws.pick([1, 1, 2, 3, 5])
          let (image, replication) = draws.pick(databases)
          let isDatabase = hasDatabases && !draws.oneIn(3)
          if isDatabase, draws.oneIn(4) {
            hosts.append("postgres://\(front).example.com/x")
            expected.append((front + "-db", "replication", "managed"))
            continue
          }
          let cache = draws.pick(["redis:7", "memcached", "valkey/valkey"])
          objects += [
            M.workload(
              name, replicas, kind: draws.pick(["Deployment", "StatefulSet"]),
              container: "image: '\(isDatabase ? image : cache)', ",
              pod: draws.oneIn(2) ? claim : ""), M.service(name),
          ]
          hosts.append(name + ":9")
          expected.append((name, "replication", isDatabase && replicas > 1 ? replication : nil))
          if isDatabase, replicas == 1 { expected.append((name, "volumes", "true")) }
        }
        objects += [
          M.workload(front, container: M.env(["PEERS": hosts.joined(separator: " ")])),
          M.service(front, position == 0 ? "type: LoadBalancer, " : ""),
        ]
      }
      let result = try M.application(objects.joined())
      let services = try XCTUnwrap(tree(result.text)["services"]?.elements)
      for (name, key, value) in expected {
        let service = try XCTUnwrap(services.first { $0["name"]?.string == name }, result.text)
        XCTAssertEqual(json(service[key])?.filter { $0 != "\"" }, value, name + result.text)
      }
      XCTAssertEqual(saysThatNoDatabaseWasFound(result), !expected.contains { $0.value != nil })
      for index in objects.indices { objects.swapAt(index, draws.int(in: 0...index)) }
      let shuffled = try M.application(objects.joined())
      XCTAssertEqual(shuffled.text, result.text)
      XCTAssertEqual(shuffled.callTree + shuffled.warnings, result.callTree + result.warnings)
    }
  }

  func testOnePodWithAClaimHasAVolumeUnlessTheClaimIsShared() throws {
    func files(_ replicas: Int, _ mode: String?) throws -> ImportedScenario {
      try M.application(
        M.workload("files", replicas, pod: claim) + M.service("files", "type: NodePort, ")
          + (mode.map {
            M.object("PersistentVolumeClaim", "data", "spec: { accessModes: [\($0)] }")
          }
            ?? ""))
    }
    for mode in [nil, "ReadWriteOnce"] {
      try assertValues(files(1, mode), ["services.files.volumes": "true"])
      XCTAssertTrue(try files(1, mode).text.contains("assumed: its claim"))
      assertWarns(try files(2, mode), "a claim that several replicas share")
    }
    try assertValues(files(1, "ReadWriteMany"), ["services.files.volumes": nil])
    XCTAssertEqual(try files(2, "ReadWriteMany").warnings, [])
  }

  func testADatabaseOutsideOfTheClusterIsOneManagedServiceWithoutItsAddress() throws {
    let others =
      M.object("Service", "db", "spec: { type: ExternalName, externalName: secret.example }")
      + M.served("redis")
    let containers = [
      M.env(["A": "postgres://u:secret@secret.rds.example/x"]), M.env(["DB_HOST": "10.9.0.1"]),
      M.env(["DB_HOST": "db", "OTHER_DB_URL": "mysql://secret.example"]), hidden("DATABASE_URL"),
      M.env(["A": "mongodb://a.secret.net:27017,b.secret.net:27017/x"]),
      M.env(["A": "jdbc:oracle:thin:@secret.example:1521/x"]), hidden("DSN", key: "postgres-url"),
      M.env(["A": "Server=tcp:secret.example,1433;Initial Catalog=x;Password=secret"]),
      M.env(["A": "Host=secret.example;Port=5432;Database=x"]), hidden("ConnectionStrings__Main"),
      M.env(["DB_HOST": "a.cluster-secret.example", "READ_DB_HOST": "a.cluster-ro-secret.example"]),
      hidden("PG_CONNINFO"),
      hidden("DATABASE_URL", beside: "{ name: REDIS_URL, value: 'redis://redis' }, "),
    ]
    for container in containers {
      let result = try M.application(web(container), others)
      try assertValues(
        result, ["services.web-db.replication": "managed", "services.web-db-2": nil])
      XCTAssertTrue(result.callTree.joined().contains("web-db"), container)
      let output = [result.text] + result.warnings + result.assumptions + result.callTree
      XCTAssertFalse(output.joined().contains(/secret|10\.9/))
    }
  }

  func testAnotherStoreIsNotTheDatabaseThatASecretHides() throws {
    let caller = web(hidden("MONGO_URI", beside: "{ name: HOSTS, value: 'postgres,etcd' }, "))
    let etcd = M.served("etcd", 3, kind: "StatefulSet", container: "image: etcd, args: [etcd], ")
    try assertValues(
      M.application(caller, M.served("postgres", 1), etcd),
      ["services.web.dependsOn": "[postgres,etcd,web-db]", "services.etcd.replication": "quorum"])
    try assertValues(
      M.application(caller, M.served("postgres", 1), M.served("mongo", 1)),
      ["services.web.dependsOn": "[postgres,mongo]"])
    // Without an application, that StatefulSet is the cluster to import.
    try assertValues(imported(etcd), ["services": nil])
  }

  func testCachesBrokersAndSettingsAreNoDatabases() throws {
    let containers = [
      M.env(["A": "rediss://x.example.com"]), M.env(["DB_HOST": "a.cache.amazonaws.com"]),
      M.env(["REDIS_DB_HOST": "x.example.com"]), M.env(["A": "amqp://x.example.com"]),
      M.env(["DATABASE_URL": "sqlite:///data/x.db"]), hidden("REDIS_URL"), wholeSecret,
      M.env(["DB_CONNECTION": "sqlite", "DB_CONNECT_TIMEOUT": "5s", "DB_SERVER_VERSION": "8.0"]),
    ]
    for container in containers {
      let result = try M.application(web(container))
      try assertValues(result, ["services.1": nil])
      XCTAssertTrue(saysThatNoDatabaseWasFound(result), container)
    }
  }

  func testAPoolerLeadsToItsBackendInsideOrOutsideOfTheCluster() throws {
    func pooled(_ backend: String) throws -> ImportedScenario {
      let settings = M.env(["PGPOOL_BACKEND_NODES": backend, "PGPOOL_LOG_CONNECTIONS": "no"])
      return try M.application(
        web(M.env(["DB_HOST": "pgpool"])), M.served("pgpool", container: settings),
        M.served("pg", 3, kind: "StatefulSet"))
    }
    let inside = try pooled("0:pg-0.pg:5432,1:pg-1.pg:5432")
    try assertValues(
      inside,
      [
        "services.pgpool.dependsOn": "[pg]", "services.pg.replication": "primary",
        "services.3": nil,
      ])
    XCTAssertEqual(inside.warnings, [])
    try assertValues(pooled("0:x.example.com:5432"), ["services.pgpool.dependsOn": "[pgpool-db]"])
  }

  func testNoCallerIsGuessedToNeedAStandby() throws {
    for (product, prefix) in [("mariadb", ""), ("mariadb", "web-"), ("redis", "web-")] {
      let (primary, image) = ("\(prefix)\(product)-primary", "image: \(product), ")
      for follows in ["", M.env(["MASTER_HOST": primary])] {
        let stores =
          M.served(primary, 1, kind: "StatefulSet", container: image)
          + M.served(
            "\(prefix)\(product)-secondary", 1, kind: "StatefulSet", container: image + follows)
        let callers = [M.env(["HOST": primary])] + (follows.isEmpty ? [] : [""])
        for names in callers {
          try assertValues(
            M.application(web(names + wholeSecret), stores),
            ["services.web.dependsOn": "[\(primary)]"])
        }
      }
    }
  }

  func testAboveTheLimitTheServicesThatCallsReachAreKept() throws {
    let crowd = (0..<105).map { M.served("s\($0)", 3) }.joined()
    let chain =
      M.served("zapi", 1, container: M.env(["DB_HOST": "zdb"]))
      + M.served("zdb", 1, kind: "StatefulSet")
    let result = try M.application(crowd, web(M.env(["API_HOST": "zapi"])), chain)
    try assertValues(result, ["services.zapi.dependsOn": "[zdb]"])
    assertWarns(result, "8 workloads beyond the limit of 100, which no known call reaches")
    let exposed = crowd.replacing("spec: { selector", with: "spec: { type: NodePort, selector")
    let full = try M.application(exposed, web(M.env(["API_HOST": "zapi"])), chain)
    try assertValues(full, ["services.zapi.dependsOn": "[zdb]"])
    assertWarns(full, "although calls reach them")
  }

  func testAManifestWithoutALastLineBreakIsWhole() throws {
    let text = web("") + "---\nkind: ConfigMap\nmetadata:\n  name: last"
    XCTAssertEqual(try M.application(text).warnings, [])
  }
}
