package io.ottla.broker.node.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Erasure;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Topics;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which deleted records go to the bin, and when they leave it. */
@Tag("full")
class BinIntakeTest {
    private static final String NAME = BinnedTopic.NAME;
    private static final String RESTORED = NAME + "-restored";

    private static void awaitStartBeyond(BinnedTopic topic, long offset) {
        topic.cluster.runUntil("records are gone", 60_000, () -> topic.offset(0, PartitionReads.EARLIEST) > offset);
        topic.cluster.run(1_000);
    }

    private static void awaitAllGone(BinnedTopic topic) {
        topic.cluster.run(3_000);
        assertThat(topic.offset(0, PartitionReads.EARLIEST)).isEqualTo(topic.offset(0, PartitionReads.LATEST));
    }

    @Test
    void ordinaryRetentionKeepsNothing() {
        for (String retention : List.of("log.retention.ms=2000", "log.retention.bytes=3000")) {
            try (var topic = new BinnedTopic(1, retention)) {
                topic.fill(60);
                awaitStartBeyond(topic, 0);

                assertThat(topic.entries()).as(retention).isEmpty();
                assertThat(topic.binnedFiles()).as(retention).isEmpty();
            }
        }
    }

    @Test
    void thePurgesOfStreamsKeepNothing() {
        try (var topic = new BinnedTopic(2, "")) {
            String name = NAME + "-repartition";
            topic.create(name, 1, Map.of());
            topic.run(client -> client.write(name, 0, "value", Optional.empty()));

            topic.run(topic.deletionBefore(name, 0, 1));
            topic.cluster.run(1_000);

            assertThat(topic.entries()).isEmpty();
        }
    }

    @Test
    void followersBinAPartOfASegmentBeforeTheNextCheckOfTheRetention() {
        try (var topic = new BinnedTopic(2, "log.retention.check.interval.ms=600000")) {
            topic.run(client -> client.write(NAME, 0, "deleted", Optional.empty()));
            topic.run(client -> client.write(NAME, 0, "kept", Optional.empty()));

            topic.run(topic.deletionBefore(NAME, 0, 1));
            topic.cluster.run(500);

            assertThat(topic.binnedFiles()).hasSize(3);
        }
    }

    @Test
    void aMistypedDefaultInTheFilesOfTheBrokersIsUndone() {
        try (var topic = new BinnedTopic(3, "")) {
            topic.fill(20);
            topic.cluster.run(1_500);
            for (SimulatedHost host : topic.cluster.hosts()) {
                host.kill();
                host.addToSettings("log.retention.ms=168");
            }
            topic.heal(NAME);
            awaitAllGone(topic);

            topic.checkWhole(topic.run(topic.undeletion()));
        }
    }

    @Test
    void aChangeOfThePolicyToDeleteIsUndone() {
        try (var topic = new BinnedTopic(4, "")) {
            topic.cluster.operator().configure(NAME, "cleanup.policy", "");
            topic.cluster.run(200);
            topic.cluster.operator().configure(NAME, "retention.ms", "168");
            topic.fill(20);
            topic.cluster.operator().configure(NAME, "cleanup.policy", "delete");
            awaitAllGone(topic);

            topic.checkWhole(topic.run(topic.undeletion()));
            assertThat(topic.cluster.metadata().image().configs().ofTopic(RESTORED))
                    .containsEntry("retention.ms", "-1");
            assertThat(topic.entries()).isEmpty();
        }
    }

    @Test
    void aCompactionLeavesBinnedRecordsInASharedSegment() {
        try (var topic = new BinnedTopic(9, "")) {
            String name = deleteTwoKeysAndCompact(topic, () -> {});

            List<String> notes = topic.run(client ->
                    topic.undeleteOf(client).run(topic.undeleteOf(client).plan(Wish.of(name))));

            SortedMap<Long, String> restored = topic.run(client -> client.readCommitted(name + "-restored", 0));
            assertThat(restored).isEqualTo(Map.of(0L, "old-a", 1L, "old-b"));
            assertThat(notes).isEmpty();
        }
    }

    @Test
    void aCompactionRemovesPurgedRecordsFromASharedSegment() {
        try (var topic = new BinnedTopic(9, "")) {
            String name = deleteTwoKeysAndCompact(
                    topic,
                    () -> topic.run(client -> {
                        Bins bins = Bins.of(client.command());
                        bins.purge(List.of(bins.entries().getFirst().origin()));
                        return true;
                    }));

            StoredFiles files = topic.cluster.host(1).files();
            Path log = topic.cluster.plan().logDirs().getFirst().resolve(name + "-0");
            assertThat(new String(files.copyOf(files.segmentsIn(log).getFirst()), ISO_8859_1))
                    .doesNotContain("old-");
        }
    }

    /** Deletes two of the three records of a segment, and then replaces the values of all three. Returns the topic. */
    private static String deleteTwoKeysAndCompact(BinnedTopic topic, Runnable afterDeletion) {
        String name = NAME + "-compacted";
        Map<String, String> settings = new TreeMap<>(BinnedTopic.SETTINGS);
        settings.putAll(Map.of("cleanup.policy", "compact,delete", "min.cleanable.dirty.ratio", "0"));
        topic.create(name, 1, settings);
        List<String> keys = List.of("a", "b", "c");
        keys.forEach(key -> topic.run(client -> client.writeKeyed(name, key, "old-" + key)));
        topic.run(topic.deletionBefore(name, 0, 2));
        topic.cluster.run(2_500);
        afterDeletion.run();
        for (int round = 0; round < 4; round++) {
            keys.forEach(key -> topic.run(client -> client.writeKeyed(name, key, "-".repeat(300))));
        }
        topic.cluster.run(10_000);
        SortedMap<Long, String> live = topic.run(client -> client.readCommitted(name, 0));
        assertThat(live).doesNotContainKey(2L);
        return name;
    }

    @Test
    void anUndeleteOfOldRecordsLogsNoWarning() {
        try (var topic = new BinnedTopic(10, "")) {
            topic.fill(30);
            List<Long> ends = List.of(topic.offset(0, PartitionReads.LATEST), topic.offset(1, PartitionReads.LATEST));
            IntStream.range(0, 2).forEach(index -> topic.run(topic.deletionBefore(NAME, index, ends.get(index))));
            topic.cluster.run(2_500);
            List<String> warnings = topic.cluster.log().collectWarnings();

            topic.checkWhole(topic.run(topic.undeletion()));

            assertThat(warnings).isEmpty();
        }
    }

    @Test
    void recordsLeaveTheBinAfterItsTime() {
        try (var topic = new BinnedTopic(5, "ottla.bin.retention.ms=5000")) {
            topic.fill(20);
            topic.run(topic.deletionBefore(NAME, 0, topic.offset(0, PartitionReads.LATEST)));
            topic.cluster.run(3_000);
            assertThat(topic.entries())
                    .extracting(entry -> entry.origin().kind())
                    .containsExactly(Kind.OLD_RECORDS);
            topic.cluster.run(4_000);
            assertThat(topic.binnedFiles()).isEmpty();

            topic.cluster.operator().deleteTopic(NAME);
            topic.cluster.run(3_000);
            assertThat(topic.entries())
                    .extracting(entry -> entry.origin().kind())
                    .containsExactly(Kind.TOPIC);
            topic.cluster.run(4_000);
            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    @Test
    void aBrokerThatWasDownKeepsNothingOfATopicWithoutABin() {
        try (var topic = new BinnedTopic(6, "")) {
            topic.fill(10);
            topic.cluster.host(3).kill();
            topic.cluster.run(2_000);
            topic.cluster.operator().configure(NAME, "ottla.bin.enable", "false");
            topic.cluster.run(200);
            topic.cluster.operator().deleteTopic(NAME);
            topic.cluster.run(200);

            topic.heal(NAME);
            topic.cluster.run(1_000);

            assertThat(topic.topic(NAME)).isNull();
            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    @Test
    void aMovedReplicaLeavesTheDiskWhenADrainAsks() {
        try (var topic = new BinnedTopic(7, "log.segment.delete.delay.ms=600000")) {
            topic.fill(10);
            topic.cluster.metadata().partitions().stream()
                    .filter(id -> id.topic().equals(NAME))
                    .forEach(id -> topic.cluster.operator().moveTo(id, List.of(1, 2)));
            topic.cluster.runUntil(
                    "the logs are renamed", 60_000, () -> !topic.binnedFiles().isEmpty());
            topic.cluster.run(2_000);
            assertThat(topic.entries()).isEmpty();

            topic.run(client -> {
                Topics.none(client.command());
                return new Erasure(client.command(), client.command(), 3).await();
            });

            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    @Test
    void aDiskWithAFullBinTakesAsManyRecordsAsOneWithout() {
        int without = recordsUntilRefusal("ottla.bin.retention.ms=0");

        assertThat(recordsUntilRefusal("")).isGreaterThanOrEqualTo(without);
    }

    /** Deletes a topic that takes most of the disk, and then fills the disk with another. */
    private static int recordsUntilRefusal(String settings) {
        var plan = new ClusterPlan(Pace.HURRIED, 1, 1, Set.of(ClusterPlan.Trait.NO_WAIT_FOR_DISK), _ -> settings);
        try (var topic = new BinnedTopic(plan, new SplittableRandom(8))) {
            topic.create(NAME + "-former", 1, Map.of());
            topic.create(NAME + "-next", 1, Map.of());
            assertThat(write(topic, NAME + "-former", 50)).isEqualTo(50);
            topic.cluster.operator().deleteTopic(NAME + "-former");
            topic.cluster.run(1_000);
            assertThat(topic.binnedFiles().isEmpty()).isEqualTo(!settings.isEmpty());
            return write(topic, NAME + "-next", 1_000);
        }
    }

    /** Returns the number of records of 100 kB before the first refusal. */
    private static int write(BinnedTopic topic, String name, int count) {
        topic.offset(name, 0, PartitionReads.LATEST);
        return topic.run(client -> {
            for (int written = 0; written < count; written++) {
                if (!client.tryToWrite(name, "-".repeat(100_000))) {
                    return written;
                }
            }
            return count;
        });
    }
}
