"""The commands that the steps of .ci/long and .ci/deep are made of."""

import sys

from junit import CLASS_PATH
from step import ALONE, BACKGROUND, Step

# The first build has emptied the folders of libraries. Doing so again would delete the class archives.
KEEP_BUILD = ["sh", "-c", 'exec env "MAVEN_OPTS=${MAVEN_OPTS:-} -Dmaven.clean.skip=true" "$@"', "sh"]
MAVEN = "mvn --batch-mode --no-transfer-progress"
JUNIT = [sys.executable, "-B", ".ci/steps/junit.py"]

BUILD = Step("build", lambda _: ["sh", "-c", f""".ci/install-all \
&& JAVA_HOME=$(.ci/newest-jdk) {MAVEN} package dependency:build-classpath -Dmdep.outputFile={CLASS_PATH} -Plong,matrix -DskipTests \
&& touch broker/target/ottla/built bench/target/built && bin/ottla prepare"""])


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
