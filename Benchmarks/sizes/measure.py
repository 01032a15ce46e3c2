#!/usr/bin/env python3
"""Measures what the operations of a single etcd member grow with (Linux, standard library only).
Usage: measure.py ETCD [OUTPUT.json]. Data is kept in /dev/shm, so no figure includes a disk.
Times are nanoseconds for one operation: `cpu` is the processor time of all of etcd's threads, `wall`
the elapsed time, and `apply` the elapsed time in the apply loop by etcd's own metric (3.5 or later)."""

import contextlib, json, os, random, re, socket, statistics, struct, subprocess, sys, tempfile, threading, time, urllib.request


def varint(n):
    return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)


def field(number, v):  # One protocol buffer field, which holds an integer or bytes.
    return (
        varint(number << 3) + varint(v)
        if isinstance(v, int)
        else varint(number << 3 | 2) + varint(len(v)) + v
    )


def key(i):
    return b"/registry/%054d" % i  # 64 bytes.


def span(count):
    return field(1, key(0)) + field(2, key(count))


def put(i, size, lease=0):
    return field(1, key(i)) + field(2, b"v" * size) + field(3, lease)


def txn(keys, size, lease=0):
    return b"".join(field(2, field(2, put(i, size, lease))) for i in keys)


class Connection:
    """The least of HTTP/2 that gRPC needs, with one stream at a time."""

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input, self.data = self.socket.makefile("rb", 1 << 17), bytearray()
        self.stream, self.unacknowledged, self.initial, self.window = -1, 0, 65535, {0: 65535}
        self.socket.sendall(
            b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
            + self.frame(4, 0, 0, struct.pack(">HI", 4, 2**31 - 1))
            + self.frame(8, 0, 0, struct.pack(">I", 2**30))
        )

    def frame(self, kind, flags, stream, body):
        return len(body).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + body

    def read_frame(self):
        high, low, kind, flags, stream = struct.unpack(">BHBBI", self.input.read(9))
        body = self.input.read(high << 16 | low)
        if kind == 0:
            self.data += body
            self.unacknowledged += len(body)
        elif kind == 8 and stream in self.window:
            self.window[stream] += int.from_bytes(body, "big")
        elif kind == 6 and not flags:
            self.socket.sendall(self.frame(6, 1, 0, body))
        elif (
            kind == 4 and not flags
        ):  # Settings, of which the fourth is the initial window of streams.
            initial = dict(struct.iter_unpack(">HI", body)).get(4, self.initial)
            if self.stream > 0:
                self.window[self.stream] += initial - self.initial
            self.initial = initial
            self.socket.sendall(self.frame(4, 1, 0, b""))
        elif kind == 7 or (stream == self.stream and (kind == 3 or kind == 1 and flags & 1)):
            raise RuntimeError(f"etcd refused: {body}")
        if self.unacknowledged > 2**28:
            self.socket.sendall(self.frame(8, 0, 0, struct.pack(">I", self.unacknowledged)))
            self.unacknowledged = 0

    def send(self, message, method=None, last=False):  # A method opens a new stream.
        out, rest = b"", memoryview(struct.pack(">BI", 0, len(message)) + message)
        if method:
            self.stream += 2
            self.window = {0: self.window[0], self.stream: self.initial}
            headers = (
                ":method",
                "POST",
                ":scheme",
                "http",
                ":path",
                "/etcdserverpb." + method,
                ":authority",
                "etcd",
                "content-type",
                "application/grpc",
            )
            out = self.frame(
                1,
                4,
                self.stream,
                b"".join(
                    b"\0"[i % 2 :] + bytes([len(h)]) + h.encode() for i, h in enumerate(headers)
                ),
            )
        while rest:
            while (size := min(16384, len(rest), *self.window.values())) <= 0:
                self.read_frame()
            self.socket.sendall(
                out + self.frame(0, last and size == len(rest), self.stream, rest[:size])
            )
            out, rest, self.window = b"", rest[size:], {s: w - size for s, w in self.window.items()}

    def receive(self):
        while len(self.data) < (end := 5 + int.from_bytes(self.data[1:5], "big")):
            self.read_frame()
        del self.data[:end]

    def call(self, method, message=b""):
        self.send(message, method, True)
        self.receive()


class Etcd(contextlib.ExitStack):
    """A new member on free loopback ports. Leaving the `with` block stops it and removes its data."""

    def __init__(self, *flags):
        super().__init__()
        self.directory = self.enter_context(tempfile.TemporaryDirectory(dir="/dev/shm"))
        with (
            socket.create_server(("127.0.0.1", 0)) as a,
            socket.create_server(("127.0.0.1", 0)) as b,
        ):
            self.port, self.peer = a.getsockname()[1], f"http://127.0.0.1:{b.getsockname()[1]}"
        self.url = f"http://127.0.0.1:{self.port}"
        self.callback(self.stop)
        self.start(*flags)

    def start(self, *flags):
        began = time.monotonic_ns()
        self.process = subprocess.Popen(
            [
                sys.argv[1],
                "--data-dir",
                self.directory,
                "--listen-client-urls",
                self.url,
                "--advertise-client-urls",
                self.url,
                "--listen-peer-urls",
                self.peer,
                "--initial-advertise-peer-urls",
                self.peer,
                "--initial-cluster",
                "default=" + self.peer,
                "--max-txn-ops=10000",
                "--heartbeat-interval=20",
                "--election-timeout=100",
                "--grpc-keepalive-min-time=1ms",
                *flags,
            ],
            stderr=subprocess.DEVNULL,
        )
        while self.process.poll() is None:
            try:
                self.client = Connection(self.port)
                self.client.call("KV/Range", span(1))
                return {"cpu": self.cpu(), "wall": time.monotonic_ns() - began}
            except ConnectionError:
                time.sleep(0.01)
        raise RuntimeError("etcd did not start")

    def stop(self):
        self.client.socket.shutdown(socket.SHUT_RDWR)
        self.process.terminate()
        self.process.wait()

    def cpu(self):
        return time.clock_gettime_ns(~self.process.pid << 3 | 2)  # As clock_getcpuclockid(3) does.

    def get(self, path, body=None):
        return (
            urllib.request.build_opener(urllib.request.ProxyHandler({}))
            .open(self.url + path, body)
            .read()
            .decode()
        )

    def metric(self, name):
        return sum(map(float, re.findall(rf"^etcd_{name}\S* (\S+)$", self.get("/metrics"), re.M)))

    def status(self):
        time.sleep(0.25)
        return json.loads(
            self.get("/v3/maintenance/status", b"{}")
        )  # After the next backend commit.

    def load(self, keys, size, lease=0):
        step = min(500, 10**6 // (size + 80))
        for i in range(0, len(keys), step):
            self.client.call("KV/Txn", txn(keys[i : i + step], size, lease))

    def measure(
        self, action, times=1, settle=0.0
    ):  # `settle` includes the backend commit that follows.
        time.sleep(0.15)
        applied, cpu, began = (
            self.metric("server_apply_duration_seconds_sum"),
            self.cpu(),
            time.monotonic_ns(),
        )
        for _ in range(times):
            action()
        wall = time.monotonic_ns() - began
        time.sleep(settle)
        cpu = self.cpu() - cpu
        return {
            "cpu": cpu // times,
            "wall": wall // times,
            "apply": int(
                (self.metric("server_apply_duration_seconds_sum") - applied) * 1e9 / times
            ),
        }

    def timed(self, method, message=b"", times=1, settle=0.0):
        return self.measure(lambda: self.client.call(method, message), times, settle)


rows = {}


def record(name, **row):
    rows.setdefault(name, []).append(row)
    print(name, row, flush=True)


def shuffled(count):
    return random.Random(1).sample(range(count), count)


def ranges():  # The order of creation decides whether neighbors in the index are neighbors in memory.
    for order, count in [
        (o, n) for o in ("sorted", "shuffled") for n in (2000, 20000, 100000, 400000)
    ]:
        with Etcd() as e:
            e.load(range(count) if order == "sorted" else shuffled(count), 8)
            for name, option, keys in (
                ("page", field(3, 10), 4e6),
                ("count", field(9, 1), 4e6),
                ("list", b"", 8e5),
            ):
                record(
                    f"{name} {order}",
                    keys=count,
                    **e.timed("KV/Range", span(count) + option, min(300, int(keys // count))),
                )
    for size in (1000, 10000, 100000):
        with Etcd() as e:
            e.load(range(500), size)
            record(
                "list bytes", bytes=500 * size, **e.timed("KV/Range", span(500), 5 + 300000 // size)
            )


def writes():
    for puts in (1, 10, 128, 1000):
        with Etcd() as e:
            times = min(2000, 50000 // puts)
            keys = shuffled(puts * times)
            requests = iter([txn(keys[i::times], 8) for i in range(times)])
            record(
                "txn",
                puts=puts,
                **e.measure(lambda: e.client.call("KV/Txn", next(requests)), times, 0.12),
            )
    for count in (1000, 10000, 30000, 100000):
        with Etcd() as e:
            e.load(shuffled(count), 8)
            record("deleteRange", keys=count, **e.timed("KV/DeleteRange", span(count), settle=0.12))
        with Etcd() as e:
            e.client.call("Lease/LeaseGrant", field(1, 600) + field(2, 7))
            e.load(shuffled(count), 8, lease=7)
            record("revoke", keys=count, **e.timed("Lease/LeaseRevoke", field(1, 7), settle=0.12))


def watches():  # Each put is delivered to all watchers before the next. They share one stream, or each has a connection.
    for layout, count, size in [
        (l, n, s)
        for l in ("shared", "separate")
        for n in (0, 1, 100, 1000)
        for s in (100, 10000, 100000)
    ]:
        with Etcd() as e:
            watchers = (
                [Connection(e.port)] * count
                if layout == "shared"
                else [Connection(e.port) for _ in range(count)]
            )
            for w in watchers:
                w.send(field(1, span(1)), "Watch/Watch" if w.stream < 0 else None)
                w.receive()

            def deliver():
                e.client.call("KV/Put", put(0, size))
                [w.receive() for w in watchers]

            deliver()
            times = max(6, min(500, 600_000_000 // ((count + 10) * (size + 15000))))
            record(f"watch {layout} {size}", watchers=count, **e.measure(deliver, times))
            for w in set(watchers):
                w.socket.shutdown(socket.SHUT_RDWR)


def predicted_size(key_size, value_size, trickle):
    """Bytes for each version, by bbolt's node.go (splitTwo, splitIndex, spill) and etcd's fill of 90%."""
    element = (
        16
        + 17
        + (1 + len(varint(key_size)) + key_size)
        + (1 + len(varint(value_size)) + value_size)
        + 8
    )
    count = 3670 // element
    if trickle:
        count = min(
            count, -(-4080 // element) - 3
        )  # A page splits as soon as it is full, and gives three away.
    count = max(2, count)
    return round((-(-(16 + count * element) // 4096) * 4096 + 37) / count, 1)


def sizes():  # "trickle" commits the backend after each put, as at ten puts a second or fewer.
    for mode, size in [
        (m, s)
        for m in ("single", "batch", "trickle")
        for s in (8, 100, 256, 700, 1300, 2048, 3000, 4096, 10000, 100000)
    ]:
        with Etcd(*["--backend-batch-limit=1"] * (mode == "trickle")) as e:

            def write(keys):
                e.load(keys, size) if mode == "batch" else [
                    e.client.call("KV/Put", put(i, size)) for i in keys
                ]

            count = min(3000, 40_000_000 // size)
            write(range(300))
            before = (
                e.status()
            )  # The pages that recent commits hold back are then in both readings.
            write(range(300, 300 + count))
            after = e.status()
            grown = {
                k: round((int(after[k]) - int(before[k])) / count, 1)
                for k in ("dbSize", "dbSizeInUse")
            }
            record(
                f"size {mode}",
                value=size,
                versions=count,
                **grown,
                predicted=predicted_size(64, size, mode == "trickle"),
            )


def compactions():  # A second round has a writer beside it, whose longest waits show the blocking.
    cases = [("removed", 1000, n, 100) for n in (10000, 50000, 200000)] + [
        ("live", n, 1, 100) for n in (10000, 50000, 200000)
    ]
    for name, live, removed, size in cases + [
        ("bytes", 1000, 10000, s) for s in (1000, 4000, 16000)
    ]:
        with Etcd() as e:

            def prepare():
                e.load([i % live for i in range(removed)], size)
                return field(1, int(e.status()["header"]["revision"])) + field(2, 1)

            e.load(shuffled(live), size)
            row = e.timed("KV/Compact", prepare())
            for label, metric in (
                ("index", "index_compaction_pause"),
                ("batches", "db_compaction_pause"),
            ):
                row[label] = int(
                    e.metric(f"debugging_mvcc_{metric}_duration_milliseconds_sum") * 1e6
                )
            thread, waits = (
                threading.Thread(target=Connection(e.port).call, args=("KV/Compact", prepare())),
                [],
            )
            thread.start()
            while thread.is_alive() or not waits:
                began = time.monotonic_ns()
                e.client.call("KV/Put", put(0, 8))
                waits.append(time.monotonic_ns() - began)
                time.sleep(0.001)
            record(
                f"compact {name}",
                **{"live": live, "removed": removed, "bytes": (live + removed) * size, **row},
                putMedian=int(statistics.median(waits)),
                putLongest=max(waits),
            )


def restarts():  # The first start reads the whole log, and the second only the log file of the latest snapshot.
    for name, count, size in [("keys", n, 8) for n in (20000, 100000, 400000)] + [
        ("bytes", 10000, s) for s in (1000, 10000, 40000)
    ]:
        with Etcd() as e:
            e.load(shuffled(count), size)
            shape = {"keys": count, "bytes": int(e.status()["dbSizeInUse"])}
            record(f"defragment {name}", **shape, **e.timed("Maintenance/Defragment"))
            e.stop()
            record(f"start with log {name}", **shape, **e.start("--snapshot-count=1"))
            e.status()
            e.stop()
            record(f"start {name}", **shape, **e.start())


def fit(name, table):  # A least-squares line through the processor times.
    x = next(k for k in (name.split()[-1], "keys", "puts", "watchers", "bytes") if k in table[0])
    slope, intercept = statistics.linear_regression(
        [r[x] for r in table], [r["cpu"] for r in table]
    )
    return {"per": x, "cpu": round(slope, 2), "intercept": round(intercept)}


if __name__ == "__main__":
    for part in (ranges, writes, watches, sizes, compactions, restarts):
        part()
    version = subprocess.check_output([sys.argv[1], "--version"], text=True).splitlines()
    fits = {name: fit(name, table) for name, table in rows.items() if "cpu" in table[0]}
    with open(
        sys.argv[2]
        if sys.argv[2:]
        else os.path.join(os.path.dirname(os.path.abspath(__file__)), "sizes.json"),
        "w",
    ) as file:
        json.dump(
            {
                "etcd": version,
                "processors": os.cpu_count(),
                "unit": "ns",
                "fits": fits,
                "measurements": rows,
            },
            file,
            indent=1,
        )
