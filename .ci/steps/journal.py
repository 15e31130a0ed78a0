"""The results and logs of steps. They lie in a folder that Git ignores."""

import contextlib
import dataclasses
import json
from dataclasses import dataclass
from pathlib import Path

PASSED = "passed"
FAILED = "failed"
TIMED_OUT = "timed out"
UNFINISHED = "unfinished"


@dataclass(frozen=True)
class Attempt:
    """One run of a step. It is stored as unfinished when it begins, so that a killed run leaves the truth."""

    step: str
    number: int
    commit: str
    """Ends with a plus if the checkout had uncommitted changes."""
    seed: int
    result: str = UNFINISHED
    seconds: int = 0
    cpu_seconds: int = 0
    passed_tests: int = 0
    failed_tests: int = 0
    skipped_tests: int = 0
    note: str = ""

    def has_failed(self) -> bool:
        return self.result in (FAILED, TIMED_OUT)


class Journal:
    """Has a folder for each step, with files for each attempt, such as tests/upgrade/2.json and tests/upgrade/2.log."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def attempts(self, step: str) -> list[Attempt]:
        """Returns the attempts of a step, the oldest first. A file in another format is no attempt."""
        attempts = []
        for file in (self.folder / step).glob("*.json"):
            with contextlib.suppress(TypeError, ValueError):
                attempts.append(Attempt(**json.loads(file.read_text())))
        return sorted(attempts, key=lambda attempt: attempt.number)

    def latest(self, step: str) -> Attempt | None:
        return next(reversed(self.attempts(step)), None)

    def log_of(self, attempt: Attempt) -> Path:
        return self.folder / attempt.step / f"{attempt.number}.log"

    def store(self, attempt: Attempt) -> None:
        draft = self.log_of(attempt).with_suffix(".draft")
        draft.parent.mkdir(parents=True, exist_ok=True)
        draft.write_text(json.dumps(dataclasses.asdict(attempt)) + "\n")
        draft.replace(draft.with_suffix(".json"))
