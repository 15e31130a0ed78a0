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
from pathlib import Path

from journal import FAILED, PASSED, TIMED_OUT, UNFINISHED, Attempt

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
TESTS_OF_MODULE = re.compile(r"Tests run: (\d+), Failures: (\d+), Errors: (\d+), Skipped: (\d+)$", re.MULTILINE)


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
    paths: str = ""
    """The files of the part that the step tests, and those of its tests. A star matches slashes too."""

    def fits_beside(self, running: list["Step"]) -> bool:
        places = [step.places for step in (self, *running)]
        return not running or (sum(places) <= PLACES and places.count(BACKGROUND) <= BACKGROUND_STEPS)

    def may_pass(self, waiting: "Step") -> bool:
        """The steps with places start in their order, and so do those in the background."""
        return waiting.places != ALONE and (self.places == BACKGROUND) != (waiting.places == BACKGROUND)

    def run(self, attempt: Attempt, checkout: Path, log: Path, stop: threading.Event) -> Attempt:
        """Runs the command to its end or until the stop, and returns the attempt with its result."""
        command = self.command(attempt.seed)
        environment = {**os.environ, "TEST_TIMES_FILE": str(log.with_suffix(".times"))}
        with log.open("w") as output:
            print("$", *command, file=output, flush=True)
            command = [*LOW_PRIORITY, *command] if self.places == BACKGROUND else command
            process = subprocess.Popen(
                command, cwd=checkout, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                start_new_session=True)
        try:
            outcome = self.await_end(attempt, process, stop)
        finally:
            end_group(process)
        if not self.counts_tests or outcome.result in (TIMED_OUT, UNFINISHED):
            return outcome
        modules = TESTS_OF_MODULE.findall(log.read_text(errors="replace"))
        tests, failures, errors, skipped = (sum(int(module[column]) for module in modules) for column in range(4))
        outcome = replace(outcome, passed_tests=tests - failures - errors - skipped, failed_tests=failures + errors, skipped_tests=skipped)
        return replace(outcome, result=FAILED, note="no test has run") if tests == skipped else outcome

    def await_end(self, attempt: Attempt, process: subprocess.Popen[bytes], stop: threading.Event) -> Attempt:
        deadline_s = time.monotonic() + self.limit_s
        while not stop.wait(POLL_S):
            has_ended, status, usage = os.wait4(process.pid, os.WNOHANG)
            if has_ended:
                process.returncode = os.waitstatus_to_exitcode(status)
                return replace(attempt, result=FAILED if status else PASSED, cpu_seconds=round(usage.ru_utime + usage.ru_stime))
            if time.monotonic() > deadline_s:
                return replace(attempt, result=TIMED_OUT)
        return replace(attempt, result=UNFINISHED)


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
