"""The command line of .ci/run, .ci/long and .ci/deep."""

import argparse
import fcntl
import signal
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

import report
from checkout import Checkout
from journal import Journal
from runner import Run
from step import Step

INTERRUPTED_STATUS = 130


@dataclass(frozen=True)
class Command:
    program: str
    description: str
    build: Step
    """Builds the checkout for the steps."""
    steps: list[Step]
    checking_build: list[Step] = field(default_factory=list)
    """Steps that build and check. They take the place of the build, unless the user names only other steps."""
    on_request: list[Step] = field(default_factory=list)
    """Steps that run only if the user names them, or if --since finds a change in their paths."""
    resumes: bool = True
    """Whether the command leaves out the steps that have passed on the present commit."""
    subfolder: str = ""


def is_named(step: Step, name: str) -> bool:
    return f"{step.name}/".startswith(name.rstrip("/") + "/")


def parser_of(command: Command) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=command.program, description=command.description)
    parser.set_defaults(since=None, candidate=None)
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help="a step, which runs even if it has passed, or the group before its slash")
    parser.add_argument("--list", action="store_true", help="only print the steps with their last results")
    if command.on_request:
        parser.add_argument("--since", metavar="COMMIT", help="add the steps of the parts whose files differ from this commit")
    if command.resumes:
        parser.add_argument("--candidate", metavar="COMMIT", help="also leave out the steps that have passed on this commit or since")
    parser.add_argument("--seed", type=int, help="the seed of an earlier run, from the table")
    parser.add_argument("--no-build", action="store_true", help="use the build that an earlier run of this command has left")
    return parser


def choose(command: Command, checkout: Checkout, options: argparse.Namespace) -> list[Step]:
    usual = [*command.checking_build, *command.steps]

    def is_chosen(step: Step) -> bool:
        if options.since and step.paths and checkout.changed_since(options.since, *step.paths.split()):
            return True
        if options.names:
            return any(is_named(step, name) for name in options.names)
        return step in usual or (options.list and not options.since)

    return list(filter(is_chosen, [*usual, *command.on_request]))


def valid_commits(command: Command, checkout: Checkout, candidate: str | None) -> set[str]:
    """Returns the commits on which an earlier pass counts. Uncommitted changes have no name, so no pass counts for them."""
    if candidate:
        return checkout.commits_from(candidate)
    commit = checkout.commit()
    return {commit} if command.resumes and not commit.endswith("+") else set()


def main(folder: Path, command: Command) -> int:
    """Returns 0 if all chosen steps have passed."""
    begun_s = time.monotonic()
    checkout, results = Checkout(folder), folder / ".ci/results"
    parser = parser_of(command)
    options = parser.parse_args()
    chosen = choose(command, checkout, options)
    for name in options.names:
        if not any(is_named(step, name) for step in chosen):
            parser.error(f"there is no step or group '{name}'; --list shows them")
    try:
        run = Run(checkout, Journal(results / command.subfolder), options.seed, valid_commits(command, checkout, options.candidate))
    except subprocess.CalledProcessError as refusal:
        parser.error("--candidate needs the present commit or one of its ancestors" if options.candidate else refusal.stderr)
    if options.list:
        # A reader such as head may leave early.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        report.print_table(run, chosen)
        return 0

    build = [] if options.no_build else [command.build]
    if any(step in command.checking_build for step in chosen):
        build = [step for step in command.checking_build if step in chosen or not options.no_build]
    results.mkdir(parents=True, exist_ok=True)
    with (results / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit("steps are running in this checkout; wait for them, or use a second clone")
        status = run_until_signal(run, build, chosen, options.names)
    report.print_slowest_classes(run.journal, run.attempts)
    report.print_table(run, chosen)
    report.print_totals(run.attempts, time.monotonic() - begun_s)
    return status


def run_until_signal(run: Run, build: list[Step], chosen: list[Step], names: list[str]) -> int:
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        # A signal that the caller ignores, as nohup does, stays ignored.
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    try:
        return 0 if run.run_all(build, chosen, repeated=names) and all(map(run.has_passed, chosen)) else 1
    except KeyboardInterrupt:
        return INTERRUPTED_STATUS
