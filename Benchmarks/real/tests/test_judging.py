"""Figures and verdicts, on records whose right answers follow from arithmetic."""

from __future__ import annotations

from comparison import cases, errors, logs
from comparison.fedsim import Fedsim
from comparison.figures import Figure, Kind
from comparison.judgment import Row, Verdict, judge
from comparison.measurement import measure
from comparison.prediction import predict
from comparison.tolerances import TOLERANCES, agrees
from testbed.record import Delivery, Election, Record, Request
from tests.support import BASE, WRITES, FolderTestCase, compare, scenario


def writes(latency: float, leader: str = "etcd/a-a", late_ms: float = 1) -> Record:
    """Returns a run in which `b` starts a successful write every 100 ms."""
    requests = [Request("b", "put", n / 10, n / 10 + latency, True) for n in range(119)]
    return Record(requests, elections=[Election(-1, leader)], late_p90_ms=late_ms)


class JudgingTests(FolderTestCase):
    def test_an_outage_lasts_from_its_first_request_to_the_next_success(self) -> None:
        record = writes(0.04)
        for request in record.requests[:10] + record.requests[50:80]:
            request.succeeded = False
        record.requests.append(Request("b", "put", 11.9))
        values = measure(record, scenario().plan).values
        self.assertEqual(values["b: write downtime"], 3.04)
        # Neither the warm-up nor the pending request counts.
        self.assertEqual(values["b: failed writes"], 30)
        self.assertIsNone(values["b: median write"])

    def test_requests_that_outlast_an_outage_do_not_hide_it(self) -> None:
        record = writes(0.04)
        for request in record.requests[30:110]:
            request.ended = 11
        self.assertEqual(measure(record, scenario().plan).values["b: write downtime"], 8)

    def test_an_event_that_never_arrives_counts_with_its_delay_so_far(self) -> None:
        plan = scenario(load=[WRITES, {"from": "b", "operation": "watch", "clients": 1}]).plan
        record = writes(0.04)
        record.watch_events = [Delivery("b", "b", n / 10, n / 10 + 0.04) for n in range(50)]
        self.assertEqual(measure(record, plan).values["b: longest watch delay"], 7)

    def test_a_median_is_judged_only_on_a_quiet_machine_under_the_same_leader(self) -> None:
        base = scenario()
        records = [writes(0.042), writes(0.06), writes(0.06, late_ms=3), writes(0.06, "etcd/b-a")]
        runs = [measure(record, base.plan) for record in records]
        median = judge(base.plan, predict(base, Fedsim("fedsim")), runs)[0]
        expected = [Verdict.AGREES, Verdict.MISSES, Verdict.BUSY, Verdict.OTHER_LEADER]
        self.assertEqual(median.verdicts, expected)

    def test_tolerances(self) -> None:
        self.assertCountEqual([kind for each in TOLERANCES for kind in each.kinds], Kind)
        verdicts = [agrees(Kind.DOWNTIME, real, [20, 40]) for real in (16.9, 17.1, 45.9, 46.1)]
        self.assertEqual(verdicts, [False, True, True, False])
        self.assertFalse(agrees(Kind.FAILED, 0, [2, 3]))
        self.assertFalse(agrees(Kind.STEP_TIME, None, [1]))
        self.assertFalse(agrees(Kind.STEP_TIME, 1, [None]))

    def test_a_saved_miss_fails_unless_it_is_known(self) -> None:
        run = measure(writes(0.06), scenario().plan)
        case = cases.Case(self.folder / "slow.measured", BASE, "3.5.30", [run])
        for known, status in (("b: failed writes", 1), ("b: median write", 0)):
            case.known_misses = {"A reason.": [known]}
            cases.write(case)
            self.assertEqual(cases.read(case.path), case)
            self.assertEqual(compare("--saved", str(self.folder)).returncode, status)

    def test_errors_are_those_of_the_median_seed_in_judged_runs(self) -> None:
        downtime = Figure(Kind.DOWNTIME, "b", "write")
        real: list[float | None] = [10, 12.5, 20, 0, 1000]
        verdicts = [Verdict.AGREES, Verdict.AGREES, Verdict.MISSES, Verdict.MISSES, Verdict.BUSY]
        lines = list(errors.describe([Row(downtime, [1, 10, 99], real, verdicts)]))
        self.assertEqual(lines, ["4 downtimes: median error 20%, p90 100%; 2 within 30% or 1 s"])

    def test_kept_logs_count_from_the_start_and_replace_nothing(self) -> None:
        line = '{"ts":"1970-01-01T00:01:42.500Z"}'
        record = Record([Request("b", "put", 1)], started=100, logs={"etcd/a": f"{line}\npanic\n"})
        record.scrapes = {"etcd/a": "etcd_server_is_leader 1\n"}
        folders = [logs.keep(record, "test", self.folder) for _ in range(2)]
        self.assertEqual([folder.name for folder in folders], ["test-1", "test-2"])
        self.assertEqual((folders[1] / "etcd-a.log").read_text(), f"2.500 {line}\npanic\n")
        self.assertEqual((folders[1] / "etcd-a.txt").read_text(), "etcd_server_is_leader 1\n")
        self.assertIn("b,put,1,,False", (folders[1] / "requests.csv").read_text())
