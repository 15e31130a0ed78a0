"""What a command prints at its end: the table of steps, the slowest classes, the time, and the counts of tests."""

from journal import PASSED, Attempt, Journal
from runner import Run
from step import Step

SLOWEST_CLASSES = 10


def minutes(seconds: float) -> str:
    return f"{round(seconds) // 60}:{round(seconds) % 60:02}"


def row(run: Run, step: Step) -> list[str]:
    attempts = run.journal.attempts(step.name)
    if not attempts:
        return [step.name, "not run", "", "", "", "", ""]
    *earlier, latest = attempts
    result = "passed earlier" if latest.result == PASSED and not run.has_passed(step) else latest.result
    counts = {
        "tests": latest.passed_tests + latest.failed_tests + latest.skipped_tests,
        "failed": latest.failed_tests,
        "skipped": latest.skipped_tests,
        "earlier failures on this commit": sum(attempt.has_failed() and attempt.commit == latest.commit for attempt in earlier),
    }
    notes = filter(None, [*(f"{name}: {count}" for name, count in counts.items() if count), latest.note])
    return [step.name, result, latest.commit, str(latest.seed), minutes(latest.seconds), minutes(latest.cpu_seconds), ", ".join(notes)]


def print_table(run: Run, steps: list[Step]) -> None:
    rows = [["step", "result", "commit", "seed", "time", "cpu", "note"], *(row(run, step) for step in steps)]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for cells in rows:
        print("  ".join(cell.ljust(width) for cell, width in zip(cells, widths, strict=True)).rstrip())
    print(f"{sum(map(run.has_passed, steps))} of {len(steps)} steps have passed")


def print_slowest_classes(journal: Journal, attempts: list[Attempt]) -> None:
    """Reads the files that ClassTimes.java has written."""
    classes = []
    for attempt in attempts:
        file = journal.log_of(attempt).with_suffix(".times")
        for name, wall_s, cpu_s in map(str.split, file.read_text().splitlines() if file.exists() else []):
            classes.append((float(wall_s), float(cpu_s), name, attempt.step))
    if classes:
        print("the slowest classes:")
    for wall, cpu, name, step in sorted(classes, reverse=True)[:SLOWEST_CLASSES]:
        print(f"{wall:7.1f} s, cpu {cpu:6.1f} s  {name} in {step}")


def print_totals(attempts: list[Attempt], seconds: float) -> None:
    """Counts the tests of this run. A step without tests, such as a linter, counts as one test."""
    passed = sum(attempt.passed_tests or attempt.result == PASSED for attempt in attempts)
    failed = sum(attempt.failed_tests or attempt.has_failed() for attempt in attempts)
    print(f"this run took {minutes(seconds)}")
    print(f"{passed} passed, {failed} failed, {sum(attempt.skipped_tests for attempt in attempts)} skipped")
