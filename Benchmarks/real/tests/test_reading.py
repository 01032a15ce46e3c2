"""A scenario becomes the plan that it describes, or is refused by name."""

from __future__ import annotations

from comparison.fedsim import Fedsim
from comparison.scenario import Scenario, read_document
from testbed.plan import LEADER
from tests.support import WRITES, FolderTestCase, compare, scenario


class ReadingTests(FolderTestCase):
    def test_everything_that_is_not_covered_is_named(self) -> None:
        file = self.write_scenario(
            network={"bandwidth": "1Gbit/s"},
            load=[{**WRITES, "operation": "txn", "keys": {"choice": "zipf"}, "members": "leader"}],
            faults=[{"at": "5s", "kind": "slowDisk", "target": "a", "extra": "1ms"}],
            steps=[{"when": {"leaderElected": 1}, "do": "saveSnapshot"}],
        )
        result = compare(file)
        self.assertEqual(result.returncode, 65)
        keys = ["network.bandwidth", "load.0.keys.choice", "load.0.members", "steps.0.when"]
        for name in [*keys, "txn", "slowDisk", "saveSnapshot"]:
            self.assertIn(name, result.stderr)

    def test_the_readme_scenario_uses_the_nearest_member_on_both_sides(self) -> None:
        fedsim = Fedsim("fedsim")
        readme = Scenario("", read_document("builtin:etcd-stretched", fedsim), "3.5.16", fedsim)
        self.assertEqual([load["members"] for load in readme.adapted["load"]], ["nearestOnly"] * 2)
        self.assertEqual(readme.adapted["groups"][0]["version"], "3.5.16")
        self.assertEqual(len(readme.plan.loads), 6)
        for load in readme.plan.loads:
            self.assertEqual([member.region for member in load.members], [load.region])

    def test_a_one_way_cut_repeats(self) -> None:
        cut = {"kind": "partition", "isolate": "b", "oneWay": True}
        plan = scenario(faults=[{**cut, "at": "4s", "for": "1s", "every": "3s", "times": 2}]).plan
        self.assertEqual([(fault.start, fault.end) for fault in plan.faults], [(4, 5), (7, 8)])
        paths = plan.faults[0].paths
        self.assertEqual({(a.region, b.region) for a, b in paths}, {("b", "a")})
        self.assertEqual([plan.links[path].delay for path in paths], [0.02] * 6)

    def test_each_form_of_target_names_hosts(self) -> None:
        pause = {"at": "4s", "for": "1s", "kind": "pause"}
        for group in ({}, {"group": "etcd"}):
            faults = [{**pause, **group, "target": name} for name in ("leader", "a", "a-b")]
            targets = [fault.target for fault in scenario(faults=faults).plan.faults]
            self.assertEqual(targets, [LEADER, "a", "etcd/a-b"])
