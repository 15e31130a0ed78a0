"""The parts of the product. A step names the parts that it reads, and a change to another part keeps its result."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Part:
    name: str
    patterns: str
    """The files of the part. A star matches slashes too."""


# The core has each file of the product that no other part claims. So a mistake repeats too many steps, never too few.
CORE = Part("core", "")

CONSOLE_PAGES = Part("console", "broker/console/src/main/resources/io/ottla/broker/observe/console/*")
DEMO = Part("demo", "package/demo/*")
JUNIT_MODULES = Part("junit", "junit/ottla-junit/* junit/ottla-junit-spring/*")
CHART = Part("chart", "package/chart/*")
MONITORING = Part("monitoring", "package/monitoring/*")
IMAGE = Part("image", "package/image/build package/image/parts package/image/root/*")
PACKAGES = Part(
    "packages", "package/build package/debian/* package/install package/server.properties package/release package/bill.jq")

ALL_PARTS = (CORE, CONSOLE_PAGES, DEMO, JUNIT_MODULES, CHART, MONITORING, IMAGE, PACKAGES)
