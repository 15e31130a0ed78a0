"""A step, and how its command runs."""

import contextlib
import os
import re
import signal
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from journal import FAILED, INTERRUPTED, PASSED, TIMED_OUT

GRACE_S = 20

# Surefire's last line for a module. Its lines for single classes go on with the time.
TESTS_OF_MODULE = re.compile(r"Tests run: (\d+), Failures: \d+, Errors: \d+, Skipped: (\d+)$", re.MULTILINE)


@dataclass(frozen=True)
class Step:
    name: str
    command: Callable[[int], list[str]]
    """Returns the command for a seed."""
    counts_tests: bool = False
    """Whether the step fails if Maven runs no test, as after a class was renamed."""
    limit_s: float = 3600
    """Ends a step that hangs. Steps are planned for a quarter of this."""

    def run(self, seed: int, checkout: Path, log: Path) -> tuple[str, str]:
        """Runs the command to its end, or until Ctrl-C. Returns the result and a note."""
        command = self.command(seed)
        with log.open("w") as output:
            print("$", *command, file=output, flush=True)
            process = subprocess.Popen(
                command, cwd=checkout, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
        try:
            result = PASSED if process.wait(self.limit_s) == 0 else FAILED
        except subprocess.TimeoutExpired:
            return TIMED_OUT, ""
        except KeyboardInterrupt:
            return INTERRUPTED, ""
        finally:
            end_group(process)
        if not self.counts_tests:
            return result, ""
        modules = TESTS_OF_MODULE.findall(log.read_text(errors="replace"))
        tests, skipped = (sum(int(module[column]) for module in modules) for column in (0, 1))
        if tests == skipped:
            return FAILED, "no test has run"
        return result, f"tests: {tests}" + (f", skipped: {skipped}" if skipped else "")


def end_group(process: subprocess.Popen[bytes]) -> None:
    """Ends the command and all that it has started. Its scripts first get time to clean up."""
    with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired, KeyboardInterrupt):
        os.killpg(process.pid, signal.SIGTERM)
        process.wait(GRACE_S)
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()
