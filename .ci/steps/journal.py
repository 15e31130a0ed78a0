"""The results of steps, kept in a folder and in a file for Git."""

import contextlib
import dataclasses
import json
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from pathlib import Path

PASSED = "passed"
FAILED = "failed"
TIMED_OUT = "timed out"
INTERRUPTED = "interrupted"

TIME_FORMAT = "%Y%m%dT%H%M%S.%fZ"

# The results on both sides of a merge conflict are valid.
CONFLICT_MARKERS = ("<<<<<<<", "|||||||", "=======", ">>>>>>>")


@dataclass(frozen=True)
class Attempt:
    """One run of a step. It is stored as interrupted when it begins, so that a killed run leaves the truth."""

    step: str
    begun: str
    sources: str
    seed: int
    result: str = INTERRUPTED
    seconds: int = 0
    cpu_seconds: int = 0
    note: str = ""
    product: str = ""
    """The digests of the parts that the step reads."""
    tests: str = ""
    """The digest of the step's command and own files."""
    subject: str = ""
    """The digest of the step's subject, if it has one."""

    def has_failed(self) -> bool:
        return self.result in (FAILED, TIMED_OUT)

    def line(self) -> str:
        return json.dumps(dataclasses.asdict(self)) + "\n"


def parse(line: str) -> Attempt | None:
    with contextlib.suppress(TypeError, ValueError):
        attempt = Attempt(**json.loads(line))
        datetime.strptime(attempt.begun, TIME_FORMAT)
        if all(type(getattr(attempt, field.name)) is field.type for field in dataclasses.fields(attempt)):
            return attempt
    return None


def read(file: Path) -> Iterator[Attempt]:
    """Exits at a damaged line, since it may have held a failure."""
    for number, line in enumerate(file.read_text(errors="replace").splitlines(), 1):
        if line.strip() and not line.startswith(CONFLICT_MARKERS):
            yield parse(line) or sys.exit(f"line {number} of {file} is no result; restore the file or delete it")


class Journal:
    """Has a folder for each step, with a JSON file and a log for each attempt. Saved attempts count like those."""

    def __init__(self, folder: Path, saved: Path) -> None:
        self.folder = folder
        self.saved = saved
        self.saved_attempts = list(read(saved)) if saved.exists() else []

    def attempts(self, step: str) -> list[Attempt]:
        """Returns the attempts of a step, the oldest first."""
        attempts = {*self.saved_attempts, *(attempt for file in (self.folder / step).glob("*.json") for attempt in read(file))}
        return sorted((attempt for attempt in attempts if attempt.step == step), key=lambda attempt: attempt.begun)

    def next_begin(self, step: str) -> str:
        """Returns the present time, or a later one if the step's last attempt is from a clock that was ahead."""
        times = [datetime.strptime(attempt.begun, TIME_FORMAT).replace(tzinfo=timezone.utc) for attempt in self.attempts(step)]
        return max([datetime.now(timezone.utc), *(time + timedelta(microseconds=1) for time in times)]).strftime(TIME_FORMAT)

    def save(self, attempts: Iterable[Attempt]) -> None:
        """Replaces the saved attempts."""
        self.saved_attempts = list(attempts)
        self.saved.parent.mkdir(exist_ok=True)
        self.saved.write_text("".join(attempt.line() for attempt in self.saved_attempts))

    def log_of(self, attempt: Attempt) -> Path:
        return self.folder / attempt.step / f"{attempt.begun}.log"

    def class_times_of(self, attempt: Attempt) -> Path:
        return self.log_of(attempt).with_suffix(".times")

    def lock_of(self, step: str) -> Path:
        return self.folder / step / "lock"

    def store(self, attempt: Attempt) -> None:
        draft = self.log_of(attempt).with_suffix(".draft")
        draft.parent.mkdir(parents=True, exist_ok=True)
        draft.write_text(attempt.line())
        draft.replace(draft.with_suffix(".json"))
