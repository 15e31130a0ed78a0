"""The recorded times of .ci/run, and its budget.

The budget holds for the times in a file, never for the clock of the present run. So a slow machine fails nothing. The
file has a line for each step, and for each class in the quick and the full tier, with wall and CPU time in seconds:

    step    quick                                     398.0   731.0
    quick   io.ottla.storage.log.RetentionTest          0.4     0.4
    full    io.ottla.compat.crash.KillTest             21.7    18.2
"""

import statistics
import sys
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from step import PLACES

TIMES = ".ci/saved/times.tsv"
HEADER = "kind\tname\twall_s\tcpu_s\n"
STEP, QUICK, FULL = "step", "quick", "full"

# The record is from a slow day of its machine, and later times are scaled to it.
BUDGET_S = 20 * 60
CORES = 2
# A class that takes longer belongs to the full tier. So a new class of the quick tier can wait for its record.
QUICK_CLASS_S = 2
# The time that a step needs before its first class.
STEP_START_S = 5

ADVICE = "Once the steps with these classes have passed, call '.ci/run --save', and commit .ci/saved"

Key = tuple[str, str]
"""The kind and the name of a line."""


@dataclass(frozen=True)
class Time:
    wall_s: float
    cpu_s: float

    def scaled(self, factor: float) -> "Time":
        return Time(round(self.wall_s * factor, 1), round(self.cpu_s * factor, 1))

    def is_near(self, other: "Time") -> bool:
        pairs = ((self.wall_s, other.wall_s), (self.cpu_s, other.cpu_s))
        return all(abs(ours - theirs) <= max(1, ours / 3) for ours, theirs in pairs)


def read(file: Path) -> dict[Key, Time]:
    times = {}
    for number, line in enumerate(file.read_text().splitlines()[1:] if file.exists() else [], 2):
        try:
            kind, name, wall_s, cpu_s = line.split()
            times[kind, name] = Time(float(wall_s), float(cpu_s))
        except ValueError:
            sys.exit(f"line {number} of {file} is no time; restore the file")
    return times


def write(file: Path, times: dict[Key, Time]) -> None:
    lines = (f"{kind}\t{name}\t{time.wall_s:.1f}\t{time.cpu_s:.1f}\n" for (kind, name), time in sorted(times.items()))
    file.write_text(HEADER + "".join(lines))


def read_classes(file: Path) -> dict[str, Time]:
    """Reads the file that ClassTimes.java has written for a step."""
    lines = (line.split() for line in (file.read_text().splitlines() if file.exists() else []))
    return {name: Time(float(wall_s), float(cpu_s)) for name, wall_s, cpu_s in lines}


def merged(recorded: dict[Key, Time], measured: dict[Key, Time]) -> dict[Key, Time]:
    """Adds the times of a run to the record, scaled to the speed of the machine that has made the record.

    The line of a class stays while its time is about the same, so that a commit shows only real changes.
    """
    ratios = [
        recorded[key].cpu_s / time.cpu_s for key, time in measured.items()
        if key[0] != STEP and key in recorded and min(time.cpu_s, recorded[key].cpu_s) >= 1
    ]
    # A few classes may all have changed, and so say nothing of the machine.
    factor = statistics.median(ratios) if len(ratios) >= 5 else 1
    times = dict(recorded)
    for key, time in measured.items():
        if key[0] == STEP or key not in recorded or not recorded[key].is_near(time.scaled(factor)):
            times[key] = time.scaled(factor)
    return times


@dataclass(frozen=True)
class Work:
    """What each .ci/run does: first the steps of the build side by side, and then the others."""

    build_steps: list[str]
    quick_classes: list[str]
    classes_of_steps: dict[str, list[str]]
    steps_without_classes: list[str]

    def steps(self) -> list[str]:
        return [*self.build_steps, *self.classes_of_steps, *self.steps_without_classes]

    def keys(self) -> set[Key]:
        steps = {(STEP, name) for name in self.steps()}
        return steps | {(QUICK, name) for name in self.quick_classes} | {(FULL, name) for name in self.full_classes()}

    def full_classes(self) -> Iterable[str]:
        return (name for classes in self.classes_of_steps.values() for name in classes)

    def unrecorded(self, times: dict[Key, Time]) -> list[str]:
        needed = [(STEP, name) for name in (*self.build_steps, *self.steps_without_classes)]
        needed += [(FULL, name) for name in self.full_classes()]
        return [name for kind, name in needed if (kind, name) not in times]

    def seconds(self, times: dict[Key, Time]) -> float:
        """Returns the time of a run by the record. After the build, steps wait for cores, for places, or for one step."""
        build_s = max(times[STEP, name].wall_s for name in self.build_steps)
        build_s += sum((QUICK, name) not in times for name in self.quick_classes) * QUICK_CLASS_S / CORES
        steps = [[Time(STEP_START_S, STEP_START_S), *(times[FULL, name] for name in classes)]
                 for classes in self.classes_of_steps.values()]
        steps += [[times[STEP, name]] for name in self.steps_without_classes]
        walls_s = [sum(time.wall_s for time in step) for step in steps]
        cpu_s = sum(time.cpu_s for step in steps for time in step)
        return build_s + max(cpu_s / CORES, sum(walls_s) / PLACES, *walls_s)


def verdict(work: Work, times: dict[Key, Time]) -> tuple[bool, str]:
    """Returns whether the work is within the budget, and a text for the user."""
    if names := work.unrecorded(times):
        more = f" and {len(names) - 10} more" if len(names) > 10 else ""
        return False, f"{TIMES} has no time for {', '.join(names[:10])}{more}. {ADVICE}"
    seconds = work.seconds(times)
    text = f"by {TIMES}, .ci/run takes {seconds:.0f} s, and its budget is {BUDGET_S} s"
    if seconds <= BUDGET_S:
        return True, text
    slowest = sorted(work.full_classes(), key=lambda name: -times[FULL, name].wall_s)[:10]
    lines = [f"{times[FULL, name].wall_s:8.1f} s  {name}" for name in slowest]
    return False, "\n".join([f"{text}. Move classes to .ci/long, in .ci/steps/placement.py. The slowest are:", *lines])
