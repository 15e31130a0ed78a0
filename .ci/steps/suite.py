"""What the sources say about the tests: their classes, their tags and guarantees, and their changes."""

import contextlib
import re
import subprocess
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import Path

from checkout import Checkout

TEST_SOURCES = "/src/test/java/"
METHOD_NAME = re.compile(r"(?m)^ +(?:[\w.]+(?:<.*>)? )+(\w+)\(")
TEST_ANNOTATION = re.compile(r"(?m)^ +@(?:Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\b")


@dataclass(frozen=True)
class JavaClass:
    module: str
    name: str
    text: str = field(compare=False, repr=False)
    inherited: str = field(default="", compare=False, repr=False)
    """The text of the superclasses and interfaces that lie among the tests."""

    @property
    def package(self) -> str:
        return self.name.rpartition(".")[0]

    @property
    def simple_name(self) -> str:
        return self.name.rpartition(".")[2]

    @property
    def path(self) -> str:
        return f"{self.module}{TEST_SOURCES}{self.name.replace('.', '/')}.java"

    def is_test(self) -> bool:
        return self.name.endswith("Test") and f"abstract class {self.simple_name}" not in self.text

    @cached_property
    def tags(self) -> set[str]:
        """The tags that stand anywhere in the class. A test with @Seeded has the tag 'seeded'."""
        return tags_in(self.text + self.inherited)

    @cached_property
    def methods(self) -> list[tuple[str, set[str]]]:
        """The name of each test method, and its tags with those of the class."""
        text = self.text + self.inherited
        of_class = tags_in("".join(re.findall(r"(?m)^@.*\n", text)))
        # The formatter leaves no empty line between the annotations of a method.
        blocks = filter(TEST_ANNOTATION.search, text.split("\n\n"))
        return [(METHOD_NAME.findall(block)[0], of_class | tags_in(block)) for block in blocks]

    def is_seeded(self) -> bool:
        return "seeded" in self.tags

    def guarantee_tests(self) -> list[str]:
        """Returns the class or its methods with @Guarantee, such as 'KillTest' or 'KillTest#method'."""
        marked = re.findall(r"(?ms)^ *@Guarantee\(.*?(?:\bclass \w+[^.\w]|\bvoid (\w+)\()", self.text)
        return [f"{self.simple_name}#{method}" if method else self.simple_name for method in marked]

    def is_named(self, test: str) -> bool:
        """Whether a name such as 'KillTest' or 'KillTest#method' fits this class."""
        name, _, method = test.partition("#")
        return name == self.simple_name and (not method or f" {method}(" in self.text)

    def matches(self, patterns: str) -> bool:
        """Takes ends of full names without 'Test', such as 'cluster.Mixed* tier.*'."""
        return any(fnmatchcase(self.name, f"*.{pattern}Test") for pattern in patterns.split())


class Suite(Checkout):
    def __init__(self, checkout: Path) -> None:
        super().__init__(checkout)
        classes: dict[str, JavaClass] = {}
        for path in sorted(self.files(f"*{TEST_SOURCES}*.java")):
            if (checkout / path).exists():
                module, name = path.removesuffix(".java").split(TEST_SOURCES)
                classes[path] = JavaClass(module, name.replace("/", "."), (checkout / path).read_text())
        by_name = {java.name: java for java in classes.values()}
        self.classes = [replace(java, inherited=inherited_text(java, by_name)) for java in classes.values()]
        self.tests = [one for one in self.classes if one.is_test()]

    def promised(self) -> list[str]:
        """Returns the classes and methods that are marked as the test of a guarantee."""
        return sorted({name for test in self.tests for name in test.guarantee_tests()})

    def simulations(self) -> dict[str, JavaClass]:
        found = (test for test in self.tests if test.is_seeded() and test.matches("*Simulation"))
        return {test.simple_name.removesuffix("SimulationTest"): test for test in found}

    def untried_on_kafka(self, release: str, *paths: str) -> set[str]:
        """Returns the files that differ from a release's. These are all files if the release had another Kafka."""
        with contextlib.suppress(subprocess.CalledProcessError):
            if self.git("diff", "--name-only", "-G<kafka[.]version>", release, "--", "pom.xml"):
                return self.files(*paths)
        return self.changed_since(release, *paths)

    def users_of(self, module: str, paths: set[str]) -> set[JavaClass]:
        """Returns the module's classes in these files, and those that use them, also by way of others."""
        words = {one: set(re.findall(r"\w+", without_comments(one.text))) for one in self.classes if one.module == module}
        found: set[JavaClass] = set()
        added = {one for one in words if one.path in paths}
        while added:
            found |= added
            added = {
                user for user in words.keys() - found for used in added
                if used.simple_name in words[user] and (used.package == user.package or used.name in user.text)
            }
        return found

    def due_on_kafka(self, release: str) -> list[JavaClass]:
        """Returns the tests that can run on Kafka, and that the release has not run there in their present form."""
        selector = {one.path for one in self.classes if one.simple_name == "SelectedTargets"}
        changed = self.untried_on_kafka(release, "compat-tests/src/test")
        due = self.users_of("compat-tests", selector) & self.users_of("compat-tests", changed)
        return [test for test in self.tests if test in due]


def tags_in(java: str) -> set[str]:
    return {tag or "seeded" for tag in re.findall(r'(?m)^ *@(?:Tag\("(\w+)"\)|Seeded\()', java)}


def inherited_text(java: JavaClass, by_name: dict[str, JavaClass]) -> str:
    head = re.search(rf"(?m)^[a-z ]*(?:class|interface) {java.simple_name}\s+((?:extends|implements)[^{{]*)", java.text)
    text = ""
    for word in re.findall(r"\b[A-Z]\w*", re.sub(r"(?s)<.*>", "", head[1]) if head else ""):
        imported = re.search(rf"(?m)^import ([\w.]+\.{word});", java.text)
        if base := by_name.get(imported[1] if imported else f"{java.package}.{word}"):
            text += base.text + inherited_text(base, by_name)
    return text


def without_comments(java: str) -> str:
    return re.sub(r"(?m)^ *(/\*|\*|//).*", "", java)
