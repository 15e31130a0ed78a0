"""Builds the checkout, runs steps side by side, and keeps their results."""

import contextlib
import dataclasses
import random
import re
import shutil
import threading
import time
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait

from checkout import Checkout
from journal import PASSED, UNFINISHED, Attempt, Journal
from step import BACKGROUND_STEPS, PLACES, Step

SHOWN_LINES = 30
# The first line of a failure, from Maven, ChosenTests.java, javac or Python.
FAILURE = re.compile(r"\[ERROR]|== failed |(FAIL|ERROR): |.*: (error|warning): ")
COPIED_BY_BUILD = ("*/src/*/resources/*", "bin/*", "broker/cli/tools/classes", "package/image/*", "package/monitoring/*")


class Run:
    """The work of one command in one checkout."""

    def __init__(self, checkout: Checkout, journal: Journal, seed: int | None, valid_commits: set[str]) -> None:
        """An earlier pass of a step counts if it was on one of the valid commits."""
        self.checkout = checkout
        self.journal = journal
        self.seed = seed
        self.valid_commits = valid_commits
        self.commit = checkout.commit()
        self.attempts: list[Attempt] = []
        self.stop = threading.Event()

    def has_passed(self, step: Step) -> bool:
        latest = self.journal.latest(step.name)
        return latest is not None and latest.result == PASSED and (latest in self.attempts or latest.commit in self.valid_commits)

    def run_all(self, build: list[Step], steps: list[Step], repeated: list[str]) -> bool:
        """Runs the steps that have yet to pass, and the repeated ones. Returns False if a step of the build has failed.

        The steps of the build run side by side, and all must pass before any other step starts.
        """
        waiting = [step for step in steps if step not in build and (step.name in repeated or not self.has_passed(step))]
        running: dict[Future[Attempt], Step] = {}
        with ThreadPoolExecutor(PLACES + BACKGROUND_STEPS) as threads:
            try:
                if build and (waiting or any(step in build for step in steps)):
                    self.clean_after_deletion()
                    if any(attempt.result != PASSED for attempt in list(threads.map(self.attempt, build))):
                        return False
                while waiting or running:
                    if step := next_to_start(waiting, list(running.values())):
                        waiting.remove(step)
                        running[threads.submit(self.attempt, step)] = step
                    else:
                        for ended in wait(running, return_when=FIRST_COMPLETED).done:
                            ended.result()
                            del running[ended]
            finally:
                self.stop.set()
        return True

    def clean_after_deletion(self) -> None:
        """Deletes the last build if a file that it has copied is gone, since Maven would keep the copy."""
        root = self.checkout.folder
        listing = root / "target/copied-for-steps"
        if listing.exists() and not all((root / file).exists() for file in listing.read_text().splitlines()):
            for pom in self.checkout.files("*/pom.xml"):
                with contextlib.suppress(FileNotFoundError):
                    shutil.rmtree((root / pom).with_name("target"))
        listing.parent.mkdir(exist_ok=True)
        listing.write_text("\n".join(file for file in self.checkout.files(*COPIED_BY_BUILD) if (root / file).exists()))

    def seed_for(self, step: Step) -> int:
        """A step keeps the seed of a failure until it passes, since a fresh seed would hide the defect."""
        if self.seed is not None:
            return self.seed
        ended = [attempt for attempt in self.journal.attempts(step.name) if attempt.result != UNFINISHED]
        if ended and ended[-1].has_failed():
            return ended[-1].seed
        return random.randrange(10**6, 2 * 10**9) if step.seed is None else step.seed

    def attempt(self, step: Step) -> Attempt:
        latest = self.journal.latest(step.name)
        attempt = Attempt(step.name, latest.number + 1 if latest else 1, self.commit, self.seed_for(step))
        log = self.journal.log_of(attempt)
        self.journal.store(attempt)
        say(f"{time.strftime('%H:%M')} {step.name}: {log}")
        begun_s = time.monotonic()
        outcome = step.run(attempt, self.checkout.folder, log, self.stop)
        seconds = round(time.monotonic() - begun_s)
        # After an edit or a checkout during the run, the step has read files of two states.
        commit = self.commit if self.checkout.commit() == self.commit else f"{self.commit.rstrip('+')}+"
        attempt = dataclasses.replace(outcome, commit=commit, seconds=seconds)
        self.journal.store(attempt)
        self.attempts.append(attempt)
        shown = excerpt(log.read_text(errors="replace").splitlines()) if attempt.has_failed() else []
        say(*shown, f"{time.strftime('%H:%M')} {step.name}: {attempt.result} after {seconds} s")
        return attempt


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
