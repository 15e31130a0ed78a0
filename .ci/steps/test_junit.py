"""Tests the verdict on a module's tests, with a stand-in for Java that exits with 0."""

import contextlib
import io
import unittest
from unittest.mock import patch

import junit

COUNTS = "Tests run: 2, Failures: 0, Errors: 0, Skipped: 0"


def passes(*lines: str) -> bool:
    with patch("junit.class_path", return_value=""), contextlib.redirect_stdout(io.StringIO()):
        return junit.passes(["sh", "-c", 'echo "$0"', "\n".join(lines)], "storage", [])


class Verdict(unittest.TestCase):
    def test_a_module_passes_only_if_its_tests_have_ended(self) -> None:
        self.assertTrue(passes("== passed a.BTest#c 1 s", COUNTS))
        self.assertFalse(passes("== passed a.BTest#c 1 s"))

    def test_a_skip_is_found_after_an_unfinished_line(self) -> None:
        self.assertFalse(passes("waiting...== skipped a.BTest#c why", COUNTS))
