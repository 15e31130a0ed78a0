"""The commands that the steps are made of."""

import sys

from junit import CLASS_PATH
from step import ALONE, BACKGROUND, Step

# The first build has emptied the folders of libraries. Doing so again would delete the class archives.
KEEP_BUILD = ["sh", "-c", 'exec env "MAVEN_OPTS=${MAVEN_OPTS:-} -Dmaven.clean.skip=true" "$@"', "sh"]
QUIET = ["--batch-mode", "--no-transfer-progress"]
JUNIT = [sys.executable, "-B", ".ci/steps/junit.py"]
LINT_JAVA = [sys.executable, "-B", ".ci/steps/lint_java.py"]

# The options of JUnit tests in real time.
OPTIONS = ["-XX:TieredStopAtLevel=1", "-Dottla.cheap.starts=true", "-Dcompat.targets=ottla"]


def building(name: str, goal: str, *options: str, before: str = "true") -> Step:
    """Returns a step that calls Maven, and leaves a build for all other steps. A warning of the compiler fails it.

    Without the files "built", bin/ottla and bench/run would build again.
    """
    maven = f'JAVA_HOME=$(.ci/newest-jdk) mvn {goal} dependency:build-classpath -Dmdep.outputFile={CLASS_PATH} "$@"'
    script = f"{before} && {maven} && touch broker/target/ottla/built bench/target/built && bin/ottla prepare"
    return Step(name, lambda _: ["sh", "-c", script, "sh", *QUIET, "-Dmaven.compiler.failOnWarning=true", *options])


BUILD = building("build", "package", "-DskipTests", "-Plong,matrix", before=".ci/install-all")
SHORT_BUILD = building("short-build", "package", "-DskipTests", before=".ci/install-all")


def script(name: str, *command: str, places: int = ALONE) -> Step:
    return Step(name, lambda _: [*KEEP_BUILD, *command], places=places)


def soak(minutes: int, places: int = ALONE) -> Step:
    command = [*KEEP_BUILD, "bench/soak", "--time", f"{minutes}m", "--seed"]
    return Step("soak", lambda seed: [*command, str(seed)], limit_s=(minutes + 60) * 60, places=places)


def in_virtual_time(name: str, arguments: list[str], seed: int | None = None, seed_offset: int = 0) -> Step:
    """Returns a step for the background. It may get no CPU time for long, so its tests have no time limits of their own."""
    command = [*JUNIT, "-Xms1g", "-Djunit.jupiter.execution.timeout.mode=disabled", *arguments]
    return Step(
        name, lambda first: [*command, f"-Dottla.seed={first + seed_offset}"],
        counts_tests=True, limit_s=3 * 3600, places=BACKGROUND, seed=seed)
