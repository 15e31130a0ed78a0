package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code promote --now} says after the mirror has restarted without its source. */
@Tag("full")
class MirrorLossesTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTopicIsCompleteUpToItsLastRecord(boolean areRecordsOlderThanMirror) {
        try (var sites = new SimulatedSites(new SplittableRandom(1), Set.of(ClusterPlan.Trait.SHORT_TOPIC))) {
            SimulatedCluster source = sites.source;
            source.found();
            if (areRecordsOlderThanMirror) {
                source.run(500);
                source.clients().stopWriting();
                source.run(2_000);
            }
            sites.startMirror();
            source.run(1_000);
            source.clients().stopWriting();
            source.run(1_000);
            PartitionId copy = sites.copies().stream()
                    .filter(id -> id.topic().equals(KeyedWriter.TOPIC))
                    .findFirst()
                    .orElseThrow();
            long lastMs = sites.mirror
                    .running(sites.mirror.metadata().of(copy).leader())
                    .orElseThrow()
                    .partition(copy)
                    .log()
                    .search()
                    .lastTimestamp();
            List<Integer> callers = sites.mirror.brokers().stream()
                    .map(SimulatedSites::addressAtSource)
                    .toList();
            source.network().separate(callers, source.brokers());
            sites.mirror.hosts().forEach(SimulatedHost::kill);
            source.run(3_000);
            sites.until(
                    "the mirror runs again",
                    () -> sites.mirror.running().stream().allMatch(SimulatedProcess::isServing));
            source.run(3_000);

            SimulatedCommand promotion = sites.promote(false);
            promotion.result();

            assertThat(promotion.output())
                    .contains(KeyedWriter.TOPIC + ": complete up to " + Instant.ofEpochSecond(lastMs / 1000))
                    .doesNotContain("any age");
        }
    }
}
