package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.TopicMirror;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Runs a drill many times: the second site is promoted and the first is reversed, and often the same back. Each
 * reversal begins at a random moment in a storm of faults on both sites, and its command is killed and repeated.
 */
class ReversalSimulationTest {
    private static final int STORM_STEPS = 80;
    private static final int PATIENCE_MS = 120_000;
    private static final int RETRY_MS = 100;

    private enum Cleanup {
        NONE("delete", -1, 0),
        RETENTION("delete", 4_000, 0),
        COMPACTION("compact", -1, 600_000),
        /** Tombstones and markers go so soon that a mirror may stop as stale. */
        HASTY_COMPACTION("compact", -1, 2_000);

        private final String policy;
        private final int retentionBytes;
        private final int deleteRetentionMs;

        Cleanup(String policy, int retentionBytes, int deleteRetentionMs) {
            this.policy = policy;
            this.retentionBytes = retentionBytes;
            this.deleteRetentionMs = deleteRetentionMs;
        }

        Map<String, String> settings() {
            return new TreeMap<>(Map.of(
                    "cleanup.policy",
                    policy,
                    "retention.ms",
                    "-1",
                    "retention.bytes",
                    Integer.toString(retentionBytes),
                    "delete.retention.ms",
                    Integer.toString(deleteRetentionMs),
                    "min.cleanable.dirty.ratio",
                    "0.1",
                    "internal.segment.bytes",
                    "1500"));
        }
    }

    /** The fate of the old site at the promotion. */
    private enum Handover {
        PRODUCERS_STOP,
        PRODUCERS_GO_ON,
        /** It loses records that were copied, and takes others at their offsets. */
        POWER_FAILS
    }

    @Test
    @Seeded(100)
    @Guarantee("reversal")
    void aReversedTopicEqualsItsSourceAndHasSavedTheRest(Seeds seeds) {
        long cuts = seeds.sum(seed -> new Run(new SplittableRandom(seed)).run());

        if (seeds.areMany()) {
            assertThat(cuts).as("partitions that kept a part and saved a part").isGreaterThan(seeds.count() / 4);
        }
    }

    private static final class Run {
        private final RandomGenerator random;
        private final SimulatedCluster world;
        private final List<DrillSite> sites;
        private final Cleanup cleanup;
        private List<ReversalChecks> checks = List.of();
        private long cuts;

        Run(RandomGenerator random) {
            this.random = random;
            world = new SimulatedCluster(DrillSite.planWith("new", 3, random), random);
            var second = new SimulatedCluster(DrillSite.planWith(SimulatedSites.NAME, 8, random), world);
            sites = List.of(new DrillSite(world, "new"), new DrillSite(second, SimulatedSites.NAME));
            cleanup = random.nextInt(4) == 0 ? Cleanup.NONE : world.anyOf(List.of(Cleanup.values()));
        }

        long run() {
            try (world) {
                DrillSite first = sites.getFirst();
                DrillSite second = sites.getLast();
                sites.forEach(DrillSite::found);
                sites.forEach(site -> site.cluster().checks().alsoSee(node -> checks.forEach(each -> each.see(node))));
                world.operator().createTopic(DrillSite.TOPIC, 2, world.plan().nodes(), cleanup.settings());
                until("the topic exists", () -> !first.partitions().isEmpty() && first.isInformed());
                succeed(second::startMirror);
                if (turn(first, second) && goesBack()) {
                    turn(second, first);
                }
                return cuts;
            }
        }

        private boolean goesBack() {
            return sites.getLast().cluster().plan().nodes() > 1
                    || world.hosts().stream().anyMatch(SimulatedHost::isGone)
                    || random.nextInt(4) == 0;
        }

        /** Returns false if the reversed topic has gone stale. */
        private boolean turn(DrillSite old, DrillSite next) {
            handOver(old, next);
            checks = old.partitions().stream()
                    .map(id -> new ReversalChecks(old, next, id))
                    .toList();
            SimulatedCommand last = reverseInStorm(old);
            sites.forEach(DrillSite::heal);
            sites.forEach(site -> site.cluster().clients().endWriters());
            if (old.isIn(TopicMirror.State.REVERSING) && random.nextBoolean()) {
                last.kill();
            } else if (!awaitSuccess(last) && !old.isIn(TopicMirror.State.COPYING)) {
                succeed(old::reverse);
            }
            until("the topic is reversed", () -> old.isIn(TopicMirror.State.COPYING) && old.isInformed());
            until("the sites are equal", () -> isStale(old) || checks.stream().allMatch(ReversalChecks::isSettled));
            if (isStale(old)) {
                return false;
            }
            check(old);
            return true;
        }

        private void handOver(DrillSite old, DrillSite next) {
            Handover handover = world.anyOf(List.of(Handover.values()));
            world.log().trace(cleanup + ", " + handover);
            old.write();
            world.run(random.nextInt(400));
            if (handover != Handover.PRODUCERS_GO_ON) {
                old.cluster().clients().endWriters();
            }
            if (handover == Handover.POWER_FAILS) {
                old.cluster().excuses().allow(Excuse.NEVER_FLUSHED, Excuse.TORN_TRANSACTION);
                old.cluster().hosts().forEach(SimulatedHost::losePower);
            }
            succeed(next::promote);
            next.cluster().hosts().forEach(SimulatedHost::returnAfterAll);
            until("all know of the promotion", next::isInformed);
            succeed(old::commitFarAhead);
            next.write();
            if (handover == Handover.POWER_FAILS && random.nextBoolean()) {
                old.write();
            }
        }

        /** Returns the last run of the command. */
        private SimulatedCommand reverseInStorm(DrillSite old) {
            world.run(random.nextInt(200));
            List<ClusterFaults> faults = sites.stream()
                    .map(site -> new ClusterFaults(site.cluster(), ClusterFaults.Severity.DISRUPTIVE))
                    .toList();
            SimulatedCommand command = old.reverse();
            boolean hasStruck = false;
            for (int step = 0; step < STORM_STEPS; step++) {
                if (random.nextInt(30) == 0) {
                    command.kill();
                    command = old.reverse();
                }
                if (!hasStruck && old.isIn(TopicMirror.State.COPYING)) {
                    hasStruck = true;
                    strikeCut(old);
                }
                checks.forEach(ReversalChecks::noteHosts);
                faults.forEach(ClusterFaults::strike);
                world.step();
            }
            return command;
        }

        /** Lets a node crash during its cut, or stay away until the next promotion. Commands begin at node 1. */
        private void strikeCut(DrillSite old) {
            SimulatedHost host = world.anyOf(old.cluster().hosts());
            boolean isSpare = old.cluster().metadata().partitions().stream()
                    .allMatch(id -> old.cluster().metadata().of(id).isr().size() == 3);
            if (isSpare && host.id > 1 && random.nextInt(3) == 0) {
                host.kill();
                host.neverReturn();
            } else if (random.nextBoolean()) {
                host.disk().crashIn(host.disk().operations() + 1 + random.nextInt(60));
            }
        }

        private boolean wasAClockWrong() {
            return sites.stream()
                    .flatMap(site -> site.cluster().hosts().stream())
                    .anyMatch(host -> host.clock.wasEverWrong());
        }

        private boolean isStale(DrillSite old) {
            Collection<String> stops = old.keys().orElseThrow().stopped().values();
            boolean mayGoStale = cleanup == Cleanup.HASTY_COMPACTION || wasAClockWrong();
            assertThat(stops).as("%s", checks).allMatch(reason -> mayGoStale && reason.equals("stale"));
            return !stops.isEmpty();
        }

        private void check(DrillSite old) {
            for (ReversalChecks each : checks) {
                each.checkEqual();
                each.checkSaved();
                if (cleanup == Cleanup.NONE) {
                    each.checkNothingCopiedAgain();
                }
                cuts += each.fork().cuts() && !each.fork().isCopiedAnew() ? 1 : 0;
            }
            long forkOffset = checks.getFirst().fork().offset();
            // A single node lets offsets expire by its own clock.
            long ifMissing = wasAClockWrong() ? 0 : Long.MAX_VALUE;
            until(
                    "the group is set back",
                    () -> SimulatedSites.offsetsAt(old.cluster()).getOrDefault(0, ifMissing) <= forkOffset);
        }

        private boolean awaitSuccess(SimulatedCommand command) {
            until("the command ends", command::isOver);
            return command.hasSucceeded();
        }

        /** Repeats a command until it succeeds. */
        private void succeed(Supplier<SimulatedCommand> program) {
            long endMs = world.network().nowMs() + PATIENCE_MS;
            for (SimulatedCommand command = program.get(); !awaitSuccess(command); command = program.get()) {
                assertThat(world.network().nowMs()).as("%s", command.result()).isLessThan(endMs);
                world.run(RETRY_MS);
            }
        }

        /** Meanwhile, a supervisor starts each node that has ended. */
        private void until(String what, BooleanSupplier condition) {
            long endMs = world.network().nowMs() + PATIENCE_MS;
            world.runUntil(what, 2L * PATIENCE_MS, () -> {
                if (world.network().nowMs() > endMs) {
                    throw new AssertionError("too long until " + what + ": " + checks);
                }
                sites.forEach(site -> site.cluster().hosts().forEach(SimulatedHost::start));
                checks.forEach(ReversalChecks::noteHosts);
                return condition.getAsBoolean();
            });
        }
    }
}
