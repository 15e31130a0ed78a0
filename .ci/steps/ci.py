"""Runs the checks of each change: the linters, the README's test command, simulations, clusters inside one JVM, and
some tests with real processes. The step of a part, such as the console, runs if that part has changed.
"""

import sys
from collections.abc import Iterator
from dataclasses import replace

import times
from cli import Command, main
from commands import JUNIT, LINT_JAVA, OPTIONS, SHORT_BUILD, building
from journal import PASSED, Attempt, Journal
from junit import CHECKOUT
from placement import has_tier, in_ci, runs_in_ci
from plan import FIRST_SEED, FORMER_RELEASE, of_parts, with_own_files
from step import Due, Step
from suite import JavaClass, Suite
from times import FULL, QUICK, STEP, TIMES, Time, Work

# The classes that share a step. A class belongs to the first step that matches it. Slow steps come early.
GROUPS = {
    "full/processes": "compat.cluster.* compat.crash.* compat.formats.* compat.distribution.* compat.tools.*",
    "full/clients": "ottla.compat.* ottla.bench.*",
    "full/simulations": "node.simulation.*",
    "full/nodes": "broker.node.* broker.cluster.* broker.observe.*",
    "full/commands": "broker.cli.* broker.backup.* broker.mirror.*",
    "full/broker": "ottla.broker.*",
    "full/storage": "ottla.storage.*",
    "full/others": "*",
}

LINT = "lint-java"
SCRIPTS = ".ci/install-all && .ci/lint && .ci/site && /usr/bin/python3 -B -m unittest discover --start-directory .ci/steps"


def checking_build() -> list[Step]:
    steps = [building("quick", "verify"), Step("scripts", lambda _: ["sh", "-c", SCRIPTS])]
    return [replace(step, due=Due.ALWAYS, seed=FIRST_SEED) for step in steps]


def grouped(suite: Suite) -> dict[str, list[JavaClass]]:
    groups: dict[str, list[JavaClass]] = {name: [] for name in GROUPS}
    for test in filter(runs_in_ci, suite.tests):
        groups[next(name for name, patterns in GROUPS.items() if test.matches(patterns))].append(test)
    return {name: tests for name, tests in groups.items() if tests}


def after_each_change(suite: Suite) -> Iterator[Step]:
    def step(name: str, command: list[str], counts_tests: bool) -> Step:
        return Step(name, lambda _: command, counts_tests, places=1, seed=FIRST_SEED, due=Due.ALWAYS)

    for name, tests in grouped(suite).items():
        yield step(name, [*JUNIT, *OPTIONS, "-Dottla.tier=full", *(choice for test in tests for choice in in_ci(test))], True)
    yield step(LINT, [*LINT_JAVA, FORMER_RELEASE], False)
    yield step("budget", [sys.executable, "-B", ".ci/steps/budget.py"], False)


def steps(suite: Suite) -> list[Step]:
    parts = [replace(step, due=Due.AFTER_CHANGE_OF_SUBJECT) for step in with_own_files(of_parts(suite, short=True))]
    return [*after_each_change(suite), *parts]


def work(suite: Suite) -> Work:
    quick = [test.name for test in suite.tests if has_tier(test, "quick")]
    classes = {name: [test.name for test in tests] for name, tests in grouped(suite).items()}
    return Work([step.name for step in checking_build()], quick, classes, [LINT])


def record_times(journal: Journal, planned: Work) -> None:
    """Records the times of the last attempt of each step that has passed, and has done the work of a fresh clone."""

    def counts(attempt: Attempt) -> bool:
        log = journal.log_of(attempt)
        return attempt.result == PASSED and log.exists() and b"Nothing to compile" not in log.read_bytes()

    measured = {}
    for name in planned.steps():
        for attempt in list(filter(counts, journal.attempts(name)))[-1:]:
            measured[STEP, name] = Time(attempt.seconds, attempt.cpu_seconds)
            kind = QUICK if name in planned.build_steps else FULL
            measured |= {(kind, test): time for test, time in times.read_classes(journal.class_times_of(attempt)).items()}
    merged, keys = times.merged(times.read(CHECKOUT / TIMES), measured), planned.keys()
    times.write(CHECKOUT / TIMES, {key: time for key, time in merged.items() if key in keys})


def command(suite: Suite) -> Command:
    return Command(
        ".ci/run", __doc__, SHORT_BUILD, steps(suite), checking_build(),
        after_save=lambda journal: record_times(journal, work(suite)))


if __name__ == "__main__":
    sys.exit(main(CHECKOUT, command(Suite(CHECKOUT))))
