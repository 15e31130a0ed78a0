"""A step, and how its command runs."""

import contextlib
import os
import re
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from enum import Enum, auto
from pathlib import Path

from journal import FAILED, INTERRUPTED, PASSED, TIMED_OUT, Attempt
from parts import CORE, Part
from sources import Sources, matching

GRACE_S = 20
POLL_S = 0.02

# Tests with real processes mostly wait, so two cores have places for three steps.
PLACES = 3
# A step that runs Maven in the checkout may write the jars that any other step reads.
ALONE = PLACES + 1
# A step in the background takes no place, and gets the CPU time that the others leave.
BACKGROUND = 0
BACKGROUND_STEPS = 2

# Linux may divide the CPU among sessions first, and each step has a session of its own.
LOW_PRIORITY = ["sh", "-c", '{ echo 19 > /proc/self/autogroup; } 2> /dev/null; exec nice -n 19 "$@"', "sh"]

# Surefire's last line for a module. Its lines for single classes go on with the time.
TESTS_OF_MODULE = re.compile(r"Tests run: (\d+), Failures: \d+, Errors: \d+, Skipped: (\d+)$", re.MULTILINE)


class Due(Enum):
    """When a command runs a step."""

    AFTER_ANY_CHANGE = auto()
    """Unless the step has passed on the present parts that it reads, and with its present tests."""
    AFTER_CHANGE_OF_SUBJECT = auto()
    """Unless the step has passed on its present subject, whatever has changed elsewhere."""
    ALWAYS = auto()


@dataclass(frozen=True)
class Outcome:
    result: str
    cpu_seconds: int = 0
    note: str = ""


@dataclass(frozen=True)
class Step:
    name: str
    command: Callable[[int], list[str]]
    """Returns the command for a seed."""
    counts_tests: bool = False
    """Whether the step fails if it runs no test, as after a class was renamed."""
    limit_s: float = 3600
    """Ends a step that hangs. Steps are planned for a quarter of this."""
    places: int = ALONE
    seed: int | None = None
    """The seed of a step that gets no fresh one."""
    reads: tuple[Part, ...] = (CORE,)
    """The parts of the product that the result depends on."""
    subject: str = ""
    """Patterns for the files of the one part that the step tests, and for those of its tests."""
    due: Due = Due.AFTER_ANY_CHANGE
    own_files: frozenset[str] | None = None
    """The files outside the product that the result depends on. By default, these are all."""
    excerpts: frozenset[str] = frozenset()
    """The parts of other files that the result depends on."""

    def digest(self, sources: Sources) -> str:
        files = sources.states if self.own_files is None else self.own_files
        return sources.digest(files, *self.command(self.seed or 0), *sorted(self.excerpts))

    def subject_digest(self, sources: Sources) -> str:
        return sources.digest(matching(sources.code, self.subject.split())) if self.subject else ""

    def outdates(self, attempt: Attempt, sources: Sources) -> str:
        """Returns why an attempt does not count for these sources, or an empty text if it counts."""
        if self.due is Due.AFTER_CHANGE_OF_SUBJECT:
            return "" if attempt.subject == self.subject_digest(sources) else " before its part changed"
        if attempt.product != sources.product_digest(self.reads):
            return " on other product code"
        return "" if attempt.tests == self.digest(sources) else " with other tests"

    def fits_beside(self, running: list["Step"]) -> bool:
        places = [step.places for step in (self, *running)]
        return not running or (sum(places) <= PLACES and places.count(BACKGROUND) <= BACKGROUND_STEPS)

    def may_pass(self, waiting: "Step") -> bool:
        """The steps with places start in their order, and so do those in the background."""
        return waiting.places != ALONE and (self.places == BACKGROUND) != (waiting.places == BACKGROUND)

    def run(self, seed: int, checkout: Path, log: Path, class_times: Path, stop: threading.Event) -> Outcome:
        """Runs the command to its end, or until the stop. Its JUnit tests write their times to class_times."""
        command = self.command(seed)
        environment = {**os.environ, "TEST_TIMES_FILE": str(class_times)}
        with log.open("w") as output:
            print("$", *command, file=output, flush=True)
            command = [*LOW_PRIORITY, *command] if self.places == BACKGROUND else command
            process = subprocess.Popen(
                command, cwd=checkout, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                start_new_session=True)
        try:
            outcome = self.await_end(process, stop)
        finally:
            end_group(process)
        if not self.counts_tests or outcome.result in (TIMED_OUT, INTERRUPTED):
            return outcome
        modules = TESTS_OF_MODULE.findall(log.read_text(errors="replace"))
        tests, skipped = (sum(int(module[column]) for module in modules) for column in (0, 1))
        if tests == skipped:
            return replace(outcome, result=FAILED, note="no test has run")
        return replace(outcome, note=f"tests: {tests}" + (f", skipped: {skipped}" if skipped else ""))

    def await_end(self, process: subprocess.Popen[bytes], stop: threading.Event) -> Outcome:
        deadline_s = time.monotonic() + self.limit_s
        while not stop.wait(POLL_S):
            has_ended, status, usage = os.wait4(process.pid, os.WNOHANG)
            if has_ended:
                process.returncode = os.waitstatus_to_exitcode(status)
                return Outcome(PASSED if process.returncode == 0 else FAILED, round(usage.ru_utime + usage.ru_stime))
            if time.monotonic() > deadline_s:
                return Outcome(TIMED_OUT)
        return Outcome(INTERRUPTED)


def end_group(process: subprocess.Popen[bytes]) -> None:
    """Ends the command and all that it has started. Its scripts first get time to clean up."""
    deadline_s = time.monotonic() + GRACE_S
    was_running = process.returncode is None
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGTERM)
        # The command may end before its children have cleaned up. Signal 0 fails once all have ended.
        while was_running and time.monotonic() < deadline_s:
            process.poll()
            os.killpg(process.pid, 0)
            time.sleep(POLL_S)
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()
