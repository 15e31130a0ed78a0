"""A base for tests of the runner, with stand-in steps in a repository of its own."""

import os
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

# A stand-in notes its name and seed in "ran". It then runs the script of its name, if a test has written one.
STAND_INS = """
import sys
from pathlib import Path
from cli import Command, main
from step import Step

def step(name, **more):
    script = f"echo {name} $0 >> ../ran; [ ! -e ../{name[-1]}.sh ] || . ../{name[-1]}.sh"
    return Step(name, lambda seed: ["sh", "-c", script, str(seed)], **more)

steps = [step("one/a"), step("one/b"), step("two/c")]
if Path("../special").exists():
    steps = [step("counted/e", counts_tests=True), step("limited/f", limit_s=0.1)]
if Path("../lanes").exists():
    steps = [step("g", places=2), step("h", places=1), step("i", places=1), step("j", places=0, seed=5), step("k")]
more = {}
if Path("../short").exists():
    steps = [step("smoke/p", counts_tests=True)]
    parts = [step("parts/l", paths="chart/*"), step("parts/m", paths="console/* tests/console")]
    more = {"checking_build": [step("quick/n"), step("scripts/o")], "on_request": parts, "resumes": False}
sys.exit(main(Path.cwd(), Command("stand-in", "", step("build"), steps, **more)))
"""

HANG = "sleep 600 & echo $! > ../sleeper.draft; mv ../sleeper.draft ../sleeper; wait"


class WithStandIns(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout = self.folder / "checkout"
        self.checkout.mkdir()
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

    def start_hanging(self, step: str) -> tuple[subprocess.Popen[str], int]:
        """Returns when the step hangs, with the runner and the id of a process that the step has started."""
        self.script(step, HANG)
        process = self.enterContext(self.start())
        self.addCleanup(process.terminate)
        while not (self.folder / "sleeper").exists():
            self.assertIsNone(process.poll())
            time.sleep(0.02)
        (self.folder / f"{step[-1]}.sh").unlink()
        return process, int((self.folder / "sleeper").read_text())
