"""Tests the record of times, and the budget."""

import tempfile
import unittest
from pathlib import Path

import times
from times import FULL, QUICK, STEP, Time, Work

WORK = Work(["quick"], ["a.QuickTest"], {"full/one": ["a.FirstTest"], "full/two": ["a.SecondTest"]}, ["lint"])
RECORD = {
    (STEP, "quick"): Time(400, 800), (STEP, "lint"): Time(60, 50), (QUICK, "a.QuickTest"): Time(1, 1),
    (FULL, "a.FirstTest"): Time(95, 95), (FULL, "a.SecondTest"): Time(95, 95),
}


class Budget(unittest.TestCase):
    def test_the_steps_after_the_build_share_the_cores(self) -> None:
        self.assertEqual(WORK.seconds(RECORD), 400 + (100 + 100 + 50) / 2)
        self.assertTrue(times.verdict(WORK, RECORD)[0])

    def test_a_slow_class_exceeds_the_budget_even_if_it_only_waits(self) -> None:
        holds, text = times.verdict(WORK, RECORD | {(FULL, "a.SecondTest"): Time(800, 1)})
        self.assertFalse(holds)
        self.assertRegex(text, r"placement.py. The slowest are:\n +800.0 s  a.SecondTest")

    def test_a_new_class_of_the_full_tier_needs_a_record(self) -> None:
        holds, text = times.verdict(Work(["quick"], [], {"full/one": ["a.NewTest"]}, []), RECORD)
        self.assertFalse(holds)
        self.assertRegex(text, "no time for a.NewTest.*--save")

    def test_new_classes_of_the_quick_tier_count_until_they_are_recorded(self) -> None:
        for count, holds in ((10, True), (1000, False)):
            work = Work(["quick"], [f"a.New{number}Test" for number in range(count)], {"full/one": ["a.FirstTest"]}, [])
            self.assertEqual(times.verdict(work, RECORD)[0], holds)


class Record(unittest.TestCase):
    recorded = {(FULL, f"a.Old{number}Test"): Time(10, 8) for number in range(9)} | {(STEP, "quick"): Time(400, 800)}

    def test_a_slow_machine_records_the_same_times(self) -> None:
        measured = {key: time.scaled(5) for key, time in self.recorded.items()} | {(FULL, "a.NewTest"): Time(50, 25)}
        self.assertEqual(times.merged(self.recorded, measured), self.recorded | {(FULL, "a.NewTest"): Time(10, 5)})

    def test_a_class_that_has_grown_gets_its_new_time_and_noise_changes_no_line(self) -> None:
        grown = {(FULL, "a.Old1Test"): Time(30, 8), (STEP, "quick"): Time(420, 840)}
        measured = self.recorded | grown | {(FULL, "a.Old2Test"): Time(11, 9)}
        self.assertEqual(times.merged(self.recorded, measured), self.recorded | grown)

    def test_the_file_keeps_the_times_and_a_damaged_line_is_named(self) -> None:
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "times.tsv")
        times.write(file, RECORD)
        self.assertEqual(times.read(file), RECORD)
        file.write_text(file.read_text() + "full a.CutTest 1\n")
        with self.assertRaisesRegex(SystemExit, "line 7 of .*times.tsv is no time"):
            times.read(file)
