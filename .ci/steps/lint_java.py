"""Checks Java files of a built checkout with the formatter, Checkstyle and Error Prone. Each warning fails.

    lint_java.py [COMMIT]      only the files with code that this commit lacks
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from commands import QUIET
from junit import CHECKOUT, class_path, newest_jdk
from placement import MATRIX_MODULES
from suite import Suite

ERROR_PRONE_JARS = CHECKOUT / "target/style/error-prone-classpath"

# Linux limits the length of an argument. So more files than this take several runs of the formatter and Checkstyle.
NAMED_FILES_MAX = 1000

# These are built without the root POM, or against old clients.
WITHOUT_ERROR_PRONE = (*MATRIX_MODULES, "junit/projects")

JAVAC_OPTIONS = [
    "--release", "25", "-encoding", "UTF-8", "-parameters", "-proc:none", "-implicit:none", "-Werror",
    "-XDcompilePolicy=simple", "--should-stop=ifError=FLOW", "-XDaddTypeAnnotationsToSymbol=true",
]


def has_style(files: list[str], jdk: str) -> bool:
    """Runs the formatter and Checkstyle, and has Maven list the jars of Error Prone. Without files, they read all files."""
    named = [f"-Dstyle.files={','.join(files)}"] if files else []
    command = ["mvn", *QUIET, "-f", "pom-style.xml", "-Pstyle", "dependency:build-classpath", "verify"]
    command += [f"-Dmdep.outputFile={ERROR_PRONE_JARS}", *named]
    return subprocess.run(command, cwd=CHECKOUT, env={**os.environ, "JAVA_HOME": jdk}).returncode == 0


def property_of(module: str, name: str) -> str:
    found = re.search(f"<{name}>(.*)</{name}>", (CHECKOUT / module / "pom.xml").read_text())
    return found[1] if found else ""


def javac_arguments(module: str, files: list[str], output: str) -> list[str]:
    exceptions = property_of(module, "static.analysis.exceptions")
    plugin = property_of(".", "error.prone.arg").replace("${static.analysis.exceptions}", exceptions).strip()
    # Maven reports no warning for a file that it has compiled before. A module may lack a folder of its class path.
    (warnings,) = re.findall("-Xlint:[^<]*", (CHECKOUT / "pom.xml").read_text())
    return [*JAVAC_OPTIONS, f"{warnings},-path", plugin, "-cp", class_path(module), "-d", output, *files]


def by_source_folder(files: list[str]) -> dict[str, list[str]]:
    """Main code and tests are compiled apart, as by Maven. Both may have a package-info.java for the same package."""
    folders: dict[str, list[str]] = {}
    for file in files:
        # A program among the resources is the sample of a release, and never changes.
        if "/src/" in file and "/resources/" not in file and not file.startswith(WITHOUT_ERROR_PRONE):
            folders.setdefault(file.partition("/java/")[0], []).append(file)
    return folders


def passes_error_prone(files: list[str], jdk: str) -> bool:
    # Maven's JVM opens the compiler's packages in the same way.
    options = [line for line in (CHECKOUT / ".mvn/jvm.config").read_text().split() if line.startswith(("--add-", "-XX:"))]
    with tempfile.TemporaryDirectory() as folder:
        command = [f"{jdk}/bin/java", *options, "-cp", ERROR_PRONE_JARS.read_text().strip(), ".ci/steps/Compilations.java"]
        for number, (sources, chosen) in enumerate(by_source_folder(files).items()):
            arguments = javac_arguments(sources.partition("/src/")[0], chosen, f"{folder}/classes-{number}")
            Path(folder, str(number)).write_text("".join(f'"{argument}"\n' for argument in arguments))
            command.append(f"{folder}/{number}")
        return subprocess.run(command, cwd=CHECKOUT).returncode == 0


def main(commit: str = "") -> int:
    suite = Suite(CHECKOUT)
    chosen = suite.edited_since(commit, "*.java") if commit else suite.files("*.java")
    files = sorted(file for file in chosen if (CHECKOUT / file).exists())
    print(f"checking {len(files)} Java files", flush=True)
    jdk = newest_jdk()
    portions = [files[first:first + NAMED_FILES_MAX] for first in range(0, len(files), NAMED_FILES_MAX)] if commit else [[]]
    return 0 if not files or all([*(has_style(portion, jdk) for portion in portions), passes_error_prone(files, jdk)]) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
