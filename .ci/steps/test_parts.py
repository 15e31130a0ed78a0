"""Tests which steps a change repeats: in the real plan, and with stand-in steps."""

import subprocess
import tempfile
import unittest
from pathlib import Path

import ci
import plan
from journal import Attempt
from junit import CHECKOUT
from parts import ALL_PARTS, CORE
from sources import Sources, matching
from stand_ins import WithStandIns
from step import Due, Step
from suite import Suite

CONSOLE_SCRIPT = "broker/console/src/main/resources/io/ottla/broker/observe/console/access.js"


class RealPlan(unittest.TestCase):
    long_steps = plan.steps()
    steps_of_parts = [step for step in ci.steps(Suite(CHECKOUT)) if step.due is not Due.ALWAYS]

    def setUp(self) -> None:
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["git", "clone", "--quiet", "--shared", CHECKOUT, self.clone], check=True, capture_output=True)

    def repeated(self, steps: list[Step], file: str) -> set[str]:
        """Returns the steps whose results stop to count when a line is added to this file."""
        before = Sources(self.clone)
        with (self.clone / file).open("a") as changed:
            changed.write("\n")
        after = Sources(self.clone)
        names = set()
        for step in steps:
            passed = Attempt(
                step.name, "", "", 1,
                product=before.product_digest(step.reads), tests=step.digest(before), subject=step.subject_digest(before))
            self.assertEqual(step.outdates(passed, before), "")
            names |= {step.name} if step.outdates(passed, after) else set()
        return names

    def test_a_script_of_the_console_repeats_five_steps_of_the_release_test(self) -> None:
        expected = {"parts/console", "matrix/console", "tests/console", "packages/kinds", "packages/release"}
        self.assertEqual(self.repeated(self.long_steps, CONSOLE_SCRIPT), expected)

    def test_storage_or_a_file_that_no_part_claims_repeats_all_steps(self) -> None:
        for file in ("storage/src/main/java/io/ottla/storage/log/package-info.java", "new-kind-of-file", "package/unknown"):
            self.assertEqual(self.repeated(self.long_steps, file), {step.name for step in self.long_steps}, file)

    def test_ci_runs_the_step_of_a_part_only_after_a_change_to_that_part_or_its_tests(self) -> None:
        for file, expected in {
            "storage/pom.xml": set(),
            CONSOLE_SCRIPT: {"parts/console"},
            "compat-tests/console/pages.mjs": {"parts/console"},
            "package/chart/values.yaml": {"parts/chart"},
            "package/monitoring/alerts.yml": {"parts/monitoring"},
            "package/demo/pom.xml": {"parts/demo"},
            "junit/ottla-junit/pom.xml": {"parts/junit", "parts/users-projects"},
            "package/image/build": {"parts/image"},
            "package/debian/control": {"parts/packages"},
        }.items():
            self.assertEqual(self.repeated(self.steps_of_parts, file), expected, file)

    def test_each_pattern_of_a_part_matches_and_each_part_has_a_step_in_both_commands(self) -> None:
        sources = Sources(CHECKOUT)
        for part in set(ALL_PARTS) - {CORE}:
            for pattern in part.patterns.split():
                self.assertTrue(matching(sources.product, [pattern]), pattern)
            self.assertTrue(any(part.patterns in step.subject for step in self.steps_of_parts), part.name)
            self.assertTrue(any(part in step.reads for step in self.long_steps), part.name)


class StandIns(WithStandIns):
    def setUp(self) -> None:
        super().setUp()
        self.commit("a script", CONSOLE_SCRIPT)
        (self.folder / "parts").touch()

    def short(self, *arguments: str) -> tuple[int, set[str]]:
        """Calls a command like .ci/run, which shares the step of the part with the long one."""
        (self.folder / "short").touch()
        status, ran = self.long(*arguments)
        (self.folder / "short").unlink()
        return status, set(ran)

    def test_a_part_repeats_only_the_steps_that_read_it(self) -> None:
        self.long()
        self.commit("another script", CONSOLE_SCRIPT)
        self.save_and_forget()
        self.assertEqual(self.long(), (0, ["build", "part/m"]))
        self.commit("the core")
        self.assertEqual(self.long(), (0, ["build", "core/l", "part/m"]))

    def test_a_result_from_either_command_counts_for_both(self) -> None:
        always = {"quick/n", "scripts/o", "smoke/p"}
        self.assertEqual(self.short(), (0, always | {"part/m"}))
        self.assertEqual(self.long(), (0, ["core/l"]))
        self.commit("another script", CONSOLE_SCRIPT)
        self.long()
        self.assertEqual(self.short(), (0, always))

    def test_the_saved_result_of_a_part_outlasts_a_change_to_the_core_only_in_the_short_command(self) -> None:
        self.short()
        self.commit("the core")
        self.save_and_forget()
        self.assertNotIn("part/m", self.short()[1])
        self.assertIn("part/m", self.long()[1])
        self.commit("another script", CONSOLE_SCRIPT)
        self.assertIn("part/m", self.short()[1])

    def test_the_failure_of_a_part_fails_each_run_until_the_step_passes(self) -> None:
        self.short()
        self.script("part/m", "exit 1")
        self.long("part/m")
        self.commit("the core")
        self.save_and_forget()
        self.assertEqual(self.short()[0], 1)

    def test_a_failed_check_of_the_build_stops_the_run_even_after_an_earlier_pass(self) -> None:
        self.short()
        self.script("scripts/o", "exit 1")
        self.assertEqual(self.short(), (1, {"quick/n", "scripts/o"}))
        self.assertEqual(self.short("quick")[0], 1)

    def test_a_named_step_gets_a_build_without_checks(self) -> None:
        self.assertEqual(self.short("smoke"), (0, {"build", "smoke/p"}))
