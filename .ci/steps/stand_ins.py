"""A base for tests of the runner, with stand-in steps in a repository of its own."""

import os
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

# A stand-in notes its name and seed in "ran". It then runs the script of its name, if a test has written one.
STAND_INS = """
import sys
from dataclasses import replace
from pathlib import Path
from cli import Command, main
from parts import CONSOLE_PAGES, CORE
from step import Due, Step

def step(name, **more):
    script = f"echo {name} $0 >> ../ran; [ ! -e ../{name[-1]}.sh ] || . ../{name[-1]}.sh"
    return Step(name, lambda seed: ["sh", "-c", script, str(seed)], own_files=frozenset([f"bench/{name[-1]}"]), **more)

steps = [step("one/a"), step("one/b"), step("two/c")]
if Path("../special").exists():
    steps = [step("counted/e", counts_tests=True), step("limited/f", limit_s=0.1)]
if Path("../lanes").exists():
    steps = [step("g", places=2), step("h", places=1), step("i", places=1), step("j", places=0, seed=5), step("k")]
checking_build = []
if Path("../parts").exists():
    steps = [step("core/l"), step("part/m", reads=(CORE, CONSOLE_PAGES), subject=CONSOLE_PAGES.patterns)]
if Path("../short").exists():
    checking_build = [step("quick/n", due=Due.ALWAYS), step("scripts/o", due=Due.ALWAYS)]
    steps = [step("smoke/p", due=Due.ALWAYS), replace(steps[1], due=Due.AFTER_CHANGE_OF_SUBJECT)]
sys.exit(main(Path.cwd(), Command("stand-in", "", step("build"), steps, checking_build)))
"""

HANG = "sleep 600 & echo $! > ../sleeper.draft; mv ../sleeper.draft ../sleeper; wait"


class WithStandIns(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout = self.folder / "checkout"
        self.checkout.mkdir()
        self.saved = self.checkout / ".ci/saved/results.jsonl"
        self.git("init")
        (self.checkout / ".ci").mkdir()
        (self.checkout / ".gitignore").write_text("target/\n/.ci/results/\n")
        self.commit("first")

    def git(self, *arguments: str) -> None:
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments]
        subprocess.run(command, cwd=self.checkout, check=True, capture_output=True)

    def commit(self, text: str, file: str = "source") -> None:
        (self.checkout / file).parent.mkdir(parents=True, exist_ok=True)
        (self.checkout / file).write_text(text)
        self.git("add", ".")
        self.git("commit", "-m", text)

    def script(self, step: str, text: str) -> None:
        (self.folder / f"{step[-1]}.sh").write_text(text)

    def start(self, *arguments: str) -> subprocess.Popen[str]:
        return subprocess.Popen(
            [sys.executable, "-B", "-c", STAND_INS, *arguments], cwd=self.checkout, text=True,
            env=os.environ | {"PYTHONPATH": str(Path(__file__).resolve().parent)},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def long(self, *arguments: str) -> tuple[int, list[str]]:
        """Returns the exit code and the steps that ran. Keeps the output and the seeds."""
        ran = self.folder / "ran"
        ran.write_text("")
        process = self.start(*arguments)
        self.output = process.communicate()[0]
        self.seeds = dict(line.split() for line in ran.read_text().splitlines())
        return process.returncode, list(self.seeds)

    def save_and_forget(self) -> None:
        """Leaves only the saved results, as in a fresh clone."""
        self.long("--save")
        shutil.rmtree(self.checkout / ".ci/results")

    def start_hanging(self, step: str, *arguments: str) -> tuple[subprocess.Popen[str], int]:
        """Returns when the step hangs, with the runner and the id of a process that the step has started."""
        self.script(step, HANG)
        process = self.start(*arguments)
        self.enterContext(process)
        self.addCleanup(process.terminate)
        while not (self.folder / "sleeper").exists():
            self.assertIsNone(process.poll())
            time.sleep(0.02)
        (self.folder / f"{step[-1]}.sh").unlink()
        return process, int((self.folder / "sleeper").read_text())
