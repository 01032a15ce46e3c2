import Plans

extension Templates {
  static let annotated = """
    // A scenario with every key that fedsim knows.
    // Keys that start with x- are yours; "$schema" is for your editor.
    {
      "$schema": "fedsim-scenario.schema.json",
      "format": "fedsim.scenario/1",  // may be left out
      "title": "Every key of a scenario",
      "question": "What can be said?",
      // A figure to be found again: "fedsim run FOLDER" compares a folder of such scenarios.
      "published": { "claim": "a write takes 9 ms", "source": "a link", "note": "on what disk?" },
      "duration": "90s",  // units of time: ns, us, ms, s, m, h
      "warmup": "10s",  // simulated, not measured
      "seed": 1,
      "x-owner": "you",

      // Places. A catalogued region is provider:name (aws, azure, gcp, ibm). A name of your own
      // needs a neighbour, coordinates, or round trips: here, in "links" or in "matrix".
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
      // "matrix": "rtt.csv",  // round trips in ms between regions, in a file beside this one

      // How all links behave unless "links" says otherwise.
      "network": { "jitter": "cloud-wan", "loss": "0%", "mode": "tcp", "window": "4MiB" },
      "links": [
        {
          "between": ["aws:us-east-1", "lab"],
          "rtt": "80ms", "jitter": "none", "bandwidth": "1Gbit/s", "window": "16MiB"
        },
        { "from": "ship", "to": "lab", "oneWay": "320ms", "loss": "0.5%", "mode": "datagram" },
        // Jitter by points: probability, and multiple of the median delay.
        {
          "between": ["aws:eu-west-1", "ship"],
          "jitter": [[0, 0.9], [0.5, 1], ["99%", 1.5], [1, 3]]
        }
      ],

      "groups": [
        {
          "name": "etcd",
          "members": { "aws:us-east-1": 2, "aws:eu-west-1": 2, "lab": 1 },
          "learners": { "reykjavik": 1 },
          "leader": "aws:us-east-1",
          "preset": "etcd-3.6",  // etcd-3.5, etcd-3.5-small, openshift-slower, rancher, cozystack
          "version": "3.6.14",
          "heartbeat": "100ms",
          "electionTimeout": "1s",
          "preVote": true,
          "checkQuorum": true,
          // A profile, a fixed duration, points of probability and duration, or these by region.
          "disk": {
            "default": "cloud-ssd-fleet",
            "lab": "2ms",
            "aws:us-east-1": [[0, "0.3ms"], [0.5, "1ms"], [0.99, "8ms"], [1, "40ms"]]
          },
          "diskThroughput": "200MB/s",  // of log, backend and snapshots; "logDisk": true parts them
          // "sharedProcessors": 2 where all members run on one machine
          // "readRetryReusesContext": true as in etcd before 3.5.28 and 3.6.9
          "processing": {
            "request": "30us", "message": "15us", "clientHop": "0s", "peerHop": "0s",
            "hopSpread": [[0, 0.8], [0.9, 1.2], [1, 3]], "walWrite": "0s", "wakeUp": "0s",
            "idleAfter": "0s", "backendCommit": "0s", "apply": "0s",
            "requestMegabyte": "8ms", "messageMegabyte": "2ms"  // each megabyte of values
          },
          "snapshotEvery": 10000,
          "snapshotKeep": 5000,
          "compactEvery": "5m",  // or "never"
          "quota": "2GiB",
          "requestTimeout": "7s"
        },
        // Members one by one, with their zones.
        {
          "name": "side",
          "members": [
            "lab", { "region": "aws:eu-west-1", "zone": 2, "electionTimeout": "3s" },
            "aws:eu-west-1"
          ],
          "compactEvery": "never"
        },
        // A group in each of the regions, named after it: the clusters of a federation. With
        // "clusters": 4 there are four in each, numbered from 1.
        {
          "name": "local", "perRegion": 3, "regions": ["aws:us-east-1", "aws:eu-west-1"],
          "labels": { "tier": "production" }  // for a hub's "placement"
        }
      ],

      "load": [
        // Open loop: operations start on time, whatever became of those before.
        {
          "name": "writes",
          "from": "aws:eu-west-1",
          "to": "etcd",
          "arrivals": { "poisson": "200/s" },
          "operation": "put",
          "keys": { "count": 10000, "choice": "zipf" },  // "exist": true: from the beginning
          "objects": "own",
          "resource": "ConfigMap",
          "namespace": "default",
          "valueSize": "1KiB",
          "timeout": "9s",
          "keepAlive": "40s",  // as API servers; by default a dead member is left at once
          "lostWithRegion": false  // users outlive a lost region; true for programs that run there
        },
        // The rate is that of each region, unless it is split.
        {
          "name": "mixed",
          "from": "everywhere",
          "to": "nearest",
          "members": "inTurn",  // "nearest" that answers, "own": the nearest alone, "leader"
          "arrivals": { "fixed": "50/s" },
          "split": true,
          "mix": { "put": 20, "linearizableGet": 60, "serializableGet": 20 },
          "objects": "any",
          "session": "accept"  // or "wait", or "askOwner", when less is found than was seen
        },
        {
          "name": "ticks", "from": ["lab"], "to": "side", "member": "lab-a",
          "arrivals": { "every": "250ms" }, "during": ["10s", "70s"],
          "failover": false  // true: use another cluster when this one fails; needs "conflicts"
        },
        // Closed loop: each client waits for its answer, then thinks.
        {
          "name": "audit", "from": "lab", "to": "etcd",
          "clients": 4, "think": "50ms", "operation": "linearizableGet",
          "chain": 3  // requests, one after the other
        },
        // Guarded updates: a read, then a transaction that puts if nothing changed meanwhile.
        {
          "name": "controllers", "from": "everywhere", "to": "etcd",
          "arrivals": { "poisson": "5/s" }, "operation": "update", "objects": "any"
        },
        {
          "name": "bulk", "from": "lab", "to": "etcd", "arrivals": { "poisson": "5/s" },
          "mix": { "txn": 6, "linearizableRange": 2, "serializableRange": 2 },
          "txn": { "puts": 10 },  // in one transaction
          "range": { "keys": 100, "limit": 50 }
        },
        // Held all the time: leases kept alive, and watches.
        {
          "name": "nodes", "from": "aws:eu-west-1", "to": "etcd", "clients": 20,
          "operation": "lease", "lease": { "ttl": "10s", "keys": 1 }
        },
        {
          "name": "watchers", "from": "everywhere", "to": "etcd", "clients": 2,
          "operation": "watch", "objects": "any",
          "watch": {
            "processing": "100us",
            "progressEvery": "10m", "requireLeader": true, "previousValue": false
          }
        },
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
          "operation": "call", "service": "shop", "timeout": "2s"
        }
      ],

      "federation": {
        // Or "none", "broker", "snapshotDiff", "gossip", "naiveMirror", "hubPull", "hubPush". The
        // last two have a "hub": "etcd" (the first group unless named), and may have a "placement":
        // { "clusters": 2, "regions": 2, "prefer": ["aws:eu-west-1"], "only": ["etcd"] }, in which
        // "wave": 1, "soak": "5m" changes one cluster after the other, "deletion": "foreground"
        // keeps a deleted object until its copies are gone, "deletionGrace": "10m" at most, and
        // "correctDrift": false leaves alone what loads with "byHand": true change in copies, and
        // "overrides": [{ "clusters": ["etcd"], "adds": "2kB" }] makes some copies larger. Of a
        // service's "replicas" each cluster runs a part; "division": "aggregated" or "duplicated",
        // "weights": { "etcd": 2 } and "room": { "etcd": 10 } change that, and "labels":
        // { "tier": "production" } takes only clusters that have them. A hub
        // may also have "controllers": { "workers": 5, "calls": "40/s", "writes": "40/s", "retry":
        // { "min": "5ms", "max": "1000s" }, "forgetFailures": false, "reportEvery": "10s" }, and a
        // "health":
        // "karmadaPull", by which members are found to be gone; their objects move after
        // "evictAfter": "60s" and return "failbackAfter": "10m", or members stop them after
        // "fenceAfter": "40s" without the hub.
        // A hub has pods run for a service: { "name": "shop", "replicas": 4, "volumes": false,
        // "startTime": "5s" }.
        // Without a hub "conflicts": "lastWriter" lets every cluster write the same objects, and
        // "clocksAhead": { "aws:eu-west-1": "300ms" } sets a clock wrong.
        "strategy": "peerWatch",
        // "preset": "karmada-pull", "clustermesh" and others fill in what a system does by default.
        // "share": [{ "resource": "Secret", "namespace": "payments", "with": ["aws:us-east-1"] }]
        // keeps these from others; either key alone will do.
        "services": [
          {
            "name": "web",
            "namespace": "default",
            "endpoints": { "aws:us-east-1": 3, "aws:eu-west-1": 2 }
          },
          { "name": "shop", "externalName": "web" },  // leads to another service
          { "name": "database", "outside": ["aws:us-east-1"] }  // addresses written by hand
          // { "name": "ingress", "endpoints": { "aws:us-east-1": 2 }, "affinity": "3h",
          //   "routes": [{ "host": "shop.example", "path": "/cart", "service": "web" }] } passes
          // requests on; a load has a "request": "shop.example/cart/7", and "addresses": 20 that
          // each stay where they were served. Its "in" names a cluster whose pods alone are called.
          // "ports": { "aws:us-east-1": 8080 } and "exportedAt": { "aws:us-east-1": "20s" } make
          // exports contradict each other. "headless": true gives clients the addresses of its
          // pods, for "nameTTL".
        ],
        "endpointChoice": "nearest",  // or "localFirst", "locality", "all", "ambassador"
        "staleEndpoints": "keep",  // or "withdraw" those of clusters that are not heard of
        "nameTTL": "5s",
        "backoff": { "min": "800ms", "max": "60s" },
        "batchLimit": 128,
        "streamDeadAfter": "45s",
        "bookmarkEvery": "60s",
        "compareEvery": "5m"  // copies with their originals, or "never"
        // "listEvery": "1s" is for snapshotDiff; "watchers": 1000 nodes of each cluster can watch
        // by themselves.
      },

      // Each fault begins "at" an instant or "when" something happens, and lasts "for" a while.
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
          "at": "50s", "for": "300ms", "every": "2s", "times": 3,
          "kind": "linkLoss", "from": "etcd/lab-a", "to": "etcd/us-east-1a", "loss": "50%"
        },
        {
          "at": "48s", "for": "5s", "kind": "slowDisk",
          "target": "leader", "group": "etcd", "extra": "50ms"
        },
        { "at": "55s", "kind": "transferLeader", "target": "etcd/eu-west-1a" },
        {
          "when": { "leaderElected": 2, "group": "etcd" },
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
        // With "share": { "at": "60s", "kind": "overreach", "group": "aws:eu-west-1" } asks all
        // others for what that cluster may not have.
      ],

      // What operators do. Each step begins like a fault, or when another one has ended.
      "steps": [
        {
          "id": "grow", "at": "22s", "do": "addLearner", "region": "lab", "group": "side",
          "startsAfter": "1s", "patience": "1m"
        },
        {
          "when": { "afterStep": "grow", "delay": "2s" },
          "do": "promoteMember", "target": "side/lab-b"
        },
        { "at": "62s", "do": "restart", "target": "side/lab-a", "downFor": "1s" },
        { "at": "70s", "do": "upgrade", "group": "side", "version": "3.6", "preVote": true }
        // Also "addMember", "removeMember", "replaceMember", "transferLeader", "loseForever",
        // "defragment" (it "takes" so long at each member), "saveSnapshot" and "disarmAlarm";
        // without a federation "restoreSnapshot" (of what is saved "savedEvery" so often; it
        // "takes" a while) and "forceNewCluster"; with a hub "drainCluster" and "uncordonCluster"
        // of a "group", and "changePlacement" to "only": ["etcd"], say.
      ],

      // Judged after the run. A limit is "below", "above", "atMost" or "atLeast".
      "expect": [
        {
          "metric": "client.write.latency", "stat": "p90",
          "where": { "load": "writes" }, "below": "2s"
        },
        {
          "metric": "client.okRatio",
          "atLeast": "50%",
          "during": ["10s", "60s"],
          "minSamples": 100,
          "level": "warn",
          "hold": "90% of seeds"
        },
        { "metric": "raft.elections", "stat": "max", "where": { "cluster": "etcd" }, "atMost": 20 },
        { "metric": "client.okRate", "above": "10/s" },
        { "invariant": "raft.state-machine-safety" },
        // Against another number of the same run: "below" and the like judge the difference,
        // "ratioBelow" and the like the quotient.
        {
          "metric": "client.write.latency", "stat": "p50", "where": { "load": "writes" },
          "against": { "where": { "load": "ticks" } }, "ratioAbove": 1
        },
        // Against another scenario; only `fedsim compare` judges it.
        // "ratioBelow", "ratioAbove", "ratioAtMost" or "ratioAtLeast".
        {
          "versus": "three-regions", "metric": "client.write.latency", "stat": "p50",
          "ratioAtMost": 3
        }
      ],
      "accept": ["W201"]  // warnings that are meant
    }

    """
}
