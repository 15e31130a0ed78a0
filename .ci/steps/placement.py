"""Which command runs which JUnit test.

    the tests                                       run in
    quick tier                                      .ci/run, by 'mvn verify'
    full tier, inside one JVM                       .ci/run, unless MOVED_TO_LONG has the class
    full tier, with real processes                  .ci/long, unless SMOKE_TESTS has the class
    full tier of the demo and the JUnit modules     .ci/long, and .ci/run on request
    tag "long", and all seeds                       .ci/long, unless DEEP_ONLY has the test

Classes are named by the ends of their full names without "Test", such as "cluster.Mixed*".
"""

from suite import JavaClass

# In these modules, tests start brokers as processes.
PROCESS_MODULES = ("compat-tests", "bench")

# compat-tests/run has the tests of these modules.
MATRIX_MODULES = ("compat-tests/clients", "compat-tests/image", "compat-tests/applications", "junit/examples")

DEMO_TESTS = "ottla.demo.* compat.demo.*"
JUNIT_TESTS = "ottla.junit.*"

# The classes of those modules that run after each change. Most share one broker, and take a second or two.
SMOKE_TESTS = """
    differential.SameAnswers compat.acl.* compat.clients.Admin* clients.AutoCreation clients.ConsumerPosition clients.FetchLimits
    clients.OlderVersions clients.ProducedRecords clients.RefusedRecords clients.SaslClients
    badinput.Bad* badinput.IsolationLevel badinput.NoTimeLeft batches.GeneratedBatches
    crash.Kill cluster.KilledBrokers formats.Handover formats.FirstRelease formats.StoredSchemas tools.ReleaseUpgrade
    groups.*Requests groups.Commit groups.Fencing groups.Migration groups.AdminGroupOffsets groups.HistoryCheck
    compat.share.* streams.StreamsRequests streams.StreamsTopicRights
    transactions.ConsumeTransformProduce transactions.Deduplication transactions.Fencing transactions.Isolation
    transactions.*Protocol
    distribution.Launcher distribution.Licenses distribution.ServerStart tools.TopicCommand tools.OfferedApis
    plugins.PackagedPlugins compat.matrix.* mix.Model process.FreePorts compat.KeptLogs
"""

# The classes inside one JVM for which the 20 minutes of .ci/run have no room.
MOVED_TO_LONG = """
    net.TlsConnection tls.TlsStores tls.BoringSsl tls.CertificateRoles cluster.SaslCluster
    oauth.TokenEndpoint oauth.JwtKeySource oauth.HttpsEndpoint
    datafolder.DamagedFiles datafolder.StoredTieredCluster cluster.FailedLogInCluster cluster.ReplicationMetrics
    console.StartPageOfCluster console.QueueBacklog console.Https prometheus.AbsentWhenOff
    cli.AdoptedLog cli.ApplyProgram cli.BackupUpkeep cli.CommandRehearsal cli.HungBroker cli.Mirror cli.StatusOfCluster
    simulation.SickDisk simulation.CostOfReturn simulation.FlippedBits s3.S3Store
"""

# Classes that do more in .ci/long, by their tier or by a fresh seed. So they run there even if .ci/run has them.
LARGER_IN_LONG = ["AccidentsTest", "GeneratedBatchesTest", "GeneratedRequestsTest", "KilledBrokersTest", "KillTest", "MixedTest", "ReleaseUpgradeTest"]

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


def tiers_of(test: JavaClass, tags: set[str]) -> set[str]:
    """Returns the tiers of Maven below the long one that run a method with these tags."""
    if tags & {"long", "matrix"} or test.module.startswith(MATRIX_MODULES):
        return set()
    if test.module == "compat-tests":
        return {"quick" if "quick" in tags else "full"}
    return {"full"} if "full" in tags else {"quick", "full"} if "seeded" in tags else {"quick"}


def has_tier(test: JavaClass, tier: str) -> bool:
    return any(tier in tiers_of(test, tags) for _, tags in test.methods)


def runs_in_ci(test: JavaClass) -> bool:
    """Whether each .ci/run has the class's tests of the full tier."""
    if not has_tier(test, "full") or test.matches(f"{DEMO_TESTS} {JUNIT_TESTS}"):
        return False
    return test.matches(SMOKE_TESTS) if test.module in PROCESS_MODULES else not test.matches(MOVED_TO_LONG)


def full_tier(test: JavaClass) -> list[str]:
    """Returns the choices of ChosenTests.java for the class's tests of the full tier, and for its long tests."""
    if test.module == "compat-tests":
        return [test.name, *(f"!{test.name}@{tag}" for tag in ("quick", "matrix") if tag in test.tags)]
    return [f"{test.name}@{tag}" for tag in ("full", "seeded") if tag in test.tags]


def in_ci(test: JavaClass) -> list[str]:
    """Returns the arguments of junit.py for the tests that .ci/run has of this class, apart from the quick tier."""
    return of_module(test, [*full_tier(test), f"!{test.name}@long"]) if runs_in_ci(test) else []


def in_long(test: JavaClass, whole: bool = False) -> list[str]:
    """Returns the arguments of junit.py for the tests that .ci/long has of this class."""
    if test.simple_name in DEEP_ONLY or test.module.startswith(MATRIX_MODULES):
        return []
    chosen = [f"{test.name}@{tag}" for tag in ("long", "seeded") if tag in test.tags]
    if whole or test.simple_name in LARGER_IN_LONG:
        chosen = [test.name]
    elif has_tier(test, "full") and not runs_in_ci(test):
        chosen += full_tier(test)
    left_out = [f"!{test.package}.{name}" for name in DEEP_ONLY if test.is_named(name)]
    return of_module(test, [*chosen, *left_out])


def of_module(test: JavaClass, choices: list[str]) -> list[str]:
    return [f"{test.module}:{choice}" for choice in dict.fromkeys(choices)]
