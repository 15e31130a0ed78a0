"""Finds the files outside the product that a step's result depends on."""

import posixpath
import re
from collections import defaultdict

from junit import ALLOWED_SKIPS
from sources import Sources, matching
from suite import without_comments

JAVA_FILE = re.compile(r"(.*)/src/(main|test)/java/(.*)\.java")
RESOURCE = re.compile(r"(.*)/src/(main|test)/resources/(?:([^/]*)/)?.*")
CLASS_NAME = re.compile(r"\bio\.ottla(?:\.[a-z]\w*)*\.[A-Z]\w*")
PATH_IN_QUOTES = re.compile(r'"([\w./-]+)"')
INSTALLER = re.compile(r"\.ci/(?:install-\w+|conda-programs|newest-jdk)")

# Classes name these files, but no step reads them. The first marks the checkout's root, and the second is written.
UNREAD = {"pom-style.xml", "docs/compatibility.md"}

# Libraries load the resources in these folders, or classes load them by their package.
UNNAMED_FOLDERS = (None, "META-INF", "io")


class OwnFiles:
    """A class uses the classes, files and folders of resources that it names, and its module's POM."""

    def __init__(self, sources: Sources) -> None:
        self.checkout = sources.checkout
        self.files = {file for file in sources.states.keys() - sources.product if (self.checkout / file).is_file()}
        self.classes: dict[str, set[str]] = defaultdict(set)
        self.resources: dict[tuple[str, str, str | None], set[str]] = defaultdict(set)
        self.uses: dict[str, set[str]] = {}
        for file in self.files:
            if java := JAVA_FILE.fullmatch(file):
                self.classes[java[3].replace("/", ".")].add(file)
            elif resource := RESOURCE.fullmatch(file):
                self.resources[resource[1], resource[2], resource[3]].add(file)

    def of(self, command: list[str], patterns: list[str]) -> frozenset[str]:
        """Returns the files that the command names or a pattern matches, and all that they use. A star matches no page."""
        found: set[str] = set()
        added = self.files.intersection([*command, *patterns]) | self.named_classes(" ".join(command))
        added |= {file for file in matching(self.files, patterns) if not file.endswith(".md")}
        while added:
            found |= added
            self.uses |= {file: self.used_by(file) for file in added - self.uses.keys()}
            added = {used for file in added for used in self.uses[file]} - found
        return frozenset(found)

    def named_classes(self, text: str) -> set[str]:
        return {file for name in CLASS_NAME.findall(text) for file in self.classes.get(name, ())}

    def used_by(self, file: str) -> set[str]:
        if file.endswith(".md"):
            return set()
        text = without_comments((self.checkout / file).read_text("latin-1"))
        used = self.named_classes(text) | self.files.intersection(INSTALLER.findall(text))
        if java := JAVA_FILE.fullmatch(file):
            module, kind, name = java.groups()
            package = posixpath.dirname(name).replace("/", ".")
            for word in set(re.findall(r"\b[A-Z]\w*", text)):
                used.update(self.classes.get(f"{package}.{word}", ()))
            paths = {"pom.xml", *PATH_IN_QUOTES.findall(text)}
            used |= self.files.intersection([*paths, *(posixpath.normpath(f"{module}/{path}") for path in paths)])
            for folder in {*UNNAMED_FOLDERS, *(part for path in paths for part in path.split("/"))}:
                used.update(self.resources.get((module, kind, folder), ()))
        return used - UNREAD

    def allowed_skips(self, command: list[str]) -> set[str]:
        """Returns the tests of the command's classes that may be skipped."""
        classes = set(CLASS_NAME.findall(" ".join(command)))
        tests = (line.partition(":")[0] for line in (self.checkout / ALLOWED_SKIPS).read_text().splitlines())
        return {test for test in tests if classes.intersection(CLASS_NAME.findall(test))}

    def first_commands(self) -> set[str]:
        """Returns the code of the README's first section, which package/test-release runs."""
        section = (self.checkout / "README.md").read_text().split("\n## ")[1]
        return {"".join(section.split("\n```")[1::2])}

    def packed_links(self) -> set[str]:
        """Returns the manual's links that package/try follows, and the names of the pictures that package/build copies."""
        pages = (page.read_text() for page in self.checkout.glob("docs/*.md"))
        links = {link for page in pages for link in re.findall(r"]\((\.\./[^)#]*)", page)}
        return links | matching(self.files, ["docs/*.png", "docs/*.svg"])
