"""The state of a checkout's files, and which of them make each part of the product."""

import hashlib
import os
import re
import subprocess
from collections.abc import Iterable
from fnmatch import fnmatchcase, translate
from pathlib import Path

from parts import ALL_PARTS, CORE, Part

PAGES = ("*.md", "docs/*", "mkdocs.yml")

# Any other file belongs to the product. So a new kind of file repeats too many steps, never too few.
TESTS_AND_TOOLS = (
    "*/src/test/*", "compat-tests/*", "bench/*", "broker/architecture/pom.xml", "broker/simulation/pom.xml",
    "junit/examples/*", "junit/projects/*", "package/test*", "package/try*",
    ".ci/*", ".github/*", ".mvn/checkstyle.xml", "pom-style.xml", ".editorconfig", ".gitignore",
)

# The files that the option --save writes. No step depends on them.
SAVED_FILES = ".ci/saved/*"

# The output of a run, the dumps of a JVM, and the files of an editor. They count only if Git tracks them.
LEFTOVERS = ("/*.out", "/*.log", "*.hprof", ".attach_pid*", ".*.sw?", "*~")


def is_among_sources(folder: Path, checkout: Path) -> bool:
    """Returns whether new files in this folder would count as sources."""
    command = ["git", "check-ignore", "--quiet", str(folder / "file")]
    return folder.is_relative_to(checkout.resolve()) and subprocess.run(command, cwd=checkout).returncode != 0


def matching(files: Iterable[str], patterns: Iterable[str]) -> set[str]:
    """Returns the files that match a pattern. A star matches slashes too."""
    return set(filter(re.compile("|".join(map(translate, patterns))).fullmatch, files))


class Sources:
    """The files of a checkout at one moment, by their paths."""

    def __init__(self, checkout: Path) -> None:
        self.checkout = checkout
        commit = self.git("rev-parse", "HEAD")[0][:9]
        entries = (entry.partition("\t") for entry in self.git("ls-tree", "-rz", commit))
        self.states = {file: blob for blob, _, file in entries if not fnmatchcase(file, SAVED_FILES)}
        changed = self.git("diff", "-z", "--name-only", "--no-renames", commit)
        changed += self.git("ls-files", "-z", "--others", "--exclude-standard", *(f"--exclude={name}" for name in LEFTOVERS))
        changed = [file for file in changed if not fnmatchcase(file, SAVED_FILES)]
        # Some steps build the last commit. So a file has another state once its change is committed.
        for file in changed:
            content = hashlib.sha256((checkout / file).read_bytes()).hexdigest() if (checkout / file).is_file() else ""
            self.states[file] = f"{self.states.get(file)}+{content} {os.access(checkout / file, os.X_OK)}"
        self.name = f"{commit}+{self.digest(changed)[:6]}" if changed else commit
        self.code = self.states.keys() - matching(self.states, PAGES)
        self.product = self.code - matching(self.code, TESTS_AND_TOOLS)
        self.uncommitted_product = self.product.intersection(changed)
        self.parts = {part: matching(self.product, part.patterns.split()) for part in ALL_PARTS}
        self.parts[CORE] = self.product.difference(*self.parts.values())
        self.part_digests = {part: self.digest(files) for part, files in self.parts.items()}

    def product_digest(self, parts: Iterable[Part]) -> str:
        """Returns a text such as 'core=88872af06f0ca1fa demo=5636f46bab47346e'."""
        return " ".join(f"{part.name}={self.part_digests[part]}" for part in parts)

    def git(self, *arguments: str) -> list[str]:
        return list(filter(None, os.fsdecode(subprocess.check_output(["git", *arguments], cwd=self.checkout)).split("\0")))

    def digest(self, files: Iterable[str], *words: str) -> str:
        lines = [*(f"{file} {self.states.get(file)}" for file in sorted(files)), *words]
        return hashlib.sha256(os.fsencode("\0".join(lines))).hexdigest()[:16]

    def build_stamp(self) -> str:
        """Changes even if code was changed and put back, since Maven may have built the other code meanwhile."""
        return f"{self.digest(self.code)} {self.last_write_ns(self.code)}"

    def last_write_ns(self, files: Iterable[str]) -> int:
        paths = (self.checkout / file for file in files)
        return max(path.stat().st_mtime_ns for path in paths if path.is_file())
