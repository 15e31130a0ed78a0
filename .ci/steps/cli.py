"""The command line of .ci/run, .ci/long and .ci/deep."""

import argparse
import signal
import sys
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from journal import Journal
from runner import Run, locked
from sources import Sources, is_among_sources
from step import Step


@dataclass(frozen=True)
class Command:
    program: str
    description: str
    build: Step
    """Builds the checkout for the steps."""
    steps: list[Step]
    checking_build: list[Step] = field(default_factory=list)
    """Steps that build and check. They take the place of the build, unless the user names only other steps."""
    saved: str = ".ci/saved/results.jsonl"
    subfolder: str = ""
    after_save: Callable[[Journal], None] = lambda _: None


def is_named(step: Step, name: str) -> bool:
    return f"{step.name}/".startswith(name.rstrip("/") + "/")


def parser_of(command: Command, results: Path) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=command.program, description=command.description)
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help="a step, which runs even if it has passed, or the group before its slash")
    parser.add_argument("--list", action="store_true", help="only print the table")
    parser.add_argument("--save", action="store_true", help="only write the last results to .ci/saved, for a commit")
    parser.add_argument("--seed", type=int, help="the seed of an earlier run, from the table")
    parser.add_argument(
        "--results", type=Path, default=results, metavar="FOLDER",
        help="where results and logs go, in place of .ci/results. Checkouts that share it divide the steps")
    return parser


def main(checkout: Path, command: Command) -> int:
    """Returns 0 if all chosen steps have passed on the present sources."""
    own_folder = checkout / ".ci" / "results"
    parser = parser_of(command, own_folder)
    options = parser.parse_args()
    steps = [*command.checking_build, *command.steps]
    for name in options.names:
        if not any(is_named(step, name) for step in steps):
            parser.error(f"there is no step or group '{name}'; --list shows them")
    results = options.results.resolve()
    for file in filter(Path.is_file, (results, *results.parents)):
        parser.error(f"--results needs a folder, and {file} is a file")
    if is_among_sources(results, checkout):
        parser.error("--results needs a folder outside the checkout, or one that Git ignores")
    chosen = [step for step in steps if not options.names or any(is_named(step, name) for name in options.names)]
    build = command.checking_build if any(step in command.checking_build for step in chosen) else [command.build]
    journal = Journal(results / command.subfolder, checkout / command.saved)
    run = Run(checkout, journal, build, command.build.name, options.seed)
    if options.save:
        if changed := run.sources.uncommitted_product:
            parser.error(f"--save would drop the commit's results: the product has uncommitted changes, such as {min(changed)}")
        run.save(steps)
        command.after_save(journal)
    if options.list or options.save:
        # A reader such as head may leave early.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        run.print_table(chosen)
        return 0

    with locked(own_folder / "lock") as is_alone:
        if not is_alone:
            sys.exit("steps are running in this checkout; use a second one, with the same --results")
        status = run_until_signal(run, chosen, options.names)
    run.print_table(steps)
    if status == 0 and run.is_plan_outdated():
        sys.exit("the sources have changed, and may have more tests; run the command again")
    return status


def run_until_signal(run: Run, chosen: list[Step], names: list[str]) -> int:
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        # A signal that the caller ignores, as nohup does, stays ignored.
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    try:
        is_built = run.run_all(chosen, repeated=names)
    except KeyboardInterrupt:
        return 130
    sources = Sources(run.checkout)
    return 0 if is_built and all(run.has_passed(step, sources) for step in chosen) else 1
