import FedsimJSON

/// What a workload is for, as far as its name, its image and its labels tell.
enum WorkloadRole {
  case application
  /// A database, a cache or a message broker, which users never call.
  case database
  /// A connection pooler, which passes calls on to a database.
  case pooler
  /// An ingress controller or a gateway.
  case proxy
  case loadGenerator
  /// A worker or a controller, which is taken to be called only if something names it.
  case background
  /// Monitoring and other tools, without which a call still succeeds.
  case tool

  /// The labels by which the pods of a Gateway name it.
  static let gatewayLabels: [String] = [
    "gateway.networking.k8s.io/gateway-name", "gateway.envoyproxy.io/owning-gateway-name",
  ]

  /// The words with which the name of a database's client may go on, as in "mongo-express".
  private static let clients: Set<String> = [
    "api", "app", "admin", "ui", "web", "frontend", "client", "express", "commander", "insight",
    "service", "producer", "rest",
  ]
  /// The words that an image adds to the name of a database, as in "mariadb-galera".
  private static let editions: Set<String> = [
    "galera", "repmgr", "cluster", "server", "community", "percona", "sharded", "ha",
  ]
  private static let proxies: Set<String> = [
    "ingress", "ingressgateway", "traefik", "gateway", "envoy", "contour", "haproxy", "kong",
    "emissary", "apisix",
  ]
  private static let workers: Set<String> = [
    "worker", "workers", "consumer", "cron", "scheduler", "sidekiq", "celery", "operator",
    "admission", "webhook", "defaultbackend", "backup", "repo",
  ]
  private static let generators: Set<String> = [
    "loadgen", "loadgenerator", "loadtest", "loadtester", "locust", "k6", "jmeter", "fortio",
    "vegeta", "bot", "simulator",
  ]
  private static let generatorNames: [String] = [
    "load-gen", "load-test", "traffic-gen", "virtual-customer", "virtual-user", "virtual-worker",
  ]
  private static let tools: Set<String> = [
    "prometheus", "grafana", "alertmanager", "jaeger", "zipkin", "otelcol", "loki", "tempo",
    "kiali", "istiod", "argocd", "statsd", "kibana", "jenkins", "vault", "pgadmin", "pgadmin4",
    "adminer", "phpmyadmin", "longhorn",
  ]
  private static let toolNamespaces: Set<String> = [
    "argocd", "cert-manager", "flux-system", "istio-system", "karpenter", "monitoring",
    "observability", "linkerd", "cnpg-system", "kubernetes-dashboard", "logging",
  ]

  init(_ id: ObjectName, image: String, labels: JSONNode) {
    let (name, program) = (id.name.words, image.words)
    func hasAny(_ words: Set<String>) -> Bool { (name + program).contains(where: words.contains) }
    let isGateway =
      Self.gatewayLabels.contains { labels[$0] != nil }
      || id.namespace == "openshift-ingress" && name.first == "router"
    // The controller of Envoy Gateway only configures the proxies.
    let isHelper = name.contains(where: Self.workers.contains) || labels["control-plane"] != nil
    let isClient =
      name.contains(where: Self.clients.contains) && !StoreKind.isNamed(by: name.last ?? "")
    // A tool's name comes first, whereas an application may mention one, as "orders-with-jaeger".
    func namesTool(_ words: [String]) -> Bool {
      if words.last == "exporter" { return true }
      guard let first = words.first, Self.tools.contains(first) else { return false }
      return !words.contains(where: ["api", "service", "app"].contains)
    }
    let isCollector = ["otel-collector", "opentelemetry-collector"].contains {
      id.name.contains($0)
    }
    let isTool = namesTool(name) || namesTool(program) || isCollector
    let isGenerator =
      hasAny(Self.generators) || name == ["load"]
      || Self.generatorNames.contains { id.name.contains($0) }
    let namesDatabase = (name + program.prefix(1)).contains(where: StoreKind.isNamed)
    let product = program.filter { !Self.editions.contains($0) }
    let runsStore = product.count == 1 && (StoreKind.isNamed(by: product[0]) || product == ["etcd"])
    if isGateway {
      self = .proxy
    } else if isGenerator {
      self = .loadGenerator
    } else if hasAny(["pgbouncer", "pgpool", "proxysql", "pooler"])
      || namesDatabase && hasAny(["haproxy", "proxy"])
    {
      self = isHelper ? .background : .pooler
    } else if isHelper, !isTool {
      self = .background
    } else if runsStore
      || namesDatabase && !isClient && !isTool && !program.contains(where: Self.clients.contains)
    {
      self = .database
    } else if isTool {
      self = .tool
    } else if name.contains(where: Self.proxies.contains) {
      self = .proxy
    } else {
      self = Self.toolNamespaces.contains(id.namespace) ? .tool : .application
    }
  }
}
