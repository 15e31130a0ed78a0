package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Runs two {@link SimulatedSites} many times, with a storm of faults on both. At all times, a mirror is the beginning of
 * a log that its source has committed. After the storm, it becomes equal to its source, or says why it cannot.
 */
class MirrorSimulationTest {
    private static final int STORM_STEPS = 300;

    /** A stop needs a doubt of 30 s. */
    private static final int DIVERGED_PATIENCE_MS = 45_000;

    /** The time and the way of the promotion. */
    private enum Course {
        AT_ONCE_IN_THE_STORM,
        PLANNED_IN_THE_STORM,
        PLANNED_AFTER_THE_STORM
    }

    @Test
    @Seeded(value = 100, fullMax = 3)
    @Guarantee("mirror-prefix")
    void aMirrorIsAPrefixOfItsSourceOrHasStopped(Seeds seeds) {
        long planned = seeds.sum(seed -> new Run(seed).run());
        if (seeds.areMany()) {
            assertThat(planned).as("planned promotions that ended").isGreaterThan(seeds.count() / 4);
        }
    }

    private static final class Run {
        private final RandomGenerator random;
        private final Course course;
        private final ClusterFaults.Severity atSource;
        private final ClusterFaults.Severity atMirror;
        private SimulatedSites sites;
        private Optional<SimulatedCommand> promotion = Optional.empty();

        /** The source's committed ends when its producers stopped. */
        private final Map<PartitionId, Long> lastEnds = new HashMap<>();

        Run(long seed) {
            random = new SplittableRandom(seed);
            course = List.of(Course.values()).get(random.nextInt(Course.values().length));
            atSource = random.nextBoolean() ? ClusterFaults.Severity.DESTRUCTIVE : ClusterFaults.Severity.DISRUPTIVE;
            atMirror = random.nextInt(3) == 0 ? ClusterFaults.Severity.DESTRUCTIVE : ClusterFaults.Severity.DISRUPTIVE;
        }

        /** Returns 1 if a planned promotion has ended. */
        int run() {
            try (SimulatedSites both = new SimulatedSites(random)) {
                sites = both;
                sites.source.log().trace(course + ", source " + atSource + ", mirror " + atMirror);
                allowLosses(sites.source, atSource);
                allowLosses(sites.mirror, atMirror);
                sites.found();
                storm();
                sites.heal();
                if (course == Course.PLANNED_AFTER_THE_STORM) {
                    stopWriting();
                    awaitCopies();
                }
                boolean isPlanned = course != Course.AT_ONCE_IN_THE_STORM && finishPlanned();
                while (!sites.isPromoted()) {
                    begin(false);
                    sites.until(
                            "the promotion has ended",
                            () -> promotion.orElseThrow().isOver());
                }
                sites.until("all brokers know of the promotion", sites::isPromotionKnown);
                sites.mirror.checks().all().forEach(sites.mirror.clients()::begin);
                new Healing(sites.mirror).run();
                sites.check();
                return isPlanned ? 1 : 0;
            }
        }

        private static void allowLosses(SimulatedCluster site, ClusterFaults.Severity severity) {
            if (severity == ClusterFaults.Severity.DESTRUCTIVE) {
                site.excuses().allowLosses();
            }
        }

        private void storm() {
            ClusterFaults ofSource = new ClusterFaults(sites.source, atSource);
            ClusterFaults ofMirror = new ClusterFaults(sites.mirror, atMirror);
            ofSource.add(3, sites::cutLink);
            ofSource.add(4, () -> sites.source.flips().beginAny(BitFlip.Traffic.MIRROR));
            ofMirror.add(1, () -> promotion.ifPresent(interrupted -> begin(course == Course.PLANNED_IN_THE_STORM)));
            int promotedAt = course == Course.PLANNED_AFTER_THE_STORM ? -1 : random.nextInt(STORM_STEPS);
            for (int step = 0; step < STORM_STEPS; step++) {
                if (step == promotedAt) {
                    if (course == Course.PLANNED_IN_THE_STORM) {
                        stopWriting();
                    }
                    begin(course == Course.PLANNED_IN_THE_STORM);
                }
                ofSource.strike();
                ofMirror.strike();
                sites.source.step();
                sites.check();
            }
        }

        private void stopWriting() {
            sites.source.clients().stopWriting();
            sites.source.checks().all().forEach(records -> lastEnds.put(records.id, records.end()));
        }

        private void begin(boolean isPlanned) {
            promotion.ifPresent(SimulatedCommand::kill);
            promotion = Optional.of(sites.promote(isPlanned));
        }

        private boolean isNothingDestroyed() {
            return atSource == ClusterFaults.Severity.DISRUPTIVE && atMirror == ClusterFaults.Severity.DISRUPTIVE;
        }

        private void awaitCopies() {
            BooleanSupplier settled = () -> sites.copies().stream()
                    .allMatch(id -> isEqual(id) || sites.stopOf(id).isPresent());
            if (isNothingDestroyed()) {
                sites.until("each mirror equals its source", settled);
            } else if (!sites.await(DIVERGED_PATIENCE_MS, settled)) {
                String status = sites.status();
                sites.copies().stream()
                        .filter(id -> !isEqual(id) && sites.stopOf(id).isEmpty())
                        .forEach(id -> assertThat(status)
                                .as("the reason for %s", id)
                                .containsPattern(id.topic() + " .* partition "));
            }
            for (PartitionId id : sites.copies()) {
                boolean mayStop =
                        id.topic().equals(KeyedWriter.TOPIC) || sites.history.hasLostRecords() || !isNothingDestroyed();
                assertThat(mayStop || sites.stopOf(id).isEmpty())
                        .as("%s runs", id)
                        .isTrue();
            }
        }

        private boolean isEqual(PartitionId id) {
            TopicMirror keys = sites.keysOf(id).orElseThrow();
            if (id.topic().equals(KeyedWriter.TOPIC)) {
                PartitionId origin = SourceHistory.originOf(id, keys);
                var own = logOf(sites.mirror, id);
                var theirs = logOf(sites.source, origin);
                return own.isPresent() && theirs.isPresent() && haveEqualKeys(own.get(), theirs.get(), origin);
            }
            CommittedRecords copy = sites.mirror.checks().of(id).orElseThrow();
            return copy.hasHadHoles() || !sites.history.knows(id.topic()) || sites.history.isEqual(copy, keys);
        }

        private record LedLog(SimulatedHost host, PartitionLog log) {
            Map<String, Long> values(long fromOffset) {
                return KeyedWriter.values(host.files(), log.folder(), fromOffset);
            }
        }

        private static Optional<LedLog> logOf(SimulatedCluster site, PartitionId id) {
            return Optional.ofNullable(site.metadata().of(id))
                    .flatMap(now -> site.running(now.leader()))
                    .filter(node -> node.partition(id) != null)
                    .map(node -> new LedLog(node.host, node.partition(id).log()));
        }

        private boolean haveEqualKeys(LedLog own, LedLog theirs, PartitionId origin) {
            if (own.log().highWatermark() != theirs.log().logEndOffset()) {
                return false;
            }
            long start = Math.max(own.log().logStartOffset(), theirs.log().logStartOffset());
            Map<String, Long> copied = own.values(start);
            // The mirror may have copied records before the source's files were damaged.
            return copied.equals(theirs.values(start))
                    || (theirs.log().health().isDamaged() && copied.equals(committedValues(origin, start)));
        }

        private Map<String, Long> committedValues(PartitionId origin, long fromOffset) {
            CommittedRecords records = sites.source.checks().of(origin).orElseThrow();
            return KeyedWriter.values(records.batches().keySet().stream().map(records.history::at), fromOffset);
        }

        /** Returns false if a stopped partition, or the loss of records, keeps a planned promotion from ending. */
        private boolean finishPlanned() {
            BooleanSupplier isOver = () -> {
                if (promotion.isEmpty() || promotion.get().isOver()) {
                    begin(true);
                }
                return sites.isPromoted()
                        || sites.copies().stream()
                                .anyMatch(id -> sites.stopOf(id).isPresent());
            };
            if (isNothingDestroyed()) {
                sites.until("the planned promotion has ended", isOver);
            } else {
                sites.await(DIVERGED_PATIENCE_MS / 5, isOver);
            }
            if (sites.isPromoted() && isNothingDestroyed()) {
                checkNothingIsLost();
            }
            return sites.isPromoted();
        }

        private void checkNothingIsLost() {
            for (PartitionId id : sites.copies()) {
                TopicMirror keys = sites.keysOf(id).orElseThrow();
                long sourceEnd = lastEnds.getOrDefault(SourceHistory.originOf(id, keys), 0L);
                sites.mirror
                        .checks()
                        .of(id)
                        .ifPresent(copy -> assertThat(sites.history.check(copy, keys))
                                .as("the end of the copied records of %s", id)
                                .isGreaterThanOrEqualTo(sourceEnd));
            }
            if (sites.source.plan().has(ClusterPlan.Trait.COORDINATORS)) {
                sites.until("the group has its offset", this::areOffsetsCopied);
            }
        }

        private boolean areOffsetsCopied() {
            Long theirs = SimulatedSites.offsetsAt(sites.source).get(0);
            PartitionId ledger = sites.copies().stream()
                    .filter(id -> id.topic().equals("ledger") && id.partition() == 0)
                    .findFirst()
                    .orElseThrow();
            long end = sites.history.check(
                    sites.mirror.checks().of(ledger).orElseThrow(),
                    sites.keysOf(ledger).orElseThrow());
            return theirs == null
                    || Long.valueOf(Math.min(theirs, end))
                            .equals(SimulatedSites.offsetsAt(sites.mirror).get(0));
        }
    }
}
