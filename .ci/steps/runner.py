"""Runs the steps that have yet to pass, and prints a table of all steps.

A result counts as long as the product's sources and the step's own tests are unchanged.
"""

import argparse
import contextlib
import dataclasses
import fcntl
import random
import shutil
import signal
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from pathlib import Path

from journal import INTERRUPTED, PASSED, Attempt, Journal
from sources import SAVED_RESULTS, Sources, is_among_sources, matching
from step import BACKGROUND_STEPS, PLACES, Step

SHOWN_LINES = 30
COPIED_BY_BUILD = ("*/src/*/resources/*", "bin/*", "package/image/*", "package/monitoring/*")


class Run:
    """The work of one command in one checkout."""

    def __init__(self, checkout: Path, journal: Journal, build: Step, seed: int | None) -> None:
        self.checkout = checkout
        self.journal = journal
        self.build = build
        self.seed = seed
        # The steps were planned for these sources. Others may have more tests.
        self.sources = Sources(checkout)
        self.build_stamp = self.sources.build_stamp()
        self.stop = threading.Event()
        # 'mvn clean' deletes this mark with the build.
        self.mark = checkout / "target" / "built-for-steps"

    def latest(self, step: Step, sources: Sources) -> Attempt | None:
        """Returns the last attempt that counts for these sources, or else the last of all."""
        attempts = self.journal.attempts(step.name)
        attempts = [attempt for attempt in attempts if not outdated(attempt, step, sources)] or attempts
        return attempts[-1] if attempts else None

    def has_passed(self, step: Step, sources: Sources) -> bool:
        latest = self.latest(step, sources)
        return latest is not None and latest.result == PASSED and not outdated(latest, step, sources)

    def run_all(self, steps: list[Step], repeated: list[str]) -> None:
        """Begins with the steps that have no result. The failed ones follow, and then those of other sources."""

        def turn(step: Step) -> int:
            latest = self.latest(step, self.sources)
            return 0 if latest is None or latest.result == INTERRUPTED else 1 if latest.has_failed() else 2

        waiting = [step for step in sorted(steps, key=turn) if self.is_due(step, repeated)]
        running: dict[Future[None], Step] = {}
        with ThreadPoolExecutor(PLACES + BACKGROUND_STEPS) as threads:
            try:
                while waiting or running:
                    step = next_to_start(waiting, list(running.values()))
                    if waiting and self.is_plan_outdated():
                        say("the sources have changed, so no further step starts; run the command again")
                        waiting.clear()
                    elif step and self.is_built():
                        waiting.remove(step)
                        running[threads.submit(self.run_once, step, repeated)] = step
                    elif running:
                        for ended in wait(running, return_when=FIRST_COMPLETED).done:
                            ended.result()
                            del running[ended]
                    elif not threads.submit(self.run_build).result():
                        return
            finally:
                self.stop.set()

    def is_plan_outdated(self) -> bool:
        return Sources(self.checkout).build_stamp() != self.build_stamp

    def is_due(self, step: Step, repeated: list[str]) -> bool:
        return step.name in repeated or not self.has_passed(step, self.sources)

    def run_once(self, step: Step, repeated: list[str]) -> None:
        with locked(self.journal.lock_of(step.name)) as is_ours:
            if not is_ours:
                say(f"{step.name} runs in another checkout")
            elif self.is_due(step, repeated):
                self.attempt(step)

    def is_built(self) -> bool:
        return self.mark.exists() and self.mark.read_text() == self.build_stamp

    def run_build(self) -> bool:
        self.mark.unlink(missing_ok=True)
        self.clean_after_deletion()
        if self.attempt(self.build).result != PASSED:
            return False
        self.mark.write_text(self.build_stamp)
        return True

    def clean_after_deletion(self) -> None:
        """Deletes the last build if a file that it has copied is gone, since Maven would keep the copy."""
        listing = self.mark.with_name("copied-for-steps")
        if listing.exists() and not all((self.checkout / file).exists() for file in listing.read_text().splitlines()):
            for pom in matching(self.sources.code, ["*/pom.xml"]):
                with contextlib.suppress(FileNotFoundError):
                    shutil.rmtree((self.checkout / pom).with_name("target"))
        listing.parent.mkdir(exist_ok=True)
        copied = sorted(matching(self.sources.code, COPIED_BY_BUILD))
        listing.write_text("\n".join(file for file in copied if (self.checkout / file).exists()))

    def ended_attempts(self, name: str) -> list[Attempt]:
        return [attempt for attempt in self.journal.attempts(name) if attempt.result != INTERRUPTED]

    def seed_for(self, step: Step) -> int:
        """A step keeps the seed of a failure until it passes, since a fresh seed would hide the defect."""
        if self.seed is not None:
            return self.seed
        ended = self.ended_attempts(step.name)
        if ended and ended[-1].has_failed():
            return ended[-1].seed
        return random.randrange(10**6, 2 * 10**9) if step.seed is None else step.seed

    def attempt(self, step: Step) -> Attempt:
        begun = self.journal.next_begin(step.name)
        sources = Sources(self.checkout)
        attempt = Attempt(
            step.name, begun, sources.name, self.seed_for(step), product=sources.product_digest, tests=step.digest(sources))
        log = self.journal.log_of(attempt)
        self.journal.store(attempt)
        say(f"{time.strftime('%H:%M')} {step.name}: {log}")
        # The step may have read a file that was changed and put back.
        code = sources.product | sources.code.intersection(step.own_files or ())
        written_ns = sources.last_write_ns(code)
        begun_s = time.monotonic()
        result, note = step.run(attempt.seed, self.checkout, log, self.stop)
        if outdated(attempt, step, Sources(self.checkout)) or sources.last_write_ns(code) != written_ns:
            attempt = dataclasses.replace(attempt, sources=f"{attempt.sources}+edited", tests="")
        seconds = round(time.monotonic() - begun_s)
        attempt = dataclasses.replace(attempt, result=result, seconds=seconds, note=note)
        self.journal.store(attempt)
        shown = log.read_text(errors="replace").splitlines()[-SHOWN_LINES:] if attempt.has_failed() else []
        say(*shown, f"{time.strftime('%H:%M')} {step.name}: {result} after {seconds} s")
        return attempt

    def save(self, steps: list[Step]) -> None:
        """Saves the attempts on this product code, and each failure whose seed is still due."""
        product = self.sources.product_digest
        kept: list[Attempt] = []
        # A shallow clone has other steps than a full one.
        for name in sorted({*(step.name for step in steps), *(attempt.step for attempt in self.journal.saved_attempts)}):
            ended = self.ended_attempts(name)
            kept += [one for one in ended if one.product == product or (one == ended[-1] and one.has_failed())]
        self.journal.save(kept)

    def row(self, step: Step, sources: Sources) -> list[str]:
        latest = self.latest(step, sources)
        if latest is None:
            return [step.name, "not run", "", "", "", ""]
        with locked(self.journal.lock_of(step.name)) as is_idle:
            result = "running" if latest.result == INTERRUPTED and not is_idle else latest.result
        result += outdated(latest, step, sources)
        attempts = self.journal.attempts(step.name)
        earlier = [one for one in attempts if (one.product, one.tests) == (latest.product, latest.tests) and one != latest]
        failures = sum(one.has_failed() for one in earlier if one.tests)
        notes = [latest.note, f"earlier failures on the same sources: {failures}" if failures else ""]
        duration = f"{latest.seconds // 60}:{latest.seconds % 60:02}"
        return [step.name, result, latest.sources, str(latest.seed), duration, "; ".join(filter(None, notes))]

    def print_table(self, steps: list[Step]) -> None:
        sources = Sources(self.checkout)
        rows = [["step", "result", "commit", "seed", "time", "note"], *(self.row(step, sources) for step in steps)]
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        for row in rows:
            print("  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip())
        passed = sum(self.has_passed(step, sources) for step in steps)
        print(f"{passed} of {len(steps)} steps have passed on the product and the tests of {sources.name}")


def outdated(attempt: Attempt, step: Step, sources: Sources) -> str:
    """Returns why an attempt does not count for these sources, or an empty text if it counts."""
    if attempt.product != sources.product_digest:
        return " on other product code"
    return "" if attempt.tests == step.digest(sources) else " with other tests"


def next_to_start(waiting: list[Step], running: list[Step]) -> Step | None:
    for index, step in enumerate(waiting):
        if step.fits_beside(running) and all(step.may_pass(earlier) for earlier in waiting[:index]):
            return step
    return None


def say(*lines: str) -> None:
    """Prints the lines in one piece, since other steps print too."""
    print("".join(f"{line}\n" for line in lines), end="", flush=True)


@contextlib.contextmanager
def locked(file: Path) -> Iterator[bool]:
    """Yields whether this process has got the lock. The kernel releases it when the process ends."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("w") as handle:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
            is_ours = True
        except BlockingIOError:
            is_ours = False
        yield is_ours


def main(checkout: Path, build: Step, steps: list[Step], program: str = ".ci/long", subfolder: str = "") -> int:
    """Returns 0 if all chosen steps have passed on the present sources."""
    own_folder = checkout / ".ci" / "results"
    saved = SAVED_RESULTS.replace("*", Path(program).name)
    parser = argparse.ArgumentParser(prog=program, description=__doc__)
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help="a step, which runs even if it has passed, or a group such as 'sweeps'")
    parser.add_argument("--list", action="store_true", help="only print the table")
    parser.add_argument(
        "--save", action="store_true", help=f"only write the results on this product code to {saved}, for a commit")
    parser.add_argument("--seed", type=int, help="the seed of an earlier run, from the table")
    parser.add_argument(
        "--results", type=Path, default=own_folder, metavar="FOLDER",
        help="where results and logs go, in place of .ci/results. Checkouts that share it divide the steps")
    options = parser.parse_args()

    def is_named(step: Step, name: str) -> bool:
        return f"{step.name}/".startswith(name.rstrip("/") + "/")

    for name in options.names:
        if not any(is_named(step, name) for step in steps):
            parser.error(f"there is no step or group '{name}'; --list shows them")
    results = options.results.resolve()
    for file in filter(Path.is_file, (results, *results.parents)):
        parser.error(f"--results needs a folder, and {file} is a file")
    if is_among_sources(results, checkout):
        parser.error("--results needs a folder outside the checkout, or one that Git ignores")
    chosen = [step for step in steps if not options.names or any(is_named(step, name) for name in options.names)]
    run = Run(checkout, Journal(results / subfolder, checkout / saved), build, options.seed)
    if options.save:
        if changed := run.sources.uncommitted_product:
            parser.error(f"--save would drop the commit's results: the product has uncommitted changes, such as {min(changed)}")
        run.save(steps)
    if options.list or options.save:
        # A reader such as head may leave early.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        run.print_table(chosen)
        return 0

    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        # A signal that the caller ignores, as nohup does, stays ignored.
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    with locked(own_folder / "lock") as is_alone:
        if not is_alone:
            sys.exit("steps are running in this checkout; use a second one, with the same --results")
        try:
            run.run_all(chosen, repeated=options.names)
            sources = Sources(checkout)
            status = 0 if all(run.has_passed(step, sources) for step in chosen) else 1
        except KeyboardInterrupt:
            status = 130
    run.print_table(steps)
    if status == 0 and run.is_plan_outdated():
        sys.exit("the sources have changed, and may have more tests; run the command again")
    return status
