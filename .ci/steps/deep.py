"""The steps of .ci/deep: all tests on both brokers with many faults, thousands of fresh seeds, and two hours of soak.

Each step but the soak is planned for 15 minutes on two cores.
"""

import sys
from collections.abc import Iterator

from cli import Command, main
from commands import BUILD, KEEP_BUILD, QUIET, in_virtual_time, script, soak
from junit import CHECKOUT
from plan import FORMER_RELEASE
from step import Step
from suite import Suite

VERIFY = [*KEEP_BUILD, "mvn", *QUIET, "verify", "-Plong"]

MANY_FAULTS = [
    "-Dcompat.targets=ottla,reference", "-Dcluster.kills=20", "-Dcluster.cuts=10", "-Dquorum.kills=20", "-Dquorum.cuts=10",
    "-Dpower.cuts=20", "-Dmix.seconds=600", "-DargLine=-Xmx6g --enable-native-access=ALL-UNNAMED",
]

# The classes of each step, as the ends of their paths without "Test.java". A class belongs to the first step that
# matches it, and to "others" if none does.
CLASSES = {
    "upgrade": "compat/cluster/RollingUpgrade",
    "mixed-cluster-kills": "compat/cluster/MixedQuorum compat/cluster/MixedReplication",
    "mixed-clusters": "compat/cluster/Mixed*",
    "move": "compat/cluster/Move",
    # Side by side, these three clusters would leave too little CPU time for the starts of their nodes.
    "controller-kills": "compat/cluster/ActiveControllerKilled",
    "leader-kills": "compat/cluster/LeaderPause",
    "cluster-kills": "compat/cluster/KilledBrokers",
    "cluster-outages": "compat/cluster/*Once",
    "cluster-cuts": "compat/cluster/Cut*",
    "cluster": "compat/cluster/*",
    "accidents": "compat/accidents/Accidents",
    "busy-machine": "compat/accidents/BusyMachine",
    "other-accidents": "compat/accidents/*",
    "short-soak": "bench/soak/**/*",
    "mix": "compat/mix/Mixed",
    "mirrors": "compat/mirror/*",
    "bucket": "compat/tier/*",
    "transaction-kills": "compat/transactions/*Kill",
    "transactions": "compat/transactions/*",
    "streams": "compat/streams/*",
    "groups": "compat/groups/*",
    "share-groups": "compat/share/*",
    "tools": "compat/tools/*",
    "clients": "compat/clients/* compat/acl/* compat/badinput/* compat/differential/* compat/plugins/*",
    "folders": "compat/formats/* compat/disk/* compat/crash/* compat/budget/*",
    "distribution": "compat/distribution/* compat/demo/*",
    "simulations": "*Simulation",
    "simulated-nodes": "broker/node/simulation/*",
    "broker": "ottla/broker/**/*",
    "storage": "ottla/storage/**/* ottla/s3/*",
}


def portions(count: int) -> dict[str, str]:
    return {str(number): f"-Dottla.portion={number}/{count}" for number in range(1, count + 1)}


# These classes take too long for one step. Each option selects a part of their cases.
PARTS = {
    "move": portions(3),
    "cluster-kills": portions(3),
    "accidents": portions(4),
    "mix": {broker: f"-Dcompat.targets={broker}" for broker in ("ottla", "reference")},
}

SEEDS = 5_000
SEEDS_OF_CLUSTER = 10_000

# The seeds in one step of a sweep, by the cost of a seed. A simulation without a line gets the smallest number.
SEEDS_A_STEP = {
    "Schema": 500,
    **dict.fromkeys(["Mirror", "OrderedQueue", "Reversal", "SelfBalance", "ShareGroup"], 1_250),
    "Cluster": 2_000,
    **dict.fromkeys(["Controller", "Tiered"], 2_500),
    **dict.fromkeys(["Broker", "ClassicGroup", "ConsumerGroup", "Group", "Quorum", "Replication"], 5_000),
    **dict.fromkeys(["Streams", "Transaction"], 5_000),
}


def patterns(classes: str) -> list[str]:
    return [f"**/{path}Test.java" for path in classes.split()]


def maven(name: str, options: list[str], before: tuple[str, ...] = ()) -> Step:
    return Step(name, lambda seed: [*before, *VERIFY, *options, f"-Dottla.seed={seed}"], counts_tests=True)


def tests() -> Iterator[Step]:
    """Divides the long tier. Each step excludes the classes of the earlier ones, and the last one only excludes."""
    # Surefire's default, which any other value replaces.
    taken = ["**/*$*"]
    for name, classes in CLASSES.items():
        options = [*MANY_FAULTS, f"-Dsurefire.includes={','.join(patterns(classes))}"]
        options.append(f"-Dsurefire.excludes={','.join(taken)}")
        if name in PARTS:
            yield from (maven(f"tests/{name}/{part}", [*options, option]) for part, option in PARTS[name].items())
        else:
            yield maven(f"tests/{name}", options, before=(".ci/with-release", FORMER_RELEASE) if name == "upgrade" else ())
        taken += patterns(classes)
    yield maven("tests/others", [*MANY_FAULTS, f"-Dsurefire.excludes={','.join(taken)}"])


def sweeps() -> Iterator[Step]:
    """Has steps for each simulation in the sources. With one given seed, they run a range without gaps or overlaps."""
    for name, test in Suite(CHECKOUT).simulations().items():
        count = SEEDS_A_STEP.get(name, min(SEEDS_A_STEP.values()))
        arguments = [f"-Dottla.seeds={count}", f"{test.module}:{test.name}"]
        for number, offset in enumerate(range(0, SEEDS_OF_CLUSTER if name == "Cluster" else SEEDS, count), 1):
            yield in_virtual_time(f"sweeps/{name}/{number}", arguments, seed_offset=offset)


def steps() -> list[Step]:
    return [
        *tests(),
        *(script(f"matrix/{part}", "compat-tests/run", "--part", part) for part in ("clients", "tools", "applications")),
        script("packages/chart", "compat-tests/chart/run"),
        script("packages/kubelet", "compat-tests/chart/run", "--kubelet"),
        *sweeps(),
        soak(120),
    ]


if __name__ == "__main__":
    sys.exit(main(CHECKOUT, Command(".ci/deep", __doc__, BUILD, steps(), subfolder="deep")))
