"""Tests that each test runs in .ci/run, .ci/long or .ci/deep, and that a release runs each test with @Guarantee."""

import re
import unittest
from fnmatch import fnmatchcase

import ci
import plan
from junit import CHECKOUT
from placement import DEEP_ONLY, LARGER_IN_LONG, MATRIX_MODULES, tiers_of
from step import Step
from suite import TEST_ANNOTATION, JavaClass, Suite

SUITE = Suite(CHECKOUT)
# The modules of 'mvn verify' stand before the profiles.
BUILT_BY_DEFAULT = re.findall("<module>(.*)</module>", (CHECKOUT / "pom.xml").read_text().partition("<profiles>")[0])


def arguments(steps: list[Step]) -> set[str]:
    return {word for step in steps for word in step.command(1)}


IN_CI = arguments(ci.command(SUITE).steps)
IN_LONG = arguments([step for step in plan.steps() if not step.name.startswith(("kafka/", "laptops/"))])


def is_chosen(test: JavaClass, method: str, tags: set[str], chosen: set[str]) -> bool:
    """Decides as ChosenTests.java does."""
    names = [test.name, f"{test.name}#{method}", *(f"{test.name}@{tag}" for tag in tags)]
    return any(f"{test.module}:{name}" in chosen for name in names) and not any(f"{test.module}:!{name}" in chosen for name in names)


def is_in_matrix(test: JavaClass) -> bool:
    lists = re.findall(r"(?m)^(?:clients|applications)\+?='(.*)'", (CHECKOUT / "compat-tests/run").read_text())
    return any(fnmatchcase(test.path, f"*/{pattern.replace('**/', '*')}.java") for pattern in ",".join(lists).split(","))


def commands_of(test: JavaClass, method: str, tags: set[str]) -> set[str]:
    """Returns the commands that run a test method."""
    if test.module.startswith(MATRIX_MODULES) or "matrix" in tags:
        has_module = test.module in BUILT_BY_DEFAULT or any(
            re.search(rf"<module>{test.module.removeprefix(folder)}</module>", (CHECKOUT / folder / "pom.xml").read_text())
            for folder in ("", "compat-tests/applications/"))
        return {"long"} if has_module and is_in_matrix(test) else set()
    if test.module not in BUILT_BY_DEFAULT:
        return set()
    is_quick = "quick" in tags if test.module == "compat-tests" else not tags & {"full", "long"}
    found = {
        "run": is_quick or is_chosen(test, method, tags, IN_CI),
        "long": is_chosen(test, method, tags, IN_LONG),
        "deep": test.simple_name in DEEP_ONLY or f"{test.simple_name}#{method}" in DEEP_ONLY,
    }
    return {command for command, has_it in found.items() if has_it}


class Placement(unittest.TestCase):
    def test_each_test_runs_in_a_command(self) -> None:
        for test in SUITE.tests:
            self.assertTrue(test.methods, f"{test.path} has no test method that the plan knows")
            for method, tags in test.methods:
                self.assertTrue(commands_of(test, method, tags), f"no command runs {test.name}#{method}")

    def test_each_test_of_the_full_tier_runs_before_a_release(self) -> None:
        for test in SUITE.tests:
            for method, tags in test.methods:
                if "full" in tiers_of(test, tags):
                    self.assertTrue(is_chosen(test, method, tags, IN_CI) or is_chosen(test, method, tags, IN_LONG), test.name)

    def test_each_tag_has_a_form_that_the_plan_reads(self) -> None:
        for java in SUITE.classes:
            on_nested_class = re.search(r"(?m)^ +@Tag\(.*\n( +@.*\n)* +[a-z ]*class ", java.text)
            self.assertIsNone(on_nested_class, f"{java.path}: put the tag on the methods of the nested class")
            for line in re.findall(r"(?m)^ *@(?:[\w.]+\.)?Tags?\(.*", java.text):
                self.assertRegex(line, r'^ *@Tag\("(quick|full|long|matrix|chosen)"\)$', java.path)

    def test_a_test_runs_in_both_commands_only_if_it_does_more_in_the_long_one(self) -> None:
        for test in SUITE.tests:
            for method, tags in test.methods:
                if "seeded" not in tags and test.simple_name not in LARGER_IN_LONG:
                    self.assertLess(len(commands_of(test, method, tags)), 2, f"{test.name}#{method}")

    def test_all_seeds_of_each_seeded_test_run_before_a_release(self) -> None:
        for test in SUITE.tests:
            for method, tags in test.methods:
                if "seeded" in tags:
                    self.assertTrue(commands_of(test, method, tags) & {"long", "deep"}, f"{test.name}#{method}")

    def test_a_class_with_tests_and_another_name_is_run_by_a_test(self) -> None:
        """Maven and the plan find only names that end in Test. A base class, or a class such as TutorialCases, needs a user."""
        for java in SUITE.classes:
            if not java.is_test() and TEST_ANNOTATION.search(java.text):
                use = re.compile(rf"(?:extends|implements) {java.simple_name}\b|\b{java.simple_name}\.class")
                users = [test for test in SUITE.tests if java.simple_name in test.text + test.inherited]
                self.assertTrue(any(use.search(test.text + test.inherited) for test in users), f"no command runs {java.path}")

    def test_no_test_lies_outside_the_folders_that_a_command_reads(self) -> None:
        # The scripts and POMs of junit/projects take whole folders.
        for file in SUITE.files("*Test.java", ":!*/src/test/java/*", ":!junit/projects/*/src/*", ":!junit/projects/src/*"):
            if (CHECKOUT / file).exists():
                self.assertIsNone(TEST_ANNOTATION.search((CHECKOUT / file).read_text()), f"no command runs {file}")

    def test_the_tests_of_guarantees_run_before_a_release(self) -> None:
        names = SUITE.promised()
        self.assertLessEqual({"KilledBrokersTest", "CrashTest#aKillLosesNoWrittenRecord"}, set(names))
        for test in SUITE.tests:
            promised = test.guarantee_tests()
            for method, tags in test.methods:
                if test.simple_name in promised or f"{test.simple_name}#{method}" in promised:
                    needed = {"long"} if "Tier." in test.text else {"run", "long"}
                    self.assertTrue(commands_of(test, method, tags) & needed, f"{test.name}#{method}")

    def test_ci_calls_the_test_command_of_the_readme(self) -> None:
        self.assertIn("`mvn verify`", (CHECKOUT / "README.md").read_text())
        quick = " ".join(ci.checking_build()[0].command(1))
        self.assertIn(" mvn verify ", quick)
        self.assertNotRegex(quick, "skip| -P| -pl|-Dtest|-Dgroups")
