import FedsimClusterImport
import FedsimPlans
import FedsimScenarioFormat
import XCTest

/// What tables, configuration files, workloads and the lists of several clusters contribute.
final class InputFormatTests: XCTestCase {
  private typealias Files = ClusterFiles

  private func node(_ index: Int, _ zone: String, role: String = "worker") -> String {
    let labels =
      #""topology.kubernetes.io/zone": "\#(zone)", "node-role.kubernetes.io/\#(role)": """#
    return Files.node(index, labels: labels)
  }

  func testNoFormatLeaksANameAnAddressOrASecret() throws {
    for sample in Pastes.all {
      var input = ImportInput()
      try input.read(Array(sample.utf8), name: "file")
      let result = try ImportedScenario(input, assignments: [], interval: nil)
      let output = ([result.text, result.summary] + result.warnings + input.account).joined()
      XCTAssertFalse(output.contains("secret") || output.contains("10.9."), output)
      let diagnostics = ScenarioReader.read(bytes: Array(result.text.utf8), name: "s.json")
        .diagnostics
      XCTAssertEqual(diagnostics.filter { $0.code == .withoutEffect }.map(\.message), [], sample)
      try tree(result.text)
    }
  }

  func testTheDirectivesOfASystemdUnitAreNotTakenForDamagedLines() throws {
    let unit = """
      [Service]
      Type=notify
      ExecStart=/usr/local/bin/etcd \\
        --election-timeout=2500
      ; ExecStart=/usr/local/bin/etcd --election-timeout=9000
      Environment="DAEMON_ARGS=--heartbeat-interval=250"
      LimitNOFILE=40000

      """
    let result = try imported(unit)
    try assertValues(result, ["groups.0.electionTimeout": "2.5s", "groups.0.heartbeat": "250ms"])
    XCTAssertEqual(result.warnings.filter { $0.hasPrefix("file:") }, [])
    assertWarns(try imported(unit + "EnvironmentFile=/etc/etcd.env\n"), "import it too")
    assertWarns(try imported(unit + "ExecStart=/bin/etcd \\\n"), "flags may be missing")
    assertWarns(try imported(unit + "INTERVAL=250\n"), "wrapped or cut")
    assertWarns(try imported(unit.replacing("etcd \\", with: "etcd")), "systemd ignores")
    try checkDropIns(of: unit)
    try checkVariablesThatAreAssignedAgain()
  }

  /// The referee is systemd.exec(5): a later assignment wins, and an empty one resets the list.
  private func checkVariablesThatAreAssignedAgain() throws {
    let (timeout, heartbeat) = ("groups.0.electionTimeout", "groups.0.heartbeat")
    let header = "# /etc/systemd/system/etcd.service.d/override.conf\n[Service]\n"
    let later = "Environment=ETCD_ELECTION_TIMEOUT=5000\n"
    for variables in [
      "ETCD_ELECTION_TIMEOUT=2000\nEnvironment=ETCD_HEARTBEAT_INTERVAL=200",
      "\"ETCD_ELECTION_TIMEOUT=2000\" \\\n  'ETCD_HEARTBEAT_INTERVAL=200'",
      "ETCD_HEARTBEAT_INTERVAL=200 ETCD_ELECTION_TIMEOUT=\"2000\"",
    ] {
      let unit = "[Service]\nEnvironment=\(variables)\nExecStart=/usr/bin/etcd\n"
      for text in [unit + later, unit + header + later] {
        let result = try imported(text)
        try assertValues(result, [timeout: "5s", heartbeat: "200ms"])
        XCTAssertEqual(result.warnings.filter { $0.contains("differ") || $0.contains("file:") }, [])
      }
      let emptied = try imported(unit + header + "Environment=\n" + later)
      try assertValues(emptied, [timeout: "5s", heartbeat: "100ms"])
      // The units of two machines do not override each other.
      let twoMachines = try imported(unit + unit.replacing("2000", with: "5000"))
      try assertValues(twoMachines, [timeout: "2s"])
      assertWarns(twoMachines, "differ")
    }
    let flags = "Environment=\"ARGS=--election-timeout=2000 \\\n  --heartbeat-interval=200\"\n"
    let replaced = "[Service]\nExecStart=/usr/bin/etcd $ARGS\n" + flags + header
    let result = try imported(replaced + "Environment=\"ARGS=--election-timeout=5000\"\n")
    try assertValues(result, [timeout: "5s", heartbeat: "100ms"])
  }

  private func checkDropIns(of unit: String) throws {
    let timeout = "groups.0.electionTimeout"
    let override = "ExecStart=\nExecStart=/usr/bin/etcd --election-timeout=4000\n"
    try assertValues(try imported(unit + override), [timeout: "4s", "groups.0.heartbeat": "250ms"])
    // A command that has no flags of its own replaces the earlier one too.
    let stock = "ExecStart=\nExecStart=/usr/bin/etcd $DAEMON_ARGS\n"
    try assertValues(try imported(stock), [timeout: "1s"])
    try assertValues(
      try imported(unit.replacing("=250\"", with: "=50\"") + stock), [timeout: "1s"])

    let kubelet = """
      Environment="KUBELET_EXTRA_ARGS=--kube-api-qps=20"
      ExecStart=
      ExecStart=/usr/bin/kubelet $KUBELET_EXTRA_ARGS

      """
    for stockFile in ["KUBELET_EXTRA_ARGS=\n", "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.1\"\n"] {
      XCTAssertTrue(try imported(unit, stockFile).text.contains("2.5s"), stockFile)
    }
    let both = try imported(unit + kubelet)
    XCTAssertTrue(both.text.contains("2.5s"), both.text)
    XCTAssertFalse(both.warnings.joined().contains("no program is named"), "\(both.warnings)")
    XCTAssertFalse(try imported(kubelet).warnings.joined().contains("no program is named"))
  }

  func testTablesOfNodes() throws {
    let result = try imported(Pastes.nodeTable)
    try assertValues(
      result,
      [
        "kubernetes.controlPlane": "{aws:us-east-1:1,aws:us-west-2:1,aws:eu-west-1:1}",
        "kubernetes.nodes": "{aws:us-east-1:[0,2]}", "kubernetes.version": "1.30",
      ])
    assertWarns(result, "1 node is NotReady")
    XCTAssertTrue(result.text.contains("assumed: their taints are unknown; see kubectl get nodes"))
    try assertValues(
      imported(Pastes.wideTable, Pastes.statusTable),
      [
        "kubernetes.distribution": "k3s", "kubernetes.podsOnControlPlane": "true",
        "kubernetes.etcd.leader": "aws:us-west-2", "kubernetes.etcd.electionTimeout": "5s",
      ])
    try assertValues(
      imported("ip-10-9-0-1.eu-west-1.compute.internal Ready <none> 1d v1.29.3-eks-ae9a62a\n"),
      ["kubernetes.controlPlane": "managed:aws:eu-west-1", "kubernetes.distribution": "eks"])
  }

  func testTheFormsOfEtcdctlAgree() throws {
    let expected = try imported(Files.nodes, Files.members, Files.status).text
    for forms in [
      Pastes.memberTable + Pastes.statusTable + Pastes.healthTable,
      Pastes.simple(Pastes.memberRows + Pastes.statusRows) + Pastes.healthLines,
    ] {
      XCTAssertEqual(try imported(Files.nodes, forms).text, expected)
    }
    let sick = try imported(Pastes.healthLines.replacing("2:2379 is ", with: "2:2379 is un"))
    try assertValues(sick, ["groups.0.members": "{site-1:3}"])
    assertWarns(sick, "unhealthy")
    try assertValues(
      imported(
        "secret_1:2379, a1, 3.6.4, 3.6.0, 25 MB, 20 MB, 20%, 8.6 GB, true, false, 4, 9, 9\n"
      ),
      ["groups.0.quota": "8GiB", "groups.0.version": "3.6.4"])
  }

  func testConfigurationFiles() throws {
    let kubeadm = try imported(Pastes.kubeadm)
    try assertValues(
      kubeadm,
      [
        "kubernetes.version": "1.31", "kubernetes.toleration": "45s", "kubernetes.seats": "1000",
        "kubernetes.nodeGrace": "1.5m", "kubernetes.calls": "60/s",
        "kubernetes.etcd.version": "3.5.9", "kubernetes.etcd.heartbeat": "200ms",
        "kubernetes.etcd.electionTimeout": "2s", "kubernetes.etcd.quota": "4GiB",
      ])
    assertWarns(kubeadm, "no key for it: kube-controller-manager --node-monitor-period")
    try assertValues(
      imported(Pastes.k3s),
      [
        "kubernetes.distribution": "k3s", "kubernetes.podsOnControlPlane": "false",
        "kubernetes.etcd.heartbeat": "250ms", "kubernetes.taintEvery": "2s",
        "kubernetes.election.leaseDuration": "1m", "kubernetes.maxPods": "20",
        "kubernetes.podsPerNode": "20", "kubernetes.calls": nil, "kubernetes.kubeletCalls": nil,
      ])
    try assertValues(imported(Pastes.k3s, Pastes.wideTable), ["kubernetes.podsPerNode": "0"])
    try assertValues(imported(Pastes.rke2), ["kubernetes.distribution": "rke2"])
    try assertValues(
      imported(Pastes.talos, Pastes.talosPatch, Pastes.kubelet),
      [
        "kubernetes.version": "1.28", "kubernetes.kubeletCalls": "25/s", "kubernetes.calls": "40/s",
        "kubernetes.podsOnControlPlane": "true", "kubernetes.etcd.electionTimeout": "3s",
        "kubernetes.maxPods": "250", "kubernetes.nodeStatusEvery": "1m",
      ])
  }

  func testManifestsAndCommandLines() throws {
    let result = try imported(Pastes.manifests.joined())
    try assertValues(
      result,
      [
        "kubernetes.version": "1.32", "kubernetes.etcdServers": "all", "kubernetes.events": "false",
        "kubernetes.etcd.compactEvery": "10m", "kubernetes.calls": "75/s",
      ])
    assertWarns(result, "kube-scheduler --kube-api-qps", "--leader-elect-retry-period is ignored")
    let lines = try imported(
      "root 7 /usr/bin/kubelet --kube-api-qps 9\nk3s server --etcd-arg=snapshot-count=secret \\\n"
        + " --kube-controller-manager-arg node-monitor-grace-period=20s\n")
    try assertValues(lines, ["kubernetes.kubeletCalls": "9/s", "kubernetes.nodeGrace": "20s"])
    assertWarns(lines, "--snapshot-count is ignored, because it is not a number")
    assertWarns(try imported("--kube-api-qps=9\n"), "no program is named")
  }

  func testZonesRolesAndSharedAddressesAreKept() throws {
    let machines = (0..<3).map { node($0, Files.regions[$0] + "b", role: "master") }
    let workers = (3..<7).map { node($0, $0 == 3 ? "us-east-1b" : "us-east-1a") }
    let list = Files.list(machines + workers + [node(7, "us-east-2a", role: "etcd")])
    let tainted = list.replacing("\"spec\": {", with: #""spec": {"taints": [{"key": "a"}], "#)
    try assertValues(
      imported(
        tainted.replacing(/10\.9\.0\.\d/, with: "10.9.0.4").replacing(
          "/master\": \"\"", with: "/master\": \"\", \"node-role.kubernetes.io/etcd\": \"\"")),
      [
        "kubernetes.controlPlane": "{aws:us-east-1:1,aws:us-west-2:1,aws:eu-west-1:1}",
        "kubernetes.etcdOnly": "{aws:us-east-2:1}", "kubernetes.nodes": "{aws:us-east-1:[1,3]}",
        "kubernetes.podsOnControlPlane": "false",
      ])
    let compact = Files.list(machines).replacing(
      "\"labels\": {", with: #""labels": {"node.openshift.io/os_id": "rhcos", "#)
    try assertValues(
      imported(compact),
      ["kubernetes.distribution": "openshift", "kubernetes.podsOnControlPlane": "true"])
  }

  func testAPeersOutageChangesNeitherRatesNorRoundTrips() throws {
    let expected = try imported(Pastes.scrape(of: 0)).text
    XCTAssertEqual(try imported(Pastes.scrape(of: 0, outage: 9_000)).text, expected)
    XCTAssertEqual(try imported(Pastes.scrape(of: 0, outage: 9_000, isZero: true)).text, expected)
    assertWarns(
      try imported(Pastes.scrape(of: 0).replacing("seen_total 2", with: "seen_total 40")),
      "40 leader changes in 1.0 days")
  }

  func testFilteredScrapesKeepTheirMembersInAnyOrder() throws {
    let scrapes = (0..<3).map { member in
      Pastes.scrape(of: member).split(separator: "\n").filter { $0.contains("round_trip") }
        .map { $0 + "\n" }.joined()
    }
    for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
      let result = try imported(order.map { scrapes[$0] }.joined())
      try assertValues(result, ["groups.0.members": "{site-1:1,site-2:1,site-3:1}"])
      XCTAssertFalse(result.text.contains("not measured"))
    }
  }

  func testWorkloadsBecomeServices() throws {
    let result = try imported(Files.nodes, Pastes.application)
    try assertValues(
      result,
      [
        "services.0": "{name:front,replicas:9,spread:hard,routing:zone,globalBalancer:dns}",
        "services.2": "{name:service,replicas:1}",
        "services.1": "{name:etcd,replicas:3,volumes:true,regions:[aws:eu-west-1]}",
        "services.3": nil, "load.0.service": "front",
      ])
    assertWarns(result, "1 workload in a namespace of the system", "sessionAffinity: ClientIP")
  }

  func testEachNodeListIsACluster() throws {
    let other = Files.list((10..<12).map { node($0, "ap-south-1a") }).replacing(
      ".31.4", with: ".31.4-eks-1")
    let fleet = try imported(
      Files.nodes, Pastes.application, other, Pastes.application, Files.members)
    try assertValues(
      fleet,
      [
        "kubernetes.1.distribution": "eks", "kubernetes.1.controlPlane": "managed:aws:ap-south-1",
        "kubernetes.1.nodes": "{aws:ap-south-1:2}",
        "services.0.endpoints": "{cluster-1:9,cluster-2:9}",
      ])
    XCTAssertFalse(fleet.warnings.contains { $0.contains("put each file") })
    assertWarns(
      try imported(Files.nodes, other, Pastes.application), "cluster-2: 'file' is taken to describe"
    )
    XCTAssertEqual(try imported(Files.nodes, Files.nodes).text, try imported(Files.nodes).text)
    let tables = ["a", "b"].map { "NAME STATUS ROLES AGE VERSION\n\($0) Ready master 1d v1.30.1\n" }
    let regions = Files.regions.prefix(2).map { RegionAssignment(key: nil, region: "aws:" + $0) }
    try assertValues(
      imported(tables.joined(), regions: regions),
      ["kubernetes.1.controlPlane": "{aws:us-west-2:1}"])
  }
}
