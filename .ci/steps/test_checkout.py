"""Tests that the files of the repository work on macOS and Windows."""

import os
import subprocess
import unittest

from junit import CHECKOUT


def git(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["git", *words], cwd=CHECKOUT, env={**os.environ, "LC_ALL": "C"}, capture_output=True, encoding="utf-8")


class CheckoutTest(unittest.TestCase):
    def test_no_byte_above_127_follows_a_bare_variable(self) -> None:
        """The shell of macOS takes such a byte for a letter of the name. Pages and templates have shell code too."""
        found = git("grep", "-nIP", r"\$[A-Za-z_]\w*[^\x00-\x7f]")
        self.assertEqual((found.returncode, found.stdout), (1, ""))

    def test_git_converts_no_line_ends(self) -> None:
        files = git("ls-files", "--eol").stdout.splitlines()
        self.assertTrue(files)
        self.assertEqual([file for file in files if "eol=lf" not in file and "attr/-text" not in file][:5], [])
