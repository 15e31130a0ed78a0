"""Runs the steps before a release: the tag "long", all seeds, the tests of the full tier for which .ci/run has no room,
other clients, the packages and the soak. It leaves out the steps that have passed on the present commit.
"""

import sys
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from cli import Command, main
from commands import BUILD, JUNIT, LINT_JAVA, OPTIONS, QUIET, in_virtual_time, script, soak
from junit import CHECKOUT
from placement import DEMO_TESTS, JUNIT_TESTS, in_long
from step import BACKGROUND, PLACES, Step
from suite import JavaClass, Suite

FORMER_RELEASE = "51eb882d8"
RELEASE_WITHOUT_JOURNAL = "5d544def7"
RELEASE_WITHOUT_ABSENT_LOGS = "cdbc2c886"

SIZES = ["-Dbusy.seconds=60", "-Dhealthy.seconds=45", "-Dtier.megabytes=100"]
# With this variable, a script fails if it cannot install a program.
NO_SKIP = "CI=true"
BOTH_BROKERS = "-Dcompat.targets=ottla,reference"
CHEAP_SECOND_COMPILER = ["-XX:FreqInlineSize=50", "-XX:InlineSmallCode=500", "-XX:LoopOptsCount=5", "-XX:-DoEscapeAnalysis"]


@dataclass(frozen=True)
class Group:
    """Classes that share a JVM, and the brokers in it."""

    name: str
    patterns: str
    places: int = 1
    portions: int = 1
    options: tuple[str, ...] = ()
    before: tuple[str, ...] = ()


# A class belongs to the first group that matches it. Slow groups come early, so that none ends long after the others.
GROUPS = [
    Group("busy-machine", "accidents.BusyMachine", places=PLACES),
    Group("accidents", "accidents.Accidents", portions=4),
    Group("move", "compat.cluster.Move"),
    Group("upgrade", "cluster.RollingUpgrade", before=(".ci/with-release", FORMER_RELEASE)),
    # Here, the option chooses the controllers. Ottla's brokers are under test with both.
    Group("mixed-clusters", "compat.cluster.Mixed*", options=(BOTH_BROKERS,)),
    Group("cluster-kills", "compat.cluster.*Kill* cluster.QueueFailover"),
    Group("cluster-outages", "compat.cluster.*Once compat.cluster.Cut* compat.mix.*"),
    Group("cluster", "compat.cluster.*"),
    Group("mirrors", "compat.mirror.*"),
    Group("secured-cluster", "accidents.SecuredCluster"),
    Group("power-cut-in-upgrade", "accidents.PowerCutDuringUpgrade", before=(".ci/with-release", RELEASE_WITHOUT_ABSENT_LOGS)),
    Group("other-accidents", "compat.accidents.*"),
    # Like the soak itself, its tests need both cores: 3 nodes and all kinds of clients.
    Group("short-soaks", "bench.soak.*", places=PLACES),
    Group("volume", "bench.volume.*"),
    Group("costly-requests", "bench.greedy.*", places=PLACES),
    Group("costly-routes", "budget.CostlyRoutes", places=2),
    Group("stalled-connections", "budget.StalledConnections"),
    Group("generated-requests", "generated.GeneratedRequests"),
    Group("transactions", "compat.transactions.*"),
    Group("streams", "compat.streams.*"),
    Group("groups", "compat.groups.* compat.share.*"),
    Group("power-cuts", "crash.PowerCut* formats.LeftJournal", before=(".ci/with-release", RELEASE_WITHOUT_JOURNAL)),
    Group("folders", "compat.formats.* compat.disk.* compat.crash.* compat.budget.*"),
    Group("tools", "compat.tools.*"),
    Group("bucket", "compat.tier.* ottla.s3.*"),
    Group("backups", "compat.backup.*"),
    Group("distribution", "compat.distribution.* compat.demo.*"),
    Group("clients", "ottla.compat.*"),
    Group("simulated-nodes", "node.simulation.*", places=BACKGROUND),
    Group("console", "broker.console.* node.Console"),
    Group("broker", "ottla.broker.*"),
    Group("others", "*"),
]

# The seeds of a sweep. A simulation without a line has as many as its @Seeded says.
SEEDS = {"Cluster": 600, "Mirror": 200, "Tiered": 200, "Backup": 200, "OrderedQueue": 100, "ShareGroup": 60, "Schema": 20}

# The tests that run again with the simulated disks of Windows and macOS, and those that run on Java for Windows.
ON_OTHER_DISKS = "ottla.storage.* controller.driver.* data.logs.* data.cleaner.*"
UNDER_WINE = "examples.orders.* examples.bugs.* disk.RenameDuringUse"

# The files of each part of the product, with those of its tests. '.ci/run --since' looks for changes in them.
PATHS_OF_PARTS = {
    "parts/image": "package/image/build package/image/parts package/image/root* compat-tests/image/*",
    "parts/packages": """package/build package/debian/* package/install package/server.properties package/release
        package/bill.jq package/readme package/test package/try*""",
    "parts/users-projects": """junit/ottla-junit/* junit/ottla-junit-spring/*
        junit/projects/oldest-versions/* junit/projects/spring-boot-3/* junit/projects/src/*""",
    "parts/console": "broker/features/console/src/main/resources/* compat-tests/console/*",
    "parts/chart": "package/chart/* compat-tests/chart/*",
    "parts/monitoring": "package/monitoring/* compat-tests/monitoring/*",
    "parts/demo": "broker/cli/demo/* */compat/demo/*",
    "parts/junit": "junit/ottla-junit/* junit/ottla-junit-spring/*",
}

# Tests in virtual time have the same seeds in each run, so that one commit has one result. .ci/deep draws fresh ones.
FIRST_SEED = 1


def simulated(name: str, arguments: list[str]) -> Step:
    # In a run of about a minute, the second compiler takes more CPU time than it saves.
    takes_minutes = name.partition("/")[2] in SEEDS or name == "tests/simulated-nodes"
    compilers = CHEAP_SECOND_COMPILER if takes_minutes else ["-XX:TieredStopAtLevel=1"]
    return in_virtual_time(name, [*compilers, *arguments], FIRST_SEED)


def in_real_time(name: str, group: Group, arguments: list[str]) -> Step:
    command = [*group.before, *JUNIT, *OPTIONS, *SIZES, *group.options, *arguments]
    return Step(name, lambda seed: [*command, f"-Dottla.seed={seed}"], counts_tests=True, places=group.places)


def grouped(prefix: str, arguments_of: dict[JavaClass, list[str]], *options: str) -> Iterator[Step]:
    left = dict(arguments_of)
    for group in GROUPS:
        name = f"{prefix}/{group.name}"
        chosen = [argument for test in list(left) if test.matches(group.patterns) for argument in left.pop(test)]
        if not chosen:
            continue
        arguments = [*options, *chosen]
        if group.places == BACKGROUND:
            yield simulated(name, arguments)
        elif group.portions == 1:
            yield in_real_time(name, group, arguments)
        else:
            for number in range(1, group.portions + 1):
                yield in_real_time(f"{name}/{number}", group, [*arguments, f"-Dottla.portion={number}/{group.portions}"])


def tests(suite: Suite) -> Iterator[Step]:
    left = {test: in_long(test) for test in suite.tests if not test.matches(f"{DEMO_TESTS} {JUNIT_TESTS}")}
    for test in suite.simulations().values():
        del left[test]
    models = [test for test in left if test.is_seeded() and not test.matches("node.simulation.* ottla.compat.*")]
    yield simulated("tests/models", [choice for test in models for choice in left.pop(test)])
    yield from grouped("tests", left)


def sweeps(suite: Suite, tenth: bool = False) -> Iterator[Step]:
    """Has a step for each simulation, with all its seeds or with a tenth of them."""
    for name, test in sorted(suite.simulations().items(), key=lambda simulation: -SEEDS.get(simulation[0], 0)):
        count = [f"-Dottla.seeds={SEEDS[name] // (10 if tenth else 1)}"] if name in SEEDS else []
        # The full tier has a tenth of the seeds that @Seeded names.
        tier = ["-Dottla.tier=full"] if tenth and not count else []
        yield simulated(f"{'tenth' if tenth else 'sweeps'}/{name}", [*count, *tier, *in_long(test)])


def on_kafka(suite: Suite) -> Iterator[Step]:
    """A run on Kafka shows that a test is right, and that holds until the test or Kafka changes."""
    due = suite.due_on_kafka(FORMER_RELEASE)
    return grouped("kafka", {test: in_long(test, whole=True) for test in due}, BOTH_BROKERS)


def matrix(suite: Suite, part: str) -> Step:
    # Kafka has no schema registry. The top POM changes with the layout of our own modules.
    unrelated = [":!*.md", ":(exclude,icase)*schema*", f":!compat-tests/{part}/pom.xml"]
    untried = suite.untried_on_kafka(FORMER_RELEASE, f"compat-tests/{part}", *unrelated)
    return script(f"matrix/{part}", "compat-tests/run", "--part", part, "--target", "both" if untried else "ottla")


def with_own_defaults(part: str) -> Step:
    """The other steps give Ottla the defaults of Kafka, since they expect its responses."""
    return script(f"matrix/{part}-own-defaults", "compat-tests/run", "--part", part, "--defaults", "ottla")


def on_laptops(suite: Suite) -> Iterator[Step]:
    def chosen(patterns: str) -> list[str]:
        return [f"{test.module}:{test.name}" for test in suite.tests if test.matches(patterns)]

    for system in ("windows", "macos"):
        step = simulated(f"laptops/{system}-disk", [f"-Dottla.disk={system}", "-Dottla.seeds=10", *chosen(ON_OTHER_DISKS)])
        # One of these tests lowers the priority of a thread, and a step in the background has the lowest already.
        yield replace(step, places=1)
    command = [sys.executable, "-B", ".ci/steps/wine.py", *chosen(UNDER_WINE)]
    yield Step("laptops/wine", lambda _: command, counts_tests=True, places=1)


def of_parts(suite: Suite, short: bool = False) -> list[Step]:
    """Returns the steps that each test one part. .ci/run has short forms of those that take ten minutes."""

    def classes(name: str, patterns: str) -> Step:
        chosen = [choice for test in suite.tests if test.matches(patterns) for choice in in_long(test)]
        return in_real_time(name, Group(name, patterns), chosen)

    short_forms = [
        script("parts/image", "compat-tests/run", "--short", "--target", "ottla"),
        script("parts/packages", "package/test", "--short", places=2),
    ]
    listed = [
        *(short_forms if short else []),
        users_projects(suite),
        script("parts/console", NO_SKIP, "compat-tests/console/run", places=2),
        script("parts/chart", "compat-tests/chart/run", "--short", places=1),
        script("parts/monitoring", NO_SKIP, "compat-tests/monitoring/run", places=1),
        classes("parts/demo", DEMO_TESTS),
        classes("parts/junit", JUNIT_TESTS),
    ]
    return [replace(step, paths=PATHS_OF_PARTS[step.name]) for step in listed]


def users_projects(suite: Suite) -> Step:
    """Returns the step for the two projects that are built like those of users, and so need Maven."""
    names = sorted(Path(file).stem for file in suite.files("junit/projects/src/*Test.java"))
    modules = "junit/projects/oldest-versions,junit/projects/spring-boot-3"
    chosen = ["-Plong", "-pl", modules, "-am", f"-Dtest={','.join(names)}", "-Dsurefire.failIfNoSpecifiedTests=false"]
    return replace(script("parts/users-projects", "mvn", *QUIET, "verify", *chosen), counts_tests=True)


def steps() -> list[Step]:
    suite = Suite(CHECKOUT)
    listed = [
        Step("lint-all-java", lambda _: LINT_JAVA, places=1),
        matrix(suite, "clients"),
        matrix(suite, "applications"),
        *(with_own_defaults(part) for part in ("clients", "tools", "applications")),
        soak(15, places=PLACES),
        *tests(suite),
        *sweeps(suite),
        *on_kafka(suite),
        *on_laptops(suite),
        *of_parts(suite),
        Step("packages/release", lambda _: ["package/test-release"], places=2),
        Step("packages/projects", lambda _: ["junit/projects/libraries/run"], places=2),
        script("packages/kinds", "package/test", places=1),
        script("matrix/console", "compat-tests/console/run", "--workday", places=1),
        Step("matrix/spring", lambda _: ["junit/projects/spring-versions/run"], places=2),
        script("matrix/python-example", "PYTHON=/usr/bin/python3", "junit/examples/python/run", places=1),
    ]
    return sorted(listed, key=lambda step: -step.places)


if __name__ == "__main__":
    sys.exit(main(CHECKOUT, Command(".ci/long", __doc__, BUILD, steps())))
