import FedsimText

extension Templates {
  /// The example below, ending with a comment for each declared key that it does not mention.
  static var annotated: String {
    let mentioned = Set(example.split(separator: "\"").map(String.init))
    let others = comments(on: ScenarioSchema.root, except: mentioned).map { "  " + $0 }
    return example.dropLast("}\n".count) + others.joined() + "}\n"
  }

  /// Returns the comment lines that describe the keys of `object` and of the objects below it.
  static func comments(on object: SchemaObject, except mentioned: Set<String>) -> [String] {
    object.fields(variant: nil).flatMap { field in
      let nested = field.type.objects.flatMap { comments(on: $0, except: mentioned) }
      if mentioned.contains(field.key) { return nested }
      let text = "\"\(field.key)\" in \(object.phrase): \(field.documentation)"
      return text.wrapped(to: 94).map { "// \($0)\n" } + nested
    }
  }

  private static let example: String = """
    // This scenario describes every key. Keys that conflict with it appear only in comments.
    // For an example with Kubernetes, run `fedsim new kubernetes`.
    // `fedsim explain <key>` gives the type, default and meaning of each key.
    {
      "$schema": "fedsim-scenario.schema.json",  // for completion in your editor
      "format": "fedsim.scenario/1",  // optional
      "title": "Every key of a scenario",
      "question": "Which settings can a scenario have?",
      // A published result to reproduce. `fedsim run FOLDER` reports which scenarios agree.
      "published": { "claim": "A write takes 9 ms.", "source": "a URL", "note": "Disk unknown." },
      "duration": "90s",  // simulated time; units: ns, us, ms, s, m, h
      "warmup": "10s",  // simulated, but excluded from measurements
      "seed": 1,
      "x-owner": "you",  // keys that start with x- are ignored

      // Catalog regions are named provider:name (aws, azure, gcp, ibm). A custom region needs a
      // nearby region, coordinates, or round-trip times (here, in "links" or in "matrix").
      "regions": [
        "aws:us-east-1",
        { "name": "aws:eu-west-1", "zones": 3, "interZone": "0.8ms", "intraZone": "0.2ms" },
        { "name": "lab", "near": "aws:eu-west-1", "rtt": "4ms", "zones": 1 },
        { "name": "reykjavik", "latitude": 64.15, "longitude": -21.94 },
        {
          "name": "ship",
          "rtt": {
            "aws:us-east-1": "600ms", "aws:eu-west-1": "620ms", "lab": "625ms", "reykjavik": "640ms"
          }
        }
      ],
      // "matrix": "rtt.csv",  // round-trip times in ms; the path is relative to this file

      // Defaults for all links. Entries in "links" override them.
      "network": { "jitter": "cloud-wan", "loss": "0%", "mode": "tcp", "window": "4MiB" },
      "links": [
        {
          "between": ["aws:us-east-1", "lab"],
          "rtt": "80ms", "jitter": "none", "bandwidth": "1Gbit/s", "window": "16MiB"
        },
        { "from": "ship", "to": "lab", "oneWay": "320ms", "loss": "0.5%", "mode": "datagram" },
        // Custom jitter, as [cumulative probability, multiple of the median delay] points.
        {
          "between": ["aws:eu-west-1", "ship"],
          "jitter": [[0, 0.9], [0.5, 1], ["99%", 1.5], [1, 3]]
        }
      ],

      // The etcd clusters.
      "groups": [
        {
          "name": "etcd",
          "members": { "aws:us-east-1": 2, "aws:eu-west-1": 2, "lab": 1 },  // voters per region
          "learners": { "reykjavik": 1 },  // non-voting members
          "leader": "aws:us-east-1",  // the region of the initial leader
          "preset": "etcd-3.6",  // see `fedsim list presets`
          "version": "3.6.14",  // the etcd release, which determines defaults and known bugs
          "heartbeat": "100ms",  // etcd --heartbeat-interval
          "electionTimeout": "1s",  // etcd --election-timeout
          "preVote": true,  // etcd --pre-vote
          "checkQuorum": true,  // a leader that loses contact with its quorum steps down
          // "readRetryReusesContext": true,  // ReadIndex retries as before etcd 3.5.28 and 3.6.9
          // WAL fsync latency: a profile from `fedsim list disks`, a fixed duration, or
          // [cumulative probability, duration] points. It can differ by region, as here.
          "disk": {
            "default": "cloud-ssd-fleet",
            "lab": "2ms",
            "aws:us-east-1": [[0, "0.3ms"], [0.5, "1ms"], [0.99, "8ms"], [1, "40ms"]]
          },
          "diskThroughput": "200MB/s",  // shared by the WAL, the backend database and snapshots
          // "dedicatedWalDisk": true,  // etcd --wal-dir on a separate disk
          // "sharedProcessors": 2,  // all members run on one machine with two CPU cores
          "processing": {
            "request": "30us", "message": "15us",  // CPU time per client request and peer message
            "clientHop": "0s", "peerHop": "0s",  // delay in gRPC and the network stack
            "hopSpread": [[0, 0.8], [0.9, 1.2], [1, 3]],  // the jitter of those two delays
            "walWrite": "0s",  // writing a batch to the WAL, excluding the fsync
            "wakeUp": "0s", "idleAfter": "0s",  // the wake-up time of a CPU that was idle
            "backendCommit": "0s",  // how long a backend commit blocks writes
            "apply": "0s",  // applying one committed entry
            "requestMegabyte": "8ms", "messageMegabyte": "2ms"  // extra time per megabyte of values
          },
          "snapshotEvery": 10000,  // etcd --snapshot-count
          "snapshotCatchUpEntries": 5000,  // log entries retained for slow followers
          "compactEvery": "5m",  // kube-apiserver --etcd-compaction-interval, or "never"
          "quota": "2GiB",  // etcd --quota-backend-bytes
          "requestTimeout": "7s"  // the server-side timeout of a client request
        },
        // Members can also be listed individually, each with its own zone or election timeout.
        {
          "name": "side",
          "members": [
            "lab", { "region": "aws:eu-west-1", "zone": 2, "electionTimeout": "3s" },
            "aws:eu-west-1"
          ],
          "compactEvery": "never"
        },
        // "perRegion" creates a cluster in each listed region, named after the region. Adding
        // "clusters": 4 creates four in each region, numbered from 1.
        {
          "name": "local", "perRegion": 3, "regions": ["aws:us-east-1", "aws:eu-west-1"],
          "labels": { "tier": "production" }  // a hub's "placement" can select clusters by label
        }
      ],

      "load": [
        // Open loop: operations start on schedule, even if earlier ones are still in flight.
        {
          "name": "writes",
          "from": "aws:eu-west-1",  // the clients' region
          "to": "etcd",  // the cluster that receives the requests
          "arrivals": { "poisson": "200/s" },
          "operation": "put",
          "keys": { "count": 10000, "choice": "zipf" },  // "exist": true creates them in advance
          "objects": "own",  // the keys of the clients' region; or "others", or "any"
          "resource": "ConfigMap",
          "namespace": "default",
          "valueSize": "1KiB",
          "timeout": "9s",  // the client timeout
          "keepAlive": "40s",  // close an unresponsive connection after this long
          "lostWithRegion": false  // true if the clients go down with their region
        },
        // A rate applies to each region, unless "split" divides it among the regions.
        {
          "name": "mixed",
          "from": "everywhere",
          "to": "nearest",
          "members": "roundRobin",  // member selection; or "nearest", "nearestOnly", "leader"
          "arrivals": { "fixed": "50/s" },
          "split": true,
          "mix": { "put": 20, "linearizableGet": 60, "serializableGet": 20 },  // relative weights
          "objects": "any",
          // What to do when a get would break read-your-writes; or "wait", or "askOwner".
          "session": "allowStale"
        },
        {
          "name": "ticks", "from": ["lab"], "to": "side", "member": "lab-a",
          "arrivals": { "every": "250ms" }, "during": ["10s", "70s"],
          "failover": false  // true switches to another cluster on failure; needs "conflicts"
        },
        // Closed loop: each client waits for its response, then pauses for the think time.
        {
          "name": "audit", "from": "lab", "to": "etcd",
          "clients": 4, "think": "50ms", "operation": "linearizableGet",
          "sequentialRequests": 3  // each operation consists of three dependent requests
        },
        // An update is a read followed by a compare-and-swap, which is retried on a conflict.
        {
          "name": "controllers", "from": "everywhere", "to": "etcd",
          "arrivals": { "poisson": "5/s" }, "operation": "update", "objects": "any"
        },
        {
          "name": "bulk", "from": "lab", "to": "etcd", "arrivals": { "poisson": "5/s" },
          "mix": { "txn": 6, "linearizableRange": 2, "serializableRange": 2 },
          "txn": { "puts": 10 },  // keys written by each transaction
          "range": { "keys": 100, "limit": 50 }  // keys in the range, and the most to return
        },
        // In the next two loads, each client keeps a lease or a watch open for the whole run.
        {
          "name": "nodes", "from": "aws:eu-west-1", "to": "etcd", "clients": 20,
          "operation": "lease", "lease": { "ttl": "10s", "keys": 1 }
        },
        {
          "name": "watchers", "from": "everywhere", "to": "etcd", "clients": 2,
          "operation": "watch", "objects": "any",
          "watch": {
            "processing": "100us",  // the client's time per event
            "progressEvery": "10m", "requireLeader": true, "previousValue": false
          }
        },
        // "resolve" looks up a service, and "call" also sends a request to one of its endpoints.
        {
          "name": "lookups",
          "from": "aws:eu-west-1",
          "to": "aws:eu-west-1",
          "arrivals": { "poisson": "20/s" },
          "operation": "resolve",
          "service": "web"
        },
        {
          "name": "visitors", "from": "everywhere", "arrivals": { "poisson": "20/s" },
          // "request": "shop.example/cart/7",  // the host and path, if the service is an Ingress
          // "addresses": 20,  // client IP addresses, if the service has session affinity
          // "endpointCluster": "aws:us-east-1",  // call only the endpoints in this cluster
          "operation": "call", "service": "shop", "timeout": "2s"
        }
        // A load with "manualEdit": true changes replicated copies directly, which causes drift.
      ],

      "federation": {
        // Or "broker", "snapshotDiff", "gossip", "naiveMirror", "hubPull", "hubPush", "none".
        "strategy": "peerWatch",
        // "preset": "karmada-pull",  // a real system's defaults; see `fedsim list federations`

        // These keys apply to the strategies with a hub, "hubPull" and "hubPush":
        // "hub": "etcd",  // by default, the first cluster
        // "placement": {
        //   "clusters": 2, "regions": 2,  // place each object in two clusters in two regions
        //   "only": ["aws:us-east-1", "aws:eu-west-1"],  // the eligible clusters, by name
        //   "labels": { "tier": "production" },  // the eligible clusters, by label
        //   "prefer": ["aws:eu-west-1"],  // choose these clusters first
        //   "wave": 1, "soak": "5m",  // roll out to one cluster at a time, 5 minutes apart
        //   "division": "divided",  // split a service's replicas; or "aggregated", "duplicated"
        //   "weights": { "aws:eu-west-1": 2 },  // each cluster's share of the replicas
        //   "capacity": { "aws:eu-west-1": 10 },  // the maximum number of pods per service
        //   "deletion": "foreground",  // delete the copies first; or "background", "orphan"
        //   "deletionGrace": "10m",  // how long an unreachable cluster can block a deletion
        //   "correctDrift": false,  // do not revert manual edits to copies
        //   "overrides": [{ "clusters": ["aws:eu-west-1"], "extraBytes": "2kB" }]
        // },
        // "controllers": {
        //   "workers": 5,  // objects reconciled concurrently
        //   "calls": "40/s",  // the rate limit on requests to another cluster
        //   "writes": "40/s",  // the rate limit on writes to the controller's own cluster
        //   "retry": { "min": "5ms", "max": "1000s" }, "resetBackoffOnReconnect": false,
        //   "reportEvery": "10s"  // how often agents report status to the hub
        // },
        // "health": "karmadaPull",  // the health check that marks a member cluster NotReady
        // "evictAfter": "60s",  // move its workloads this long after it becomes NotReady
        // "failbackAfter": "10m",  // move them back after it has been healthy for this long
        // "fenceAfter": "40s",  // alternatively, it stops them after this long without the hub

        // "conflicts": "lastWriter",  // without a hub, lets every cluster write every object
        // "clocksAhead": { "aws:eu-west-1": "300ms" },  // clock skew
        // Replicate the objects of a kind, a namespace or both only to the listed clusters:
        // "share": [{ "resource": "Secret", "namespace": "payments", "with": ["aws:us-east-1"] }],
        "services": [
          {
            "name": "web",
            "namespace": "default",
            // "ports": { "aws:us-east-1": 8080 },  // if ports conflict, the oldest export wins
            // "exportedAt": { "aws:us-east-1": "20s" },  // when each cluster exports the service
            // "headless": true,  // clients resolve pod addresses and cache them for "nameTTL"
            // "affinity": "3h",  // the timeout of session affinity by client IP
            "endpoints": { "aws:us-east-1": 3, "aws:eu-west-1": 2 }  // ready endpoints per cluster
          },
          { "name": "shop", "externalName": "web" },  // an alias for another service
          { "name": "database", "externalEndpoints": ["aws:us-east-1"] }  // outside any cluster
          // A service whose pods a hub schedules:
          // { "name": "cart", "replicas": 4, "volumes": false, "startTime": "5s" }
          // An Ingress:
          // { "name": "ingress", "endpoints": { "aws:us-east-1": 2 },
          //   "routes": [{ "host": "shop.example", "path": "/cart", "service": "web" }] }
        ],
        "endpointChoice": "nearest",  // or "localFirst", "locality", "all", "ambassador"
        "staleEndpoints": "keep",  // "withdraw" removes the endpoints of unreachable clusters
        "nameTTL": "5s",  // the DNS TTL of service names
        "backoff": { "min": "800ms", "max": "60s" },  // the delay before a broken watch is reopened
        "batchLimit": 128,  // the maximum number of replicated changes per transaction
        "streamDeadAfter": "45s",  // the time until an unresponsive watch is considered broken
        "bookmarkEvery": "60s",  // the interval between bookmarks on an idle watch
        // "watchers": 1000,  // nodes per cluster that each watch every other cluster
        // "listEvery": "1s",  // the minimum interval between full lists, for "snapshotDiff"
        "compareEvery": "5m"  // how often copies are compared with the originals, or "never"
      },

      // A fault starts "at" a time or "when" an event occurs. "for" sets its duration.
      "faults": [
        { "id": "cut-ship", "at": "20s", "for": "10s", "kind": "partition", "isolate": "ship" },
        {
          "at": "25s", "for": "5s", "kind": "partition",
          "from": "lab", "to": ["reykjavik"], "oneWay": true, "refuse": false
        },
        {
          "at": "35s", "for": "5s", "kind": "linkDelay",
          "between": ["aws:us-east-1", "aws:eu-west-1"], "rtt": "120ms"
        },
        {
          "at": "40s", "for": "5s", "kind": "linkLoss",
          "from": "lab", "to": "aws:eu-west-1", "loss": "2%"
        },
        { "at": "45s", "for": "2s", "kind": "pause", "target": "etcd/us-east-1b" },
        {
          "at": "50s", "for": "300ms", "every": "2s", "times": 3,  // a fault that repeats
          "kind": "linkLoss", "from": "etcd/lab-a", "to": "etcd/us-east-1a", "loss": "50%"
        },
        {
          "at": "48s", "for": "5s", "kind": "slowDisk",
          "target": "leader", "group": "etcd", "extra": "50ms"
        },
        { "at": "55s", "kind": "transferLeader", "target": "etcd/eu-west-1a" },
        {
          "when": { "leaderElected": 2, "group": "etcd" },  // when the second leader is elected
          "kind": "crash",
          "target": "etcd/leader",
          "restartAfter": "5s"
        },
        { "when": { "commitReached": 5000 }, "for": "3s", "kind": "crash", "target": "side/lab-a" },
        {
          "when": { "afterFault": "cut-ship", "delay": "50s" },
          "for": "10s", "kind": "regionLoss", "region": "reykjavik"
        },
        {
          "at": "60s", "for": "5s", "kind": "endpoints",
          "service": "web", "group": "aws:us-east-1", "ready": 0
        }
        // A cluster requests the objects that "share" withholds from it:
        // { "at": "60s", "kind": "unauthorized", "group": "aws:eu-west-1" }
      ],

      // Operator actions. Like a fault, a step starts "at" a time or "when" an event occurs.
      "steps": [
        {
          "id": "grow", "at": "22s", "do": "addLearner", "region": "lab", "group": "side",
          "startsAfter": "1s",  // the delay until the new member's process starts
          "timeout": "1m"  // the step fails if it has not finished by then
        },
        {
          "when": { "afterStep": "grow", "delay": "2s" },
          "do": "promoteMember", "target": "side/lab-b"
        },
        { "at": "62s", "do": "restart", "target": "side/lab-a", "downFor": "1s" },
        { "at": "70s", "do": "upgrade", "group": "side", "version": "3.6", "preVote": true }
        // Other actions: "addMember", "removeMember", "replaceMember", "transferLeader",
        // "destroy", "defragment", "saveSnapshot" and "disarmAlarm".
        // To write and read an object of your own: "put", "get" and "delete".
        // To discover a service in a federation: "export", "withdraw" and "resolve".
        // With a hub: "drainCluster", "uncordonCluster" and "changePlacement".
        // Without a federation: "forceNewCluster", and restoring a periodic backup:
        // { "at": "80s", "do": "restoreSnapshot", "savedEvery": "5m", "takes": "30s" }
      ],

      // Expectations are checked after the run. A limit is "below", "above", "atMost" or "atLeast".
      "expect": [
        {
          "metric": "client.write.latency", "stat": "p90",
          "where": { "load": "writes" }, "below": "2s"
        },
        {
          "metric": "client.okRatio",
          "atLeast": "50%",
          "during": ["10s", "60s"],
          "minSamples": 100,  // with fewer samples, the expectation is undecided
          "level": "warn",  // warn instead of failing the run
          "acrossSeeds": "90% of seeds"  // or "every seed", or "median"
        },
        { "metric": "raft.elections", "stat": "max", "where": { "cluster": "etcd" }, "atMost": 20 },
        { "metric": "client.okRate", "above": "10/s" },
        { "invariant": "raft.state-machine-safety" },
        // "against" compares with another value from the same run. "ratioBelow", "ratioAbove",
        // "ratioAtMost" and "ratioAtLeast" limit the ratio; the other limits, the difference.
        {
          "metric": "client.write.latency", "stat": "p50", "where": { "load": "writes" },
          "against": { "where": { "load": "ticks" } }, "ratioAbove": 1
        },
        // "versus" limits the ratio to another scenario. Only `fedsim compare` checks it.
        {
          "versus": "three-regions", "metric": "client.write.latency", "stat": "p50",
          "ratioAtMost": 3
        }
      ],
      "strictLimits": false,  // true counts failures, and judges each region by itself
      "suppressWarnings": ["W201", "W216"]  // see `fedsim list codes`
    }

    """
}
