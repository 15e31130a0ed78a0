"""Tests that the steps of .ci/deep leave out no class and no seed."""

import subprocess
import unittest

import deep


def options(prefix: str) -> dict[str, dict[str, str]]:
    """Returns Maven's properties for the seed 100, by the name of the step."""
    return {
        step.name: dict(word[2:].partition("=")[::2] for word in step.command(100) if word.startswith("-D"))
        for step in deep.steps()
        if step.name.startswith(prefix)
    }


class Deep(unittest.TestCase):
    def test_a_step_excludes_only_nested_classes_and_those_of_earlier_steps(self) -> None:
        covered = {"**/*$*"}
        *named, last = options("tests/").values()
        for step in [*named, last]:
            self.assertLessEqual(set(step["surefire.excludes"].split(",")), covered)
            covered |= set(step.get("surefire.includes", "").split(","))
        self.assertNotIn("surefire.includes", last)

    def test_each_pattern_matches_a_class(self) -> None:
        for pattern in deep.patterns(" ".join(deep.CLASSES.values())):
            self.assertTrue(subprocess.check_output(["git", "ls-files", f":(glob){pattern}"], cwd=deep.CHECKOUT), pattern)

    def test_the_steps_of_a_sweep_run_each_seed_once(self) -> None:
        for name, count in (("Cluster", 10_000), ("Controller", 5_000)):
            ranges = [(int(step["ottla.seed"]), int(step["ottla.seeds"])) for step in options(f"sweeps/{name}/").values()]
            seeds = [first + index for first, size in ranges for index in range(size)]
            self.assertEqual(seeds, list(range(100, 100 + count)))
