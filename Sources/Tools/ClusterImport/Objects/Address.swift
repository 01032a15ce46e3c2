/// The name of a variable, a flag or a key, and what it says about its value.
struct ValueName {
  private let text: String

  init(_ name: some StringProtocol) { text = name.lowercased() }

  private func has(_ parts: String...) -> Bool { parts.contains { text.contains($0) } }
  private func ends(in parts: String...) -> Bool { parts.contains(where: text.hasSuffix) }

  /// Whether the value is a credential, the workload's own address, or one that no call waits for.
  var isIrrelevant: Bool {
    ends(in: "password", "passwd", "pass", "pwd", "secret", "token", "key", "user", "username")
      || has("origin", "redirect", "callback", "public", "no_proxy", "allowed", "cors", "advertise")
      || has("otel", "otlp", "zipkin", "jaeger", "trace", "tracing", "statsd", "sentry", "metrics")
  }

  var isOfAddress: Bool {
    has("host", "addr", "url", "uri", "endpoint", "server", "broker", "backend", "upstream")
      || has("seeds", "nodes", "target", "dsn", "connect", "conninfo", "source")
      || ends(in: "service", "svc") || text == "-h"
  }

  /// The kind of store that it mentions; nil for none.
  var store: StoreKind? {
    if has("redis", "valkey", "cache") { return .cache }
    if has("kafka", "rabbit", "amqp", "broker") { return .broker }
    if has("mongo") { return .document }
    let isSQL =
      has("database", "datasource", "postgres", "mysql", "mariadb", "jdbc", "connectionstrings")
      || text.hasPrefix("pg") || text.words.contains("db")
    return isSQL ? .primary : nil
  }

  /// Whether its value is the address of a database, or a connection string with one.
  var isOfDatabaseAddress: Bool { !isIrrelevant && isOfAddress && store?.holdsRecords == true }

  /// Whether its value is a host even if nothing in the input has that name. That is not the case
  /// for `DB_CONNECTION=mysql` or `DB_CONNECT_TIMEOUT=5s`.
  var endsInHost: Bool {
    ends(in: "host", "hosts", "hostname", "addr", "address", "server", "endpoint", "url", "uri")
      && !has("use_", "enable", "skip", "verify")
  }

  /// Returns whether a bare word as its value is a host, as in `DB_HOST=db` or `REDIS=redis`.
  func takesHost(_ word: String) -> Bool {
    isOfAddress && !ends(in: "_name", "-name", "type", "port", "scheme", "driver")
      || text.words == word.words
      // Database operators give their Services these suffixes.
      || store != nil && ["-rw", "-ro", "-primary"].contains(where: word.hasSuffix)
  }
}

/// A host that a value names. It holds no user name or password, and is never printed.
struct Address: Hashable {
  let host: String
  /// Whether it has a scheme or a port, which leave no doubt that it is an address.
  let isCertain: Bool
  /// The kind of store that its scheme, its port or its variable shows; nil for none.
  private(set) var store: StoreKind?

  /// The bytes of one value that are searched.
  private static let longestValue: Int = 65_536
  /// The stores by their URL schemes other than the names of products, and by their ports. Never
  /// iterated.
  private static let schemes: [String: StoreKind] = [
    "sqlserver": .primary, "oracle": .primary, "pgsql": .primary, "mysql2": .primary,
    "postgis": .primary, "rediss": .cache, "amqp": .broker, "amqps": .broker,
  ]
  private static let ports: [Int: StoreKind] = [
    1433: .primary, 1521: .primary, 3306: .primary, 5432: .primary, 26257: .quorum,
    27017: .document,
    6379: .cache, 6380: .cache, 11211: .cache, 5671: .broker, 5672: .broker, 9092: .broker,
  ]
  /// The schemes of files and of embedded databases, whose URLs have no host.
  private static let localSchemes: Set<String> = ["file", "sqlite", "sqlite3", "h2", "duckdb"]

  /// Returns the addresses in `value`, which is that of the variable or the file `name`.
  static func all(in value: String, of name: String) -> [Address] {
    guard !ValueName(name).isIrrelevant else { return [] }
    let text = String(decoding: value.utf8.prefix(longestValue), as: UTF8.self)
    let lines = text.split(whereSeparator: \.isNewline)
    return lines.flatMap { line -> [Address] in
      let words = line.filter { !"\"'`".contains($0) }.split(whereSeparator: \.isWhitespace)
      guard let first = words.first, !first.hasPrefix("#"), !first.hasPrefix("//") else {
        return []
      }
      var key = lines.count == 1 ? name : ""
      var found: [Address] = []
      for (index, word) in words.enumerated() {
        // A script waits for a host as in `nc -z db 5432`.
        let next = words.dropFirst(index + 1).first?.prefix { $0 != ";" }
        let port = key.hasPrefix("-") ? next.flatMap { UInt16($0) } : nil
        found += all(inWord: withoutCredentials(word) + (port.map { ":\($0)" } ?? ""), &key)
      }
      // A connection string of .NET or libpq has a host beside the name of a database.
      let isConnectionString = ["database=", "catalog=", "dbname="].contains {
        line.lowercased().contains($0)
      }
      if isConnectionString, !found.isEmpty, found.allSatisfy({ $0.store == nil }) {
        found[0].store = .primary
      }
      return found
    }.distinct
  }

  /// Removes a user name and a password, which may contain any separator.
  private static func withoutCredentials(_ word: Substring) -> String {
    guard let end = word.lastIndex(of: "@") else { return String(word) }
    let start =
      word[..<end].firstRange(of: "://")?.upperBound
      ?? word[..<end].firstIndex(of: "=").map(word.index(after:)) ?? word.startIndex
    return String(word[..<start] + word[word.index(after: end)...])
  }

  /// `key` is the name of the word's value, and becomes that of the next word's.
  private static func all(inWord word: String, _ key: inout String) -> [Address] {
    var found: [Address] = []
    var nextKey = word.hasSuffix(",") ? key : ""
    // The query of a URL names no host.
    let head = word.contains("://") ? word.prefix { $0 != "?" } : word[...]
    for part in head.split(whereSeparator: { ",;()[]{}<>|".contains($0) }) {
      var value = part
      while let sign = value.firstIndex(of: "="), !value[..<sign].contains("://") {
        key = String(value[..<sign])
        value = value[sign...].dropFirst()
      }
      if value.hasPrefix("tcp:"), !value.contains("://") { value = value.dropFirst(4) }
      if value.isEmpty || value.hasPrefix("-") || value.hasSuffix(":") {
        if !value.isEmpty { key = String(value.hasSuffix(":") ? value.dropLast() : value) }
        nextKey = key
      } else if var address = Address(value, of: ValueName(key)) {
        // The further hosts of a list are replicas of the same store.
        if found.contains(where: { $0.store == address.store }) { address.store = nil }
        found.append(address)
      }
    }
    key = nextKey
    return found
  }

  private init?(_ value: Substring, of key: ValueName) {
    guard !key.isIrrelevant else { return nil }
    let separator = value.firstRange(of: "://")
    let rest = (separator.map { value[$0.upperBound...] } ?? value).drop {
      separator != nil && $0 == "/"
    }
    let parts = rest.prefix { $0 != "/" }.split(separator: ":", omittingEmptySubsequences: false)
    let port = parts.count > 1 ? Int(parts[1]) : nil
    // Compact JSON has a key and a colon before the value.
    if separator == nil, parts.count > 1, port == nil, !parts[1].hasPrefix("$") {
      self.init(value.dropFirst(parts[0].count + 1).prefix(300), of: ValueName(parts[0]))
      return
    }
    let host = parts[0].lowercased()
    let isCertain = separator != nil || parts.count > 1 || host.contains(".svc")
    guard !host.isEmpty, host.count <= 253, isCertain || key.takesHost(host),
      host.allSatisfy({ $0.isLetter || $0.isNumber || "-.".contains($0) })
    else { return nil }
    let scheme = separator.map { String(value[..<$0.lowerBound]).words } ?? []
    guard !scheme.contains(where: Self.localSchemes.contains) else { return nil }
    self.init(host: host, isCertain: isCertain)
    store =
      StoreKind(productIn: scheme) ?? scheme.lazy.compactMap { Self.schemes[$0] }.first
      ?? port.flatMap { Self.ports[$0] } ?? store(behind: key, scheme: scheme)
  }

  init(host: String, isCertain: Bool = true) {
    self.host = host.lowercased()
    self.isCertain = isCertain
  }

  /// Returns the kind of store for an address whose scheme and port are those of no product.
  private func store(behind key: ValueName, scheme: [String]) -> StoreKind? {
    let labels = host.split(separator: ".")
    let isDomain =
      labels.count > 1 && (labels.count == 4 || labels[labels.count - 1].allSatisfy(\.isLetter))
    guard key.isOfAddress, isCertain || isDomain || key.endsInHost,
      scheme.allSatisfy(["tcp", "http", "https"].contains) || scheme.first == "jdbc",
      let kind = key.store
    else { return nil }
    // A variable such as DB_HOST can lead to a cache too.
    return StoreKind(productIn: host.words) == .cache || labels.dropFirst().contains("cache")
      ? .cache : kind
  }

  /// Whether it is the pod itself, or a value such as "true" or "5" that no host has.
  var isLocal: Bool {
    ["localhost", "127.0.0.1", "0.0.0.0", "true", "false"].contains(host) || Int(host) != nil
  }
}
