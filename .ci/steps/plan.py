"""The steps of .ci/long, which must end within 140 minutes on two slow cores.

They have the tests that docs/guarantees.md names, those with the tag "long", and all seeds of the seeded ones. The
other tests are left to .ci/run, and the largest forms to .ci/deep.
"""

import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

from commands import BUILD, JUNIT, in_virtual_time, script, soak
from junit import CHECKOUT
from own_files import OwnFiles
from runner import main
from sources import Sources
from step import BACKGROUND, PLACES, Step
from suite import JavaClass, Suite

FORMER_RELEASE = "8dbaf6a68"
RELEASE_WITHOUT_JOURNAL = "5d544def7"

# compat-tests/run has the tests of these modules.
MATRIX_MODULES = ("compat-tests/clients", "compat-tests/image", "compat-tests/applications", "junit/examples")

OPTIONS = [
    "-XX:TieredStopAtLevel=1", "-Dottla.cheap.starts=true", "-Dcompat.targets=ottla",
    "-Dbusy.seconds=60", "-Dhealthy.seconds=45", "-Dtier.megabytes=100",
    # A test that fails leaves the logs and the data of its brokers in the temporary folder.
    "-Djunit.jupiter.tempdir.cleanup.mode.default=ON_SUCCESS",
]
BOTH_BROKERS = "-Dcompat.targets=ottla,reference"
CHEAP_SECOND_COMPILER = ["-XX:FreqInlineSize=50", "-XX:InlineSmallCode=500", "-XX:LoopOptsCount=5", "-XX:-DoEscapeAnalysis"]

# Tests without the tag "long" that do more here than in .ci/run, by their tier or by a fresh seed.
LARGER_HERE = ["MixedTest", "ReleaseUpgradeTest"]

# The cases that deep sweeps and the long soak have found. The shorter runs here would seldom meet them again.
RARE_CASES = [
    "AbsenceTest", "DamagedProducerHeaderTest", "ElectByLogsTest", "FormerLogTest", "InSyncReplicasTest",
    "InterruptedSnapshotTest", "LateLeadTest", "LostReportTest", "RegexSubscriptionsTest", "RemovedLogTest",
    "ReturningReplicaTest", "SlowRollTest", "SegmentListTest", "StreamsMembershipTest", "UnfinishedCopyTest",
]

# Long tests that only .ci/deep runs, each with the test that it comes closest to.
DEEP_ONLY = {
    "ExactlyOnceKillTest#eachOfAHundredThousandRecordsArrivesOnce": "eachRecordArrivesOnce",
    "FuzzTest": "its first seeds in .ci/run",
    "LeaderPauseTest": "KilledBrokersTest",
    "MoveTest#aClusterWithTlsScramAndAclsMovesAndGoesBack": "SecurityHandoverTest",
    "MoveTest#aPlainClusterMovesAndGoesBack": "allNodesMoveAndOneGoesBack",
    "RollingRestartTest#kafkaRefusesNoWrite": "ottlaRefusesNoWrite",
    "RollingUpgradeTest#kafkaTakesOverAllNodesAndGivesOneBack": "MoveTest",
    "ShareToolsKillTest": "QueueFailoverTest",
    "SoakTest#aShortSoakHasNoAnomaly": "the soak",
    "StageKillTest#allPartitionsAgreeOnTheOutcomeInManyRounds": "allPartitionsAgreeOnTheOutcome",
    "StaticQuorumTest#votersOfOttlaAndKafkaBecomeDynamic": "aLostFolderIsReplacedAndTheVotersBecomeDynamic",
    "StreamsGroupKillsTest#resultsAreRightOnOneNode": "resultsAreRightOnThreeNodes",
    "WordCountTest#eachOfAHundredThousandWordsIsCountedOnce": "eachWordIsCountedOnce",
}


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
    Group("other-accidents", "compat.accidents.* bench.soak.*"),
    Group("volume", "bench.volume.*"),
    Group("transactions", "compat.transactions.*"),
    Group("streams", "compat.streams.*"),
    Group("groups", "compat.groups.* compat.share.*"),
    Group("power-cuts", "crash.PowerCut formats.LeftJournal", before=(".ci/with-release", RELEASE_WITHOUT_JOURNAL)),
    Group("folders", "compat.formats.* compat.disk.* compat.crash.* compat.budget.*"),
    Group("tools", "compat.tools.*"),
    Group("bucket", "compat.tier.* ottla.s3.*"),
    Group("backups", "compat.backup.*"),
    Group("distribution", "compat.distribution.* compat.demo.*"),
    Group("clients", "ottla.compat.*"),
    Group("simulated-nodes", "node.simulation.*", places=BACKGROUND),
    Group("broker", "ottla.broker.*"),
    Group("others", "*"),
]

# The seeds of a sweep. A simulation without a line has as many as its @Seeded says.
SEEDS = {"Cluster": 600, "Mirror": 200, "Tiered": 200, "Backup": 200, "OrderedQueue": 100, "ShareGroup": 60, "Schema": 20}

# The tests that run again with the simulated disks of Windows and macOS, and those that run on Java for Windows.
ON_OTHER_DISKS = "ottla.storage.* controller.driver.* data.logs.* data.cleaner.*"
UNDER_WINE = "examples.orders.* examples.bugs.* disk.RenameDuringUse"

KAFKA = "compat-tests/reference/*"
MATRIX = f"{KAFKA} compat-tests/allowed/* */matrix/MatrixMain.java"
CONTAINERS = "compat-tests/image/*/containers.conf"

# The files of steps that neither their commands nor their classes name. Both sides are patterns.
FURTHER_FILES = {
    "tests/*": KAFKA,
    "kafka/*": KAFKA,
    "tests/accidents/*": "bench/pom.xml",
    "soak": "bench/run",
    "laptops/wine": ".ci/wine-java .ci/steps/junit.py",
    "matrix/clients": f"{MATRIX} compat-tests/clients/* compat-tests/image/* */KcatTest.java",
    "matrix/applications": f"{MATRIX} compat-tests/applications/* junit/examples/*",
    "matrix/console": "compat-tests/console/*",
    "matrix/spring": "junit/projects/spring-versions/*",
    "matrix/python-example": "junit/examples/python/*",
    "packages/release": f"{CONTAINERS} junit/projects/oldest-versions/* junit/projects/src/*",
    "packages/projects": "junit/projects/libraries/*",
    "packages/kinds": f"{CONTAINERS} package/try* SECURITY.md docs/secured-cluster.md",
}

# Tests in virtual time have the same seeds in each run, so that one commit has one result. .ci/deep draws fresh ones.
FIRST_SEED = 1


def choices(test: JavaClass, named: Iterable[str]) -> list[str]:
    """Returns the arguments of junit.py for the tests that this class has here."""

    def among(names: Iterable[str]) -> list[str]:
        return [f"{test.package}.{name}" for name in names if test.is_named(name)]

    if test.simple_name in DEEP_ONLY or test.module.startswith(MATRIX_MODULES):
        return []
    tags = ["long"] * test.has_long_tests() + ["seeded"] * test.is_seeded()
    chosen = [*among(named), *(f"{test.name}@{tag}" for tag in tags), *(f"!{name}" for name in among(DEEP_ONLY))]
    return [f"{test.module}:{choice}" for choice in chosen]


def simulated(name: str, arguments: list[str]) -> Step:
    # In a run of about a minute, the second compiler takes more CPU time than it saves.
    takes_minutes = name.removeprefix("sweeps/") in SEEDS or name == "tests/simulated-nodes"
    compilers = CHEAP_SECOND_COMPILER if takes_minutes else ["-XX:TieredStopAtLevel=1"]
    return in_virtual_time(name, [*compilers, *arguments], FIRST_SEED)


def in_real_time(name: str, group: Group, arguments: list[str]) -> Step:
    command = [*group.before, *JUNIT, *OPTIONS, *group.options, *arguments]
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
    named = [*suite.promised(), *LARGER_HERE, *RARE_CASES]
    left = {test: choices(test, named) for test in suite.tests}
    swept = {name: left.pop(test) for name, test in suite.simulations().items()}
    models = [test for test in left if test.is_seeded() and not test.matches("node.simulation.* ottla.compat.*")]
    yield simulated("tests/models", [choice for test in models for choice in left.pop(test)])
    yield from grouped("tests", left)
    for name in sorted(swept, key=lambda name: -SEEDS.get(name, 0)):
        count = [f"-Dottla.seeds={SEEDS[name]}"] if name in SEEDS else []
        yield simulated(f"sweeps/{name}", [*count, *swept[name]])


def on_kafka(suite: Suite) -> Iterator[Step]:
    """A run on Kafka shows that a test is right, and that holds until the test or Kafka changes."""
    due = suite.due_on_kafka(FORMER_RELEASE)
    return grouped("kafka", {test: choices(test, [test.simple_name]) for test in due}, BOTH_BROKERS)


def matrix(suite: Suite, part: str) -> Step:
    # Kafka has no schema registry. The top POM changes with the layout of our own modules.
    unrelated = [":!*.md", ":(exclude,icase)*schema*", f":!compat-tests/{part}/pom.xml"]
    untried = suite.untried_on_kafka(FORMER_RELEASE, f"compat-tests/{part}", *unrelated)
    return script(f"matrix/{part}", "compat-tests/run", "--part", part, "--target", "both" if untried else "ottla")


def on_laptops(suite: Suite) -> Iterator[Step]:
    def chosen(patterns: str) -> list[str]:
        return [f"{test.module}:{test.name}" for test in suite.tests if test.matches(patterns)]

    for system in ("windows", "macos"):
        yield simulated(f"laptops/{system}-disk", [f"-Dottla.disk={system}", "-Dottla.seeds=10", *chosen(ON_OTHER_DISKS)])
    command = [sys.executable, "-B", ".ci/steps/wine.py", *chosen(UNDER_WINE)]
    yield Step("laptops/wine", lambda _: command, counts_tests=True, places=1)


def with_own_files(step: Step, files: OwnFiles) -> Step:
    patterns = " ".join(further for names, further in FURTHER_FILES.items() if fnmatchcase(step.name, names)).split()
    command = step.command(FIRST_SEED)
    of_pages = {"packages/release": files.first_commands, "packages/kinds": files.packed_links}
    excerpts = of_pages[step.name]() if step.name in of_pages else files.allowed_skips(command)
    return replace(step, own_files=files.of(command, patterns), excerpts=frozenset(excerpts))


def steps() -> list[Step]:
    suite = Suite(CHECKOUT)
    listed = [
        matrix(suite, "clients"),
        matrix(suite, "applications"),
        soak(15, places=PLACES),
        *tests(suite),
        *on_kafka(suite),
        *on_laptops(suite),
        Step("packages/release", lambda _: ["package/test-release"], places=2),
        Step("packages/projects", lambda _: ["junit/projects/libraries/run"], places=2),
        script("packages/kinds", "package/test", places=1),
        script("matrix/console", "compat-tests/console/run", "--workday", places=1),
        Step("matrix/spring", lambda _: ["junit/projects/spring-versions/run"], places=2),
        script("matrix/python-example", "PYTHON=/usr/bin/python3", "junit/examples/python/run", places=1),
    ]
    files = OwnFiles(Sources(CHECKOUT))
    return [with_own_files(step, files) for step in sorted(listed, key=lambda step: -step.places)]


if __name__ == "__main__":
    sys.exit(main(CHECKOUT, BUILD, steps()))
