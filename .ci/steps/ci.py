"""Runs the checks of each change: the linters, the README's test command, simulations, clusters inside one JVM, and
some tests with real processes. The groups "parts" and "tenth" run only on request.
"""

import sys
from collections.abc import Iterator
from dataclasses import replace

from cli import Command, main
from commands import JUNIT, LINT_JAVA, OPTIONS, SHORT_BUILD, building
from junit import CHECKOUT
from placement import in_ci, runs_in_ci
from plan import FIRST_SEED, of_parts, sweeps
from step import Step
from suite import JavaClass, Suite

# A commit on which this command has passed. The linter reads the Java files that have changed since. When that makes it
# the slowest step, name a later such commit.
LINTED = "5d3ec8fef"

# The classes that share a step. A class belongs to the first step that matches it. Slow steps come early.
GROUPS = {
    "full/processes": "compat.cluster.* compat.crash.* compat.formats.* compat.distribution.* compat.tools.*",
    "full/clients": "ottla.compat.* ottla.bench.*",
    "full/simulations": "node.simulation.*",
    "full/nodes": "broker.node.* broker.cluster.* broker.console.* broker.monitoring.* broker.status.* broker.schemas.*",
    "full/commands": "broker.cli.* broker.mirror.*",
    "full/broker": "ottla.broker.*",
    "full/storage": "ottla.storage.*",
    "full/others": "*",
}

SCRIPTS = ".ci/install-all && .ci/lint && .ci/site && /usr/bin/python3 -B -m unittest discover --start-directory .ci/steps"


def checking_build() -> list[Step]:
    steps = [replace(building("quick", "verify"), counts_tests=True), Step("scripts", lambda _: ["sh", "-c", SCRIPTS])]
    return [replace(step, seed=FIRST_SEED) for step in steps]


def grouped(suite: Suite) -> dict[str, list[JavaClass]]:
    groups: dict[str, list[JavaClass]] = {name: [] for name in GROUPS}
    for test in filter(runs_in_ci, suite.tests):
        groups[next(name for name, patterns in GROUPS.items() if test.matches(patterns))].append(test)
    return {name: tests for name, tests in groups.items() if tests}


def after_each_change(suite: Suite) -> Iterator[Step]:
    def step(name: str, command: list[str], counts_tests: bool) -> Step:
        return Step(name, lambda _: command, counts_tests, places=1, seed=FIRST_SEED)

    yield step("lint-java", [*LINT_JAVA, LINTED], False)
    for name, tests in grouped(suite).items():
        yield step(name, [*JUNIT, *OPTIONS, "-Dottla.tier=full", *(choice for test in tests for choice in in_ci(test))], True)


def command(suite: Suite) -> Command:
    on_request = [*of_parts(suite, short=True), *sweeps(suite, tenth=True)]
    return Command(".ci/run", __doc__, SHORT_BUILD, list(after_each_change(suite)), checking_build(), on_request, resumes=False)


if __name__ == "__main__":
    sys.exit(main(CHECKOUT, command(Suite(CHECKOUT))))
