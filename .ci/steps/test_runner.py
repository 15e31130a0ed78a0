"""Tests the runner with stand-in steps."""

import os
import signal
from pathlib import Path

from runner import next_to_start
from stand_ins import HANG, WithStandIns
from step import ALONE, BACKGROUND, Step


class Runner(WithStandIns):
    def test_steps_run_once_after_one_build(self) -> None:
        self.assertEqual(self.long("--list"), (0, []))
        self.assertRegex(self.output, "one/a +not run")
        self.assertEqual(self.long("one"), (0, ["build", "one/a", "one/b"]))
        self.assertEqual(self.long(), (0, ["build", "two/c"]))
        self.assertRegex(self.output, f"two/c +passed +[0-9a-f]{{9}} +{self.seeds['two/c']} +0:\\d\\d +0:\\d\\d\n3 of 3 steps")
        self.assertEqual(self.long(), (0, []))

    def test_a_named_step_runs_again_with_a_fresh_or_given_seed(self) -> None:
        self.long()
        first = self.seeds["one/b"]
        self.assertEqual(self.long("one/b"), (0, ["build", "one/b"]))
        self.assertNotEqual(self.seeds["one/b"], first)
        self.long("one/b", "--seed", "7", "--no-build")
        self.assertEqual(self.seeds, {"one/b": "7"})

    def test_an_unknown_name_is_refused(self) -> None:
        self.assertEqual(self.long("one/a", "on"), (2, []))
        self.assertIn("no step or group 'on'", self.output)

    def test_a_failure_stops_no_other_step_and_keeps_its_seed(self) -> None:
        self.script("one/a", "echo the cause; exit 3")
        self.assertEqual(self.long(), (1, ["build", "one/a", "one/b", "two/c"]))
        self.assertRegex(self.output, "(?s)\nthe cause\n.*one/a +failed")
        failed = self.seeds["one/a"]
        self.script("one/a", "")
        self.assertEqual(self.long("--no-build")[0], 0)
        self.assertEqual(self.seeds, {"one/a": failed})
        self.assertRegex(self.output, "one/a +passed .* earlier failures on this commit: 1")

    def test_a_failure_is_shown_even_if_much_output_follows_it(self) -> None:
        self.script("two/c", "seq 100; echo '[ERROR] a.BTest'; echo the cause; seq 200; exit 1")
        self.long("two")
        self.assertRegex(self.output, r"(?s)log\n\[ERROR] a.BTest\nthe cause\n.*\n200\n")

    def test_no_step_runs_after_a_failed_build(self) -> None:
        self.script("build", "exit 1")
        self.assertEqual(self.long(), (1, ["build"]))
        self.assertEqual(self.long(), (1, ["build"]))

    def test_a_pass_on_another_commit_does_not_count(self) -> None:
        self.long("two")
        self.commit("second")
        self.long("--list")
        self.assertRegex(self.output, "two/c +passed earlier.*\n0 of 3")
        self.assertEqual(self.long("two"), (0, ["build", "two/c"]))

    def test_passes_since_the_candidate_count(self) -> None:
        for step in ("one/a", "one/b", "two/c"):
            self.long(step)
            self.commit(f"after {step}")
        self.assertEqual(self.long("--candidate", "HEAD~2"), (0, ["build", "one/a"]))
        self.assertEqual(self.long("--candidate", "unknown"), (2, []))

    def test_a_pass_with_uncommitted_changes_counts_only_for_its_run(self) -> None:
        (self.checkout / "source").write_text("second")
        for _ in range(2):
            self.assertEqual(self.long("two"), (0, ["build", "two/c"]))
        self.git("stash")
        self.assertEqual(self.long("two"), (0, ["build", "two/c"]))

    def test_a_step_during_which_a_file_changes_does_not_count_for_the_commit(self) -> None:
        self.script("two/c", "echo edited > source")
        self.long("two")
        self.git("stash")
        self.long("--list")
        self.assertIn("0 of 3", self.output)

    def test_a_damaged_result_is_no_pass(self) -> None:
        self.long("two")
        (self.checkout / ".ci/results/two/c/1.json").write_text('{"result": "passed"}')
        self.assertEqual(self.long("two"), (0, ["build", "two/c"]))

    def test_the_build_is_deleted_only_after_a_resource_is_gone(self) -> None:
        self.commit("a module", "module/pom.xml")
        self.commit("a resource", "module/src/main/resources/old")
        self.long("two")
        copy = self.checkout / "module/target/old"
        copy.mkdir(parents=True)
        self.commit("second")
        self.long("two")
        self.assertTrue(copy.exists())
        self.git("mv", "module/src/main/resources/old", "module/src/main/resources/new")
        self.assertEqual(self.long("two"), (0, ["build", "two/c"]))
        self.assertFalse(copy.exists())

    def test_a_signal_ends_the_step_with_its_processes(self) -> None:
        process, sleeper = self.start_hanging("one/b")
        process.terminate()
        self.assertRegex(process.communicate()[0], "(?s)one/b +unfinished.*two/c +not run")
        self.assertEqual(process.returncode, 130)
        state = Path(f"/proc/{sleeper}/cmdline")
        self.assertFalse(state.exists() and state.read_bytes())
        self.assertEqual(self.long(), (0, ["build", "one/b", "two/c"]))

    def test_the_children_of_an_interrupted_step_get_time_to_clean_up(self) -> None:
        self.script("one/a", "(trap 'sleep 0.3; touch ../cleaned; exit' TERM; kill $PPID; while :; do sleep 0.02; done) & wait")
        self.assertEqual(self.long("one/a")[0], 130)
        self.assertTrue((self.folder / "cleaned").exists())

    def test_a_killed_run_leaves_its_step_as_unfinished(self) -> None:
        process, sleeper = self.start_hanging("one/b")
        process.kill()
        process.wait()
        os.kill(sleeper, signal.SIGKILL)
        self.long("--list")
        self.assertRegex(self.output, "one/b +unfinished")
        self.assertEqual(self.long(), (0, ["build", "one/b", "two/c"]))

    def test_a_second_run_in_the_same_checkout_is_refused(self) -> None:
        self.start_hanging("one/b")
        self.assertEqual(self.long("two"), (1, []))

    def test_a_step_fails_without_tests_or_past_its_limit(self) -> None:
        (self.folder / "special").touch()
        self.script("limited/f", HANG)
        self.script("counted/e", "echo Tests run: 2, Failures: 0, Errors: 0, Skipped: 2")
        self.assertEqual(self.long()[0], 1)
        self.assertRegex(self.output, "counted/e +failed .* no test has run\nlimited/f +timed out")
        self.script("counted/e", "echo Tests run: 3, Failures: 0, Errors: 0, Skipped: 2")
        self.assertEqual(self.long("counted")[0], 0)
        self.assertRegex(self.output, "counted/e +passed .* tests: 3, skipped: 2")

    def test_steps_run_side_by_side_and_the_background_has_low_priority(self) -> None:
        (self.folder / "lanes").touch()
        self.script("g", "timeout 120 sh -c 'until [ -e ../i.done -a -e ../j.done ]; do sleep 0.02; done' && touch ../g.done")
        self.script("i", "touch ../i.done")
        self.script("j", "nice > ../j.done")
        self.script("k", "test -e ../g.done")
        self.assertEqual(self.long()[0], 0)
        self.assertEqual((self.folder / "j.done").read_text(), "19\n")
        self.assertEqual(self.seeds["j"], "5")
        self.long("j", "--seed", "7", "--no-build")
        self.assertEqual(self.seeds, {"j": "7"})

    def test_a_step_waits_for_its_places_and_its_turn(self) -> None:
        def steps(places: list[int]) -> list[Step]:
            return [Step("", lambda _: [], places=count) for count in places]

        for running, waiting, expected in (
            ([1, 1], [1], 1),
            ([2, 1], [1], None),
            ([1, 1], [2, 1, BACKGROUND], BACKGROUND),
            ([BACKGROUND, BACKGROUND], [BACKGROUND, 1], 1),
            ([BACKGROUND], [ALONE, 1, BACKGROUND], None),
            ([ALONE], [BACKGROUND, 1], None),
        ):
            step = next_to_start(steps(waiting), steps(running))
            self.assertEqual(step.places if step else None, expected, (running, waiting))


class AfterEachChange(WithStandIns):
    """Tests a command like .ci/run."""

    USUAL = {"quick/n", "scripts/o", "smoke/p"}

    def setUp(self) -> None:
        super().setUp()
        (self.folder / "short").touch()
        self.script("smoke/p", "echo Tests run: 9, Failures: 0, Errors: 0, Skipped: 2")

    def ran(self, *arguments: str) -> tuple[int, set[str]]:
        status, steps = self.long(*arguments)
        return status, set(steps)

    def test_each_run_has_all_usual_steps_and_no_part(self) -> None:
        for _ in range(2):
            self.assertEqual(self.ran(), (0, self.USUAL))

    def test_a_named_part_gets_a_build_without_checks(self) -> None:
        self.assertEqual(self.ran("parts/l"), (0, {"build", "parts/l"}))

    def test_a_part_runs_if_its_paths_differ_from_the_given_commit(self) -> None:
        self.commit("a page", "console/pages/index")
        self.assertEqual(self.ran("--since", "HEAD"), (0, self.USUAL))
        self.assertEqual(self.ran("--since", "HEAD~"), (0, self.USUAL | {"parts/m"}))

    def test_all_parts_run_if_the_clone_lacks_the_given_commit(self) -> None:
        self.commit("a page", "console/index")
        self.commit("a template", "chart/pod")
        self.assertEqual(self.ran("--since", "0" * 40), (0, self.USUAL | {"parts/l", "parts/m"}))

    def test_a_run_ends_with_its_slowest_classes_its_time_and_its_counts(self) -> None:
        self.script("quick/n", r"printf 'a.FastTest 1 1\na.SlowTest 20 3\n' > $TEST_TIMES_FILE")
        self.long()
        self.assertRegex(self.output, "20.0 s, cpu +3.0 s  a.SlowTest in quick/n\n.*a.FastTest")
        self.assertRegex(self.output, r"\nthis run took \d+:\d\d\n9 passed, 0 failed, 2 skipped\n$")

    def test_failed_tests_are_counted(self) -> None:
        self.script("smoke/p", "echo Tests run: 9, Failures: 1, Errors: 2, Skipped: 0; exit 1")
        self.assertEqual(self.long()[0], 1)
        self.assertRegex(self.output, "\n8 passed, 3 failed, 0 skipped\n$")

    def test_a_failed_check_of_the_build_stops_the_run_and_counts_as_a_failure(self) -> None:
        self.long()
        self.script("scripts/o", "exit 1")
        self.assertEqual(self.ran(), (1, {"quick/n", "scripts/o"}))
        self.assertRegex(self.output, "\n1 passed, 1 failed, 0 skipped\n$")
