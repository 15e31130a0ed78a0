"""Runs tests of the built modules without Maven, so that steps start at once and can run side by side.

    junit.py [OPTION_OF_JAVA | MODULE:CHOICE]...

ChosenTests.java describes the choices. As in a build, a skipped test must be listed in allowed-skips.txt.
"""

import re
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
ALLOWED_SKIPS = "compat-tests/report/allowed-skips.txt"

# The build writes this file in each module.
CLASS_PATH = "target/test-classpath"

OPTIONS = ["-ea", "-Xmx2g", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", f"-Dottla.root={CHECKOUT}"]


def newest_jdk() -> str:
    return subprocess.check_output([CHECKOUT / ".ci/newest-jdk"], text=True)


def libraries(module: str) -> list[str]:
    return (CHECKOUT / module / CLASS_PATH).read_text().strip().split(":")


def class_path(module: str) -> str:
    own = [str(CHECKOUT / module / "target" / folder) for folder in ("test-classes", "classes")]
    launcher = [jar for jar in libraries("compat-tests") if Path(jar).name.startswith(("junit-platform-launcher", "ottla-testkit"))]
    return ":".join(dict.fromkeys([*own, *libraries(module), *launcher]))


def unlisted_skips(output: Iterable[str]) -> list[str]:
    allowed = {line.partition(":")[0] for line in (CHECKOUT / ALLOWED_SKIPS).read_text().splitlines()}
    skipped = [test for line in output for test in re.findall(r"== skipped (\S+)", line)]
    return [test for test in skipped if not {test, test.partition("#")[0]} & allowed]


def printed(lines: Iterable[str]) -> Iterable[str]:
    for line in lines:
        print(line, end="", flush=True)
        yield line


def passes(java: list[str], module: str, choices: list[str]) -> bool:
    command = [*java, "-cp", class_path(module), "io.ottla.testkit.ChosenTests", *choices]
    with subprocess.Popen(command, cwd=CHECKOUT / module, stdout=subprocess.PIPE, text=True, errors="replace") as process:
        results = [line for line in printed(process.stdout or ()) if "== skipped " in line or "Tests run: " in line]
    has_ended = any("Tests run: " in line for line in results)
    if not has_ended:
        print("error: Java has exited before the end of its tests", flush=True)
    unlisted = unlisted_skips(results)
    for test in unlisted:
        print(f"error: {test} was skipped, and {ALLOWED_SKIPS} does not list it", flush=True)
    return process.returncode == 0 and has_ended and not unlisted


def main(arguments: list[str]) -> int:
    java = [f"{newest_jdk()}/bin/java", *OPTIONS]
    modules: dict[str, list[str]] = {}
    for argument in arguments:
        if argument.startswith("-"):
            java.append(argument)
        else:
            module, choice = argument.split(":")
            modules.setdefault(module, []).append(choice)
    failed = [module for module, choices in modules.items() if not passes(java, module, choices)]
    for module in failed:
        print(f"error: tests of {module} have failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
