package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.partition.PartitionLog;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a mirror whose source moves on without it. */
@Tag("full")
class MirrorStopsTest {
    private static final String LAST_WORDS = "Delete the topic to copy it anew";

    private final SimulatedSites sites =
            new SimulatedSites(new SplittableRandom(1), Set.of(ClusterPlan.Trait.SHORT_TOPIC));

    @AfterEach
    void end() {
        sites.close();
    }

    private PartitionId copyOf(String topic) {
        return sites.copies().stream()
                .filter(id -> id.topic().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    private PartitionLog logOf(PartitionId id) {
        return sites.mirror
                .running(sites.mirror.metadata().of(id).leader())
                .orElseThrow()
                .partition(id)
                .log();
    }

    /** Lets the source's writers go on for some seconds while the mirror is cut off. */
    private void fallBehind(Map<String, String> settingsOfShortTopic) {
        sites.source.found();
        settingsOfShortTopic.forEach((key, value) -> sites.source.operator().configure(KeyedWriter.TOPIC, key, value));
        sites.startMirror();
        sites.source.run(500);
        sites.source
                .network()
                .separate(
                        sites.mirror.brokers().stream()
                                .map(SimulatedSites::addressAtSource)
                                .toList(),
                        sites.source.brokers());
        sites.source.run(3_000);
    }

    @Test
    void aCompactedMirrorThatMayLackTombstonesStopsAndTheOthersGoOn() {
        Map<String, String> compacted = new TreeMap<>(KeyedWriter.COMPACTED);
        compacted.put("delete.retention.ms", "1500");
        fallBehind(compacted);
        PartitionId table = copyOf(KeyedWriter.TOPIC);
        long end = logOf(table).logEndOffset();
        long otherEnd = logOf(copyOf(ClusterClients.PLAIN)).logEndOffset();

        sites.heal();
        sites.until("the table stops", () -> sites.stopOf(table).isPresent());
        sites.until(
                "the other topic goes on",
                () -> logOf(copyOf(ClusterClients.PLAIN)).logEndOffset() > otherEnd);

        assertThat(sites.status()).containsPattern("short .* stopped as stale");
        assertThat(logOf(table).logEndOffset()).isBetween(end, end + 5);
        assertThat(sites.promote(true).result()).contains(LAST_WORDS);
    }

    @Test
    void aMirrorGoesOnAfterRecordsThatTheSourceHasDeleted() {
        fallBehind(Map.of("cleanup.policy", "delete", "retention.bytes", "2000"));
        PartitionId copy = copyOf(KeyedWriter.TOPIC);
        long end = logOf(copy).logEndOffset();

        sites.heal();
        sites.until("the mirror's start follows", () -> logOf(copy).logStartOffset() > end + 20);
        sites.source.clients().stopWriting();
        sites.source.run(10_000);

        assertThat(sites.status()).containsPattern("short .* the source deleted \\d+ offsets before they were copied");
    }

    /** All batches hold one record, so only their content shows the difference. */
    @Test
    void aMirrorKeepsRecordsThatAnUncleanElectionHasReplacedAtTheSource() {
        SimulatedCluster source = sites.source;
        source.found();
        source.clients().stopWriting();
        ScriptedPartition origin = new ScriptedPartition(source);
        origin.create(List.of(1, 2));
        origin.configure("min.insync.replicas", "1");
        origin.configure("unclean.leader.election.enable", "true");
        sites.startMirror();
        source.host(2).kill();
        origin.fill(2);
        PartitionId copy = copyOf(KeyedWriter.TOPIC);
        origin.await("the mirror has the records", () -> logOf(copy).logEndOffset() == 2);

        source.host(1).kill();
        origin.start(2);
        origin.await("the short log leads", () -> origin.state().leader() == 2);
        origin.fill(4);

        sites.until("the partition stops", () -> sites.stopOf(copy).isPresent());
        assertThat(sites.stopOf(copy)).contains("diverged");
        assertThat(logOf(copy).logEndOffset()).isEqualTo(2);
    }

    @Test
    void aMirrorKeepsItsRecordsWhenTheSourcesTopicIsCreatedAnew() {
        fallBehind(Map.of());
        PartitionId copy = copyOf(ClusterClients.PLAIN);
        long end = logOf(copy).logEndOffset();
        sites.source.operator().deleteTopic(ClusterClients.PLAIN);
        sites.source.run(100);
        sites.source.create(ClusterClients.PLAIN, 1);
        sites.source.clients().stopWriting();

        sites.heal();
        sites.until("the partition stops", () -> sites.stopOf(copy).isPresent());

        assertThat(sites.stopOf(copy)).contains("diverged");
        assertThat(logOf(copy).logEndOffset()).isPositive().isBetween(end, end + 10);
        assertThat(sites.mirror.running().stream()
                        .flatMap(node -> node.conditions(Set.of(ClusterClients.PLAIN), true).stream()))
                .anyMatch(sentence -> sentence.contains("The mirror no longer copies one-0"));
    }
}
