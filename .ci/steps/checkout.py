"""What Git says about a checkout."""

import subprocess
from pathlib import Path


class Checkout:
    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def git(self, *arguments: str) -> list[str]:
        return subprocess.run(["git", *arguments], cwd=self.folder, check=True, capture_output=True, text=True).stdout.splitlines()

    def commit(self) -> str:
        """Returns the present commit, such as '964b2e5ea'. A plus follows it if a tracked file has uncommitted changes."""
        return self.git("rev-parse", "HEAD")[0][:9] + ("+" if self.git("diff", "--name-only", "HEAD") else "")

    def commits_from(self, first: str) -> set[str]:
        """Returns an ancestor of the present commit, and the commits that have followed it."""
        self.git("merge-base", "--is-ancestor", first, "HEAD")
        later = self.git("rev-list", "--ancestry-path", f"{first}..HEAD")
        return {commit[:9] for commit in (*self.git("rev-parse", f"{first}^{{commit}}"), *later)}

    def files(self, *paths: str) -> set[str]:
        """Returns the files that match a path, new files too. A star matches slashes."""
        return set(self.git("ls-files", "--cached", "--others", "--exclude-standard", "--", *paths))

    def changed_since(self, commit: str, *paths: str) -> set[str]:
        """Returns the files that differ from a commit's. These are all files if the clone lacks the commit."""
        try:
            changed = self.git("diff", "--name-only", "--no-renames", commit, "--", *paths)
        except subprocess.CalledProcessError:
            return self.files(*paths)
        return {*changed, *self.git("ls-files", "--others", "--exclude-standard", "--", *paths)}

    def edited_since(self, commit: str, *paths: str) -> set[str]:
        """Like changed_since, but without Java files that have only moved, or have only other imports."""
        ignored = ("-I^import ", "-I^package ", "--ignore-blank-lines")
        try:
            rows = self.git("diff", "--find-renames", "-l0", "--no-prefix", "-U0", *ignored, commit, "--", *paths)
        except subprocess.CalledProcessError:
            return self.files(*paths)
        edited = {row.removeprefix("+++ ") for row in rows if row.startswith("+++ ")}
        return {*edited, *self.git("ls-files", "--others", "--exclude-standard", "--", *paths)}
