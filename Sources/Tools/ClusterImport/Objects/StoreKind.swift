/// The kind of a database, a cache or a message broker, which decides how import replicates it.
enum StoreKind {
  /// An SQL database with one primary, or a database whose product is unknown.
  case primary
  /// An SQL or wide-column database that needs a majority of its replicas.
  case quorum
  /// A document database, which needs a majority too.
  case document
  /// A search engine, an object store or a coordination service. It needs a majority too, but an
  /// application keeps its records elsewhere.
  case auxiliary
  case cache
  case broker

  /// The words that name a database without naming its product.
  private static let genericWords: Set<String> = ["db", "database"]
  /// The kind of each product. Never iterated.
  private static let products: [String: StoreKind] = [
    "postgres": .primary, "postgresql": .primary, "mysql": .primary, "mariadb": .primary,
    "timescaledb": .primary, "mssql": .primary, "clickhouse": .primary, "dynamodb": .primary,
    "documentdb": .primary,
    "mongo": .document, "mongodb": .document, "cockroach": .quorum, "cockroachdb": .quorum,
    "xtradb": .quorum, "yugabyte": .quorum, "cassandra": .quorum, "scylla": .quorum,
    "couchdb": .document, "neo4j": .quorum,
    "elasticsearch": .auxiliary, "opensearch": .auxiliary, "minio": .auxiliary,
    "zookeeper": .auxiliary, "redis": .cache, "valkey": .cache, "memcached": .cache,
    "rabbitmq": .broker, "kafka": .broker, "nats": .broker,
  ]

  /// Returns whether `word` is the name of a product, or another word for a database.
  static func isNamed(by word: String) -> Bool {
    products[word] != nil || genericWords.contains(word)
  }

  /// Creates the kind of the last product that `words` name, as "kafka-zookeeper" is a ZooKeeper;
  /// nil if they name none.
  init?(productIn words: [String]) {
    guard let kind = words.compactMap({ Self.products[$0] }).last else { return nil }
    self = kind
  }

  /// Creates the kind of a workload that is known to be a store. Its image decides before its name.
  init(name: String, _ configuration: PodConfiguration) {
    let (image, name) = (configuration.image.words, name.words)
    let kind =
      Self(productIn: image) ?? Self(productIn: name) ?? (image == ["etcd"] ? .auxiliary : .primary)
    // Galera makes MySQL and MariaDB a cluster that needs a majority.
    let isGalera =
      (image + name).contains("galera")
      || configuration.values.contains { "\($0.name) \($0.text)".words.contains("wsrep") }
    self = kind == .primary && isGalera ? .quorum : kind
  }

  /// Whether it can be the database of an application, such as the one that a Secret hides.
  var holdsRecords: Bool { self == .primary || self == .quorum || self == .document }

  /// The value of the scenario key `replication` for several replicas; nil if each answers alone.
  var replication: String? {
    switch self {
    case .primary: "primary"
    case .quorum, .document, .auxiliary: "quorum"
    case .cache, .broker: nil
    }
  }
}
