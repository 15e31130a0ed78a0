"""The results of steps, kept in a folder, and the state of the sources that each result is about."""

import dataclasses
import hashlib
import json
import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

PASSED = "passed"
FAILED = "failed"
TIMED_OUT = "timed out"
INTERRUPTED = "interrupted"


def sources_of(checkout: Path) -> str:
    """Returns the commit. If the checkout differs from it, a plus and a digest of the differences follow."""

    def git(*arguments: str) -> bytes:
        return subprocess.run(["git", *arguments], cwd=checkout, check=True, stdout=subprocess.PIPE).stdout

    changes = git("diff", "--binary", "--no-ext-diff", "HEAD")
    for name in git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0"):
        file = checkout / os.fsdecode(name)
        if file.is_file():
            changes += name + hashlib.sha256(file.read_bytes()).digest()
    commit = git("rev-parse", "HEAD").decode()[:9]
    return f"{commit}+{hashlib.sha256(changes).hexdigest()[:6]}" if changes else commit


def last_write_in(checkout: Path) -> int:
    """Returns the time of the last change to a tracked file, in nanoseconds."""
    names = subprocess.check_output(["git", "ls-files", "-z"], cwd=checkout).split(b"\0")
    files = (checkout / os.fsdecode(name) for name in names)
    return max(file.stat().st_mtime_ns for file in files if file.is_file())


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
