"""Tests that the names in the plan exist."""

import unittest

import ci
import placement
import plan
from junit import CHECKOUT, unlisted_skips
from suite import Suite

SUITE = Suite(CHECKOUT)
STEPS = plan.steps()


class Plan(unittest.TestCase):
    def test_each_name_in_the_plan_exists(self) -> None:
        for name in (*placement.DEEP_ONLY, *placement.LARGER_IN_LONG):
            self.assertTrue(any(test.is_named(name) for test in SUITE.tests), name)
        lists = [*(group.patterns for group in plan.GROUPS), plan.ON_OTHER_DISKS, plan.UNDER_WINE, *ci.GROUPS.values()]
        lists += [placement.SMOKE_TESTS, placement.MOVED_TO_LONG, placement.DEMO_TESTS, placement.JUNIT_TESTS]
        for pattern in " ".join(lists).split():
            self.assertTrue(any(test.matches(pattern) for test in SUITE.tests), pattern)
        self.assertLessEqual(plan.SEEDS.keys(), SUITE.simulations().keys())
        self.assertEqual(len({step.name for step in STEPS}), len(STEPS))

    def test_each_part_has_a_step_and_each_of_its_paths_matches_a_file(self) -> None:
        parts = {step.name: step.paths for step in ci.command(SUITE).on_request if step.paths}
        self.assertEqual(parts, plan.PATHS_OF_PARTS)
        for path in " ".join(parts.values()).split():
            self.assertTrue(SUITE.files(path), path)

    def test_a_tenth_has_each_sweep_with_a_tenth_of_the_seeds(self) -> None:
        tenth = {step.name.removeprefix("tenth/"): step.command(1) for step in plan.sweeps(SUITE, tenth=True)}
        self.assertEqual(tenth.keys(), SUITE.simulations().keys())
        self.assertIn(f"-Dottla.seeds={plan.SEEDS['Cluster'] // 10}", tenth["Cluster"])

    def test_tests_that_can_run_on_kafka_are_found(self) -> None:
        due = {test.simple_name for test in SUITE.due_on_kafka("no-such-release")}
        self.assertLessEqual({"FencingTest", "KillTest"}, due)
        self.assertNotIn("AccidentsTest", due)

    def test_only_listed_skips_are_allowed(self) -> None:
        output = ["== skipped io.ottla.s3.S3StoreTest#any why", "== skipped a.BTest#c why", "== passed a.BTest#d 1 s"]
        self.assertEqual(unlisted_skips(output), ["a.BTest#c"])
