"""Tests the runner with stand-in steps."""

import json
import os
import re
import signal
from pathlib import Path

from runner import next_to_start
from sources import Sources
from stand_ins import HANG, WithStandIns
from step import ALONE, BACKGROUND, Step


class Runner(WithStandIns):
    def test_steps_run_once_after_one_build(self) -> None:
        self.assertEqual(self.long("--list"), (0, []))
        self.assertRegex(self.output, "one/a +not run")
        self.assertEqual(self.long("one"), (0, ["build", "one/a", "one/b"]))
        self.assertEqual(self.long(), (0, ["two/c"]))
        self.assertRegex(self.output, f"two/c +passed +[0-9a-f]{{9}} +{self.seeds['two/c']} +0:\\d\\d\n3 of 3 steps")
        self.assertEqual(self.long(), (0, []))

    def test_a_named_step_runs_again_with_a_fresh_or_given_seed(self) -> None:
        self.long()
        first = self.seeds["one/b"]
        self.assertEqual(self.long("one/b"), (0, ["one/b"]))
        self.assertNotEqual(self.seeds["one/b"], first)
        self.long("one/b", "--seed", "7")
        self.assertEqual(self.seeds, {"one/b": "7"})

    def test_an_unknown_name_is_refused(self) -> None:
        self.assertEqual(self.long("one/a", "on"), (2, []))
        self.assertIn("no step or group 'on'", self.output)

    def test_a_file_is_refused_as_the_folder_of_results(self) -> None:
        self.assertEqual(self.long("--results", "source"), (2, []))
        self.assertIn("--results needs a folder", self.output)

    def test_a_failure_stops_no_other_step_and_keeps_its_seed(self) -> None:
        self.script("one/a", "echo the cause; exit 3")
        self.assertEqual(self.long(), (1, ["build", "one/a", "one/b", "two/c"]))
        self.assertRegex(self.output, "(?s)\nthe cause\n.*one/a +failed")
        failed = self.seeds["one/a"]
        self.script("one/a", "")
        self.assertEqual(self.long()[0], 0)
        self.assertEqual(self.seeds, {"one/a": failed})
        self.assertRegex(self.output, "one/a +passed .* earlier failures on the same sources: 1")

    def test_a_failure_is_shown_even_if_much_output_follows_it(self) -> None:
        self.script("two/c", "seq 100; echo '[ERROR] a.BTest'; echo the cause; seq 200; exit 1")
        self.long("two")
        self.assertRegex(self.output, r"(?s)log\n\[ERROR] a.BTest\nthe cause\n.*\n200\n")

    def test_no_step_runs_after_a_failed_build(self) -> None:
        self.script("build", "exit 1")
        self.assertEqual(self.long(), (1, ["build"]))
        self.assertEqual(self.long(), (1, ["build"]))

    def test_passes_on_other_product_code_are_marked_and_repeated_last(self) -> None:
        self.script("one/b", "exit 1")
        self.long("one")
        self.script("one/b", "")
        self.commit("second")
        self.long("--list")
        self.assertRegex(self.output, "(?s)one/a +passed on other product code.*0 of 3")
        self.assertEqual(self.long(), (0, ["build", "two/c", "one/b", "one/a"]))

    def test_a_changed_test_repeats_only_its_step_and_a_page_repeats_none(self) -> None:
        self.long()
        self.commit("a page", "README.md")
        self.assertEqual(self.long(), (0, []))
        self.commit("a test", "bench/b")
        self.long("--list")
        self.assertRegex(self.output, "(?s)one/b +passed with other tests.*2 of 3")
        self.assertEqual(self.long(), (0, ["build", "one/b"]))

    def test_saved_results_count_in_a_clone_until_the_product_changes(self) -> None:
        self.script("one/b", "exit 1")
        self.long("one")
        failed = self.seeds["one/b"]
        self.assertEqual(self.long("two", "--save"), (0, []))
        self.assertEqual(self.long("two"), (0, ["two/c"]))
        self.commit("a page", "README.md")
        self.git("clone", ".", "../second")
        self.checkout = self.folder / "second"
        self.script("one/b", "")
        self.assertEqual(self.long(), (0, ["build", "two/c", "one/b"]))
        self.assertEqual(self.seeds["one/b"], failed)
        self.long("--save")
        self.assertRegex(self.output, "(?s)earlier failures on the same sources: 1\n.*3 of 3")
        self.commit("second")
        self.long("--save")
        self.assertIn("0 of 3", self.output)
        self.assertEqual((self.checkout / ".ci/saved/results.jsonl").read_text(), "")

    def test_a_new_result_replaces_one_from_a_clock_that_is_ahead(self) -> None:
        self.long("two")
        self.save_and_forget()
        self.saved.write_text(re.sub(r'"begun": "\d{4}', '"begun": "2999', self.saved.read_text()))
        self.script("two/c", "exit 1")
        self.assertEqual(self.long("two/c"), (1, ["two/c"]))
        self.script("two/c", "")
        self.assertEqual(self.long("two"), (0, ["two/c"]))

    def test_saving_keeps_both_sides_of_a_merge_conflict(self) -> None:
        self.long("one")
        self.save_and_forget()
        ours, theirs = self.saved.read_text().splitlines()
        self.saved.write_text(f"<<<<<<< HEAD\n{ours}\n||||||| base\n=======\n{theirs}\n>>>>>>> other\n\n", newline="\r\n")
        self.assertEqual(self.long("--save"), (0, []))
        self.assertEqual(self.saved.read_text().splitlines(), [ours, theirs])

    def test_a_damaged_result_is_refused_with_its_file(self) -> None:
        self.long("two")
        self.save_and_forget()
        line = self.saved.read_bytes()
        for damaged in (line[:30], b"[]", b"\xff", line.replace(b"note", b"other"), line.replace(b'"begun": "', b'"begun": "x'),
                        re.sub(rb'"seconds": \d+', b'"seconds": null', line)):
            self.saved.write_bytes(line + damaged)
            self.assertEqual(self.long("--save"), (1, []))
            self.assertRegex(self.output, r"^line 2 of \S+/results.jsonl is no result.*\n$")
            self.assertEqual(self.saved.read_bytes(), line + damaged)

    def test_saving_is_refused_while_the_product_has_uncommitted_changes(self) -> None:
        self.long("two")
        self.save_and_forget()
        (self.checkout / "notes.txt").touch()
        self.assertEqual(self.long("--save"), (2, []))
        self.assertIn("uncommitted changes, such as notes.txt", self.output)
        self.assertIn("two/c", self.saved.read_text())

    def test_saving_keeps_the_steps_that_only_another_clone_has(self) -> None:
        self.long("two")
        self.save_and_forget()
        (self.folder / "special").touch()
        self.long("--save")
        self.assertIn("two/c", self.saved.read_text())

    def test_the_saved_seed_of_a_failure_outlasts_a_change_of_the_product(self) -> None:
        self.script("two/c", "exit 1")
        self.long("two")
        failed = self.seeds["two/c"]
        self.commit("a mend")
        self.save_and_forget()
        self.long("two")
        self.assertEqual(self.seeds["two/c"], failed)

    def test_a_folder_of_results_is_refused_among_the_sources_or_below_a_file(self) -> None:
        for folder in ("results", ".", "target/../results", "../ran/results"):
            self.assertEqual(self.long("--results", folder), (2, []))
            self.assertIn("--results needs a folder", self.output)
        self.assertEqual(self.long("two", "--results", "target/results")[0], 0)

    def test_a_run_fails_if_a_test_is_added_during_its_last_step(self) -> None:
        self.script("two/c", "mkdir bench; touch bench/new")
        self.assertEqual(self.long("two"), (1, ["build", "two/c"]))
        self.assertIn("the sources have changed", self.output)
        self.assertEqual(self.long("two"), (0, []))

    def test_a_step_does_not_count_if_its_sources_were_changed_and_put_back(self) -> None:
        self.commit("a test", "bench/c")
        for file in ("source", "bench/c"):
            self.script("two/c", f"echo edited > {file}; git checkout {file}")
            self.assertEqual(self.long("two"), (1, ["build", "two/c"]))
            self.long("--list")
            self.assertIn("0 of 3", self.output)

    def test_a_page_may_change_during_a_run(self) -> None:
        self.script("one/a", "echo edited > README.md")
        self.assertEqual(self.long(), (0, ["build", "one/a", "one/b", "two/c"]))

    def test_the_output_of_a_run_and_the_files_of_an_editor_are_no_sources(self) -> None:
        self.script("one/a", "touch nohup.out long.log .README.md.swp")
        self.assertEqual(self.long("one"), (0, ["build", "one/a", "one/b"]))

    def test_the_mode_of_an_uncommitted_file_counts(self) -> None:
        (self.checkout / "source").write_text("second")
        before = Sources(self.checkout).part_digests
        (self.checkout / "source").chmod(0o755)
        self.assertNotEqual(Sources(self.checkout).part_digests, before)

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

    def test_results_without_digests_count_for_no_sources(self) -> None:
        folder = self.checkout / ".ci/results/two/c"
        folder.mkdir(parents=True)
        for begun, result in (("1", "failed"), ("2", "passed")):
            attempt = {"step": "two/c", "begun": f"2026010{begun}T000000.000000Z", "sources": begun, "seed": 1, "result": result}
            (folder / f"{begun}.json").write_text(json.dumps(attempt))
        self.long("--list")
        self.assertRegex(self.output, "two/c +passed on other product code .* 0:00\n0 of 3")

    def test_a_pass_with_uncommitted_changes_does_not_count_for_their_commit(self) -> None:
        (self.checkout / "source").write_text("second")
        self.long("two")
        self.commit("second")
        self.assertEqual(self.long("two"), (0, ["build", "two/c"]))

    def test_a_step_with_another_command_or_fixed_seed_has_other_tests(self) -> None:
        def step(program: str, seed: int) -> Step:
            return Step("a", lambda first: [program, str(first)], seed=seed)

        sources = Sources(self.checkout)
        self.assertEqual(len({one.digest(sources) for one in (step("x", 1), step("x", 1), step("x", 2), step("y", 1))}), 3)

    def test_a_changed_tree_is_told_from_its_commit(self) -> None:
        self.long("one/a")
        for name in ("source", "untracked"):
            (self.checkout / name).write_text("changed")
            self.assertEqual(self.long("two"), (0, ["build", "two/c"]))
            self.assertRegex(self.output, "(?s)one/a +passed on other product code.*two/c +passed +\\w+[+]")
        self.git("stash", "--include-untracked")
        self.long("--list")
        self.assertRegex(self.output, "(?s)two/c +passed on other product code.*1 of 3")

    def test_a_step_during_which_the_tree_changes_does_not_count(self) -> None:
        self.script("two/c", "echo edited > source")
        self.assertEqual(self.long("two")[0], 1)
        self.git("stash")
        self.long("--list")
        self.assertIn("0 of 3", self.output)

    def test_steps_that_were_planned_for_one_commit_do_not_pass_for_the_next(self) -> None:
        self.script("one/a", "echo 2 > source; git -c user.name=test -c user.email=test@example.com commit -am second")
        self.assertEqual(self.long(), (1, ["build", "one/a"]))
        self.assertRegex(self.output, "(?s)the sources have changed.*0 of 3")

    def test_the_build_is_repeated_after_a_visit_to_other_sources(self) -> None:
        self.long("one")
        self.commit("second")
        self.git("checkout", "HEAD~")
        self.assertEqual(self.long(), (0, ["build", "two/c"]))

    def test_a_signal_ends_the_step_with_its_processes(self) -> None:
        process, sleeper = self.start_hanging("one/b")
        process.terminate()
        self.assertRegex(process.communicate()[0], "(?s)one/b +interrupted.*two/c +not run")
        self.assertEqual(process.returncode, 130)
        state = Path(f"/proc/{sleeper}/cmdline")
        self.assertFalse(state.exists() and state.read_bytes())
        self.assertEqual(self.long(), (0, ["one/b", "two/c"]))

    def test_the_children_of_an_interrupted_step_get_time_to_clean_up(self) -> None:
        self.script("one/a", "(trap 'sleep 0.3; touch ../cleaned; exit' TERM; kill $PPID; while :; do sleep 0.02; done) & wait")
        self.assertEqual(self.long("one/a")[0], 130)
        self.assertTrue((self.folder / "cleaned").exists())

    def test_a_killed_run_leaves_its_step_as_interrupted(self) -> None:
        process, sleeper = self.start_hanging("one/b")
        process.kill()
        process.wait()
        os.kill(sleeper, signal.SIGKILL)
        self.long("--list")
        self.assertRegex(self.output, "one/b +interrupted")
        self.assertEqual(self.long(), (0, ["one/b", "two/c"]))

    def test_a_second_run_needs_a_second_checkout_and_takes_the_other_steps(self) -> None:
        self.start_hanging("one/b", "--results", "../results")
        self.assertEqual(self.long("two"), (1, []))
        self.git("clone", ".", "../second")
        self.checkout = self.folder / "second"
        self.assertEqual(self.long("--results", "../results"), (1, ["build", "two/c"]))
        self.assertRegex(self.output, "one/b +running")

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
        self.long("j", "--seed", "7")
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
