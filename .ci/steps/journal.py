"""The results of steps, kept in a folder and in a file for Git."""

import dataclasses
import json
from collections.abc import Iterable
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

    def line(self) -> str:
        return json.dumps(dataclasses.asdict(self)) + "\n"


class Journal:
    """Has a folder for each step, with a JSON file and a log for each attempt. Saved attempts count like those."""

    def __init__(self, folder: Path, saved: Path) -> None:
        self.folder = folder
        self.saved = saved

    def attempts(self, step: str) -> list[Attempt]:
        """Returns the attempts of a step, the oldest first."""
        lines = self.saved.read_text().splitlines() if self.saved.exists() else []
        lines += [file.read_text() for file in (self.folder / step).glob("*.json")]
        attempts = {Attempt(**json.loads(line)) for line in lines}
        return sorted((attempt for attempt in attempts if attempt.step == step), key=lambda attempt: attempt.begun)

    def save(self, attempts: Iterable[Attempt]) -> None:
        """Replaces the saved attempts."""
        self.saved.write_text("".join(attempt.line() for attempt in attempts))

    def log_of(self, attempt: Attempt) -> Path:
        return self.folder / attempt.step / f"{attempt.begun}.log"

    def lock_of(self, step: str) -> Path:
        return self.folder / step / "lock"

    def store(self, attempt: Attempt) -> None:
        draft = self.log_of(attempt).with_suffix(".draft")
        draft.parent.mkdir(parents=True, exist_ok=True)
        draft.write_text(attempt.line())
        draft.replace(draft.with_suffix(".json"))
