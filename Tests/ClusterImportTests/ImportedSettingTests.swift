import FedsimClusterImport
import XCTest

/// The settings of databases and autoscalers are applied, or named as ignored.
final class ImportedSettingTests: XCTestCase {
  private typealias M = Manifests

  private func web(_ container: String) -> String {
    M.served("web", container: container, isExposed: true)
  }

  private func secret(_ name: String) -> String {
    "env: [{ name: DB_URL, valueFrom: { secretKeyRef: { name: \(name), key: uri } } }], "
  }

  func testEachOperatorsDatabaseGetsItsReplication() throws {
    let cloudNative = M.object(
      "Cluster", "pg", "spec: { instances: 3, failoverDelay: 5, minSyncReplicas: 1 }",
      api: "postgresql.cnpg.io/v1")
    let extra = M.object("Service", "extra", "spec: { selector: { cnpg.io/cluster: pg } }")
    for container in [M.env(["HOST": "pg-rw"]), M.env(["HOST": "extra"]), secret("pg-app")] {
      let result = try M.application(web(container), cloudNative, extra)
      try assertValues(
        result,
        [
          "services.0.dependsOn": "[pg]", "services.1.replicas": "3",
          "services.1.replication": "primary",
          "services.1.synchronous": "true", "services.1.failoverTime": "15s",
        ])
      XCTAssertEqual(result.warnings, [])
      XCTAssertFalse(result.callTree.joined().contains("guessed"))
    }
    let zalando = M.object(
      "postgresql", "pg",
      "spec: { numberOfInstances: 2, patroni: { ttl: 60, failsafe_mode: true } }")
    try assertValues(
      M.application(web(secret("web.pg.credentials.postgresql.acid.zalan.do")), zalando),
      ["services.1.replication": "lock", "services.1.patroni": "{failsafeMode:true,ttl:60s}"])
    let adjusted = [
      "20": "ttl:20s,loopWait:1s,retryTimeout:9s", "5": "ttl:20s,loopWait:1s,retryTimeout:9s",
      "25": "ttl:25s,loopWait:5s",
    ]
    for (ttl, timers) in adjusted {
      try assertValues(
        M.application(web(""), zalando.replacing("60", with: ttl)),
        ["services.1.patroni": "{failsafeMode:true,\(timers)}"])
    }
    assertWarns(
      try M.application(web(""), zalando.replacing("60", with: "soon")), "Patroni's timers")
    let twoStandbys = "synchronous_mode: true, synchronous_node_count: 2"
    assertWarns(
      try M.application(web(""), zalando.replacing("ttl: 60", with: twoStandbys)),
      "more than one synchronous replica")
  }

  func testTheStatefulSetsOfADatabaseAreOneServiceWithOrWithoutItsResource() throws {
    let label = "postgres-operator.crunchydata.com"
    let sets = ["pg-a-x", "pg-a-y"].map {
      M.workload(
        $0, 1, kind: "StatefulSet", labels: "\(label)/cluster: pg, \(label)/instance: \($0), ")
    }
    let others =
      M.workload("pg-repo-host", 1, kind: "StatefulSet", labels: "\(label)/cluster: pg, ")
      + M.object("Service", "pg-pods", "spec: { selector: { \(label)/cluster: pg } }")
    let resource = M.object("PostgresCluster", "pg", "spec: { instances: [{ replicas: 2 }] }")
    for parts in [sets.joined() + others, sets.joined() + others + resource, resource] {
      try assertValues(
        M.application(web(M.env(["PGHOST": "pg-primary.shop.svc"])), parts),
        [
          "services.0.dependsOn": "[pg]", "services.1.replicas": "2",
          "services.1.replication": "lock",
        ])
    }
    let pooler =
      M.workload("pg-pgbouncer", labels: "\(label)/cluster: pg, ") + M.service("pg-pgbouncer")
    let pooled = web(secret("pg-pguser-web").replacing("key: uri", with: "key: pgbouncer-uri"))
    try assertValues(
      M.application(pooled, pooler, resource),
      ["services.0.dependsOn": "[pg-pgbouncer]", "services.1.dependsOn": "[pg]"])
    let patroni =
      M.workload("pg", 3, kind: "StatefulSet", container: M.env(["PATRONI_KUBERNETES_LABELS": "x"]))
      + M.object("Service", "pg-main", "spec: { selector: { app: pg, role: master } }")
    let result = try M.application(web(M.env(["PGHOST": "pg-main"])), patroni)
    try assertValues(result, ["services.0.dependsOn": "[pg]", "services.1.replication": "lock"])
    XCTAssertEqual(result.warnings, [])
  }

  func testCloudNativePGsDurabilityIsAppliedAndOtherSettingsAreNamed() throws {
    func cluster(_ keys: String) throws -> ImportedScenario {
      try M.application(
        web(M.env(["HOST": "pg-rw"])),
        M.object("Cluster", "pg", "spec: { \(keys) }", api: "postgresql.cnpg.io/v1"))
    }
    let durabilities: KeyValuePairs<String, String?> = [
      "postgresql: { synchronous: { number: 1, dataDurability: preferred } }": "preferred",
      "postgresql: { synchronous: { number: 1 } }": nil, "maxSyncReplicas: 1": "preferred",
    ]
    for (keys, durability) in durabilities {
      try assertValues(
        cluster("instances: 3.0, " + keys),
        [
          "services.pg.replicas": "3", "services.pg.synchronous": "true",
          "services.pg.dataDurability": durability, "services.pg.synchronousStandby": "any",
        ])
    }
    let repeated = try cluster("instances: 2, maxSyncReplicas: 1, instances: 3")
    try assertValues(repeated, ["services.pg.replicas": "3", "services.pg.synchronous": "true"])
    assertWarns(repeated, "appears twice")
    let local = "postgresql: { parameters: { synchronous_commit: local } }"
    try assertValues(
      cluster("instances: 2, maxSyncReplicas: 1, " + local), ["services.pg.synchronous": nil])
    assertWarns(try cluster("instances: three"), "instances that is not a whole number")
    assertWarns(try cluster("affinity: { nodeSelector: { a: b } }"), "selection of nodes")
    assertWarns(try cluster("replica: { enabled: true }"), "standby of a database elsewhere")
  }

  func testAnAutoscalersSettingsAreAppliedOrNamed() throws {
    func scaled(_ keys: String, _ container: String = "") throws -> ImportedScenario {
      try M.application(
        web(container), M.autoscaler(of: "web", "minReplicas: 6, maxReplicas: 20, " + keys))
    }
    let high = "targetCPUUtilizationPercentage: 150"
    let limited = try scaled(high, "resources: { requests: { cpu: 250m }, limits: { cpu: 1 } }, ")
    try assertValues(limited, ["services.0.replicas": "6", "services.0.targetUtilization": "37%"])
    XCTAssertEqual(limited.warnings, [])
    let targets: KeyValuePairs<String, String> = [
      "requests: { cpu: 250m }, limits: { cpu: 1 }": "23%", "requests: { cpu: 250m }": "80%",
      "limits: { cpu: 1 }": "95%",
    ]
    for (resources, target) in targets {
      let result = try scaled("targetCPUUtilizationPercentage: 95", "resources: { \(resources) }, ")
      try assertValues(result, ["services.0.targetUtilization": target])
      XCTAssertEqual(result.assumptions.joined().contains("never adds a pod"), target == "95%")
    }
    assertWarns(
      try scaled("behavior: { scaleUp: { stabilizationWindowSeconds: 300 } }"), "behavior")
    assertWarns(
      try scaled("metrics: [{ pods: { metric: { name: requests } } }]"), "metric other than")
    let memory = try scaled("metrics: [{ resource: { name: memory } }]")
    try assertValues(memory, ["services.0.replicas": "6", "services.0.maxReplicas": nil])
    assertWarns(memory, "memory")
  }

  func testTheOperatorOfOpenShiftsAutoscalerIsNoAutoscaler() throws {
    try assertValues(
      M.application(M.workload("cluster-autoscaler-operator")), ["kubernetes.autoscaler": nil])
  }
}
