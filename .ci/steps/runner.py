"""Runs the steps that are due, side by side, and keeps their results."""

import contextlib
import dataclasses
import fcntl
import random
import re
import shutil
import threading
import time
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from pathlib import Path

from journal import INTERRUPTED, PASSED, Attempt, Journal
from parts import ALL_PARTS
from sources import Sources, matching
from step import BACKGROUND_STEPS, PLACES, Due, Step

SHOWN_LINES = 30
# The first line of a failure, from Maven, ChosenTests.java, javac or Python.
FAILURE = re.compile(r"\[ERROR]|== failed |(FAIL|ERROR): |.*: (error|warning): ")
COPIED_BY_BUILD = ("*/src/*/resources/*", "bin/*", "package/image/*", "package/monitoring/*")


class Run:
    """The work of one command in one checkout."""

    def __init__(self, checkout: Path, journal: Journal, build: list[Step], build_kind: str, seed: int | None) -> None:
        """The steps of the build run side by side, and all must pass before any other step starts.

        A build of another kind may have fewer modules, and so does not count.
        """
        self.checkout = checkout
        self.journal = journal
        self.build = build
        self.build_kind = build_kind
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
        attempts = [attempt for attempt in attempts if not step.outdates(attempt, sources)] or attempts
        return attempts[-1] if attempts else None

    def has_passed(self, step: Step, sources: Sources) -> bool:
        latest = self.latest(step, sources)
        return latest is not None and latest.result == PASSED and not step.outdates(latest, sources)

    def run_all(self, steps: list[Step], repeated: list[str]) -> bool:
        """Returns False if the build has failed.

        Begins with the steps that have no result. The failed ones follow, and then those of other sources.
        """

        def turn(step: Step) -> int:
            latest = self.latest(step, self.sources)
            if step.due is not Due.AFTER_ANY_CHANGE or latest is None or latest.result == INTERRUPTED:
                return 0
            return 1 if latest.has_failed() else 2

        waiting = [step for step in sorted(steps, key=turn) if step not in self.build and self.is_due(step, repeated)]
        running: dict[Future[None], Step] = {}
        with ThreadPoolExecutor(PLACES + BACKGROUND_STEPS) as threads:
            try:
                if any(step in self.build for step in steps) and not self.run_build(threads):
                    return False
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
                    elif not self.run_build(threads):
                        return False
            finally:
                self.stop.set()
        return True

    def is_plan_outdated(self) -> bool:
        return Sources(self.checkout).build_stamp() != self.build_stamp

    def is_due(self, step: Step, repeated: list[str]) -> bool:
        return step.due is Due.ALWAYS or step.name in repeated or not self.has_passed(step, self.sources)

    def run_once(self, step: Step, repeated: list[str]) -> None:
        with locked(self.journal.lock_of(step.name)) as is_ours:
            if not is_ours:
                say(f"{step.name} runs in another checkout")
            elif self.is_due(step, repeated):
                self.attempt(step)

    def is_built(self) -> bool:
        return self.mark.exists() and self.mark.read_text() == f"{self.build_kind} {self.build_stamp}"

    def run_build(self, threads: ThreadPoolExecutor) -> bool:
        self.mark.unlink(missing_ok=True)
        self.clean_after_deletion()
        if any(attempt.result != PASSED for attempt in list(threads.map(self.attempt, self.build))):
            return False
        self.mark.write_text(f"{self.build_kind} {self.build_stamp}")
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
            step.name, begun, sources.name, self.seed_for(step),
            product=sources.product_digest(step.reads), tests=step.digest(sources), subject=step.subject_digest(sources))
        log = self.journal.log_of(attempt)
        self.journal.store(attempt)
        say(f"{time.strftime('%H:%M')} {step.name}: {log}")
        # The step may have read a file that was changed and put back.
        code = sources.code.intersection(step.own_files or ()).union(*(sources.parts[part] for part in step.reads))
        written_ns = sources.last_write_ns(code)
        begun_s = time.monotonic()
        outcome = step.run(attempt.seed, self.checkout, log, self.journal.class_times_of(attempt), self.stop)
        if step.outdates(attempt, Sources(self.checkout)) or sources.last_write_ns(code) != written_ns:
            attempt = dataclasses.replace(attempt, sources=f"{attempt.sources}+edited", tests="", subject="")
        seconds = round(time.monotonic() - begun_s)
        attempt = dataclasses.replace(attempt, seconds=seconds, **dataclasses.asdict(outcome))
        self.journal.store(attempt)
        shown = excerpt(log.read_text(errors="replace").splitlines()) if attempt.has_failed() else []
        say(*shown, f"{time.strftime('%H:%M')} {step.name}: {attempt.result} after {seconds} s")
        return attempt

    def save(self, steps: list[Step]) -> None:
        """Saves the attempts on this product code, the last one on each subject, and each failure whose seed is still due."""
        present = set(self.sources.product_digest(ALL_PARTS).split())
        names = {step.name for step in steps if step.due is not Due.ALWAYS}
        kept: list[Attempt] = []
        # The other command has other steps, and so has a shallow clone.
        for name in sorted(names | {attempt.step for attempt in self.journal.saved_attempts}):
            ended = self.ended_attempts(name)
            last = [attempt for attempt in ended[-1:] if attempt.has_failed()]
            last += [attempt for attempt in ended if attempt.subject][-1:]
            kept += [attempt for attempt in ended if attempt in last or (attempt.product and present >= {*attempt.product.split()})]
        self.journal.save(kept)

    def row(self, step: Step, sources: Sources) -> list[str]:
        latest = self.latest(step, sources)
        if latest is None:
            return [step.name, "not run", "", "", "", ""]
        with locked(self.journal.lock_of(step.name)) as is_idle:
            result = "running" if latest.result == INTERRUPTED and not is_idle else latest.result
        result += step.outdates(latest, sources)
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


def excerpt(log: list[str]) -> list[str]:
    """Returns the first failure of a log, and the log's end. A forge shows only these lines."""
    head, end = log[:-SHOWN_LINES], log[-SHOWN_LINES:]
    first = next((number for number, line in enumerate(head) if FAILURE.match(line)), None)
    return end if first is None else [*head[first:first + SHOWN_LINES], "…", *end]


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
