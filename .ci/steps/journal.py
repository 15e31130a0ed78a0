"""The results of steps, kept in a folder."""

import dataclasses
import json
from dataclasses import dataclass
from pathlib import Path

PASSED = "passed"
FAILED = "failed"
TIMED_OUT = "timed out"
INTERRUPTED = "interrupted"


@dataclass(frozen=True)
class Attempt:
    """One run of a step. It is stored as interrupted when it begins, so that a killed run leaves the truth."""

    step: str
    begun: str
    sources: str
    seed: int
    result: str = INTERRUPTED
    seconds: int = 0
    note: str = ""
    product: str = ""
    """The digest of the product's files."""
    tests: str = ""
    """The digest of the step's command and own files."""

    def has_failed(self) -> bool:
        return self.result in (FAILED, TIMED_OUT)


class Journal:
    """Has a folder for each step, with a JSON file and a log for each attempt."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def attempts(self, step: str) -> list[Attempt]:
        """Returns the attempts of a step, the oldest first."""
        return [Attempt(**json.loads(file.read_text())) for file in sorted((self.folder / step).glob("*.json"))]

    def log_of(self, attempt: Attempt) -> Path:
        return self.folder / attempt.step / f"{attempt.begun}.log"

    def lock_of(self, step: str) -> Path:
        return self.folder / step / "lock"

    def store(self, attempt: Attempt) -> None:
        draft = self.log_of(attempt).with_suffix(".draft")
        draft.parent.mkdir(parents=True, exist_ok=True)
        draft.write_text(json.dumps(dataclasses.asdict(attempt)) + "\n")
        draft.replace(draft.with_suffix(".json"))
