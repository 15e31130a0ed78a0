package io.ottla.broker.tier.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.read.ReadCounts;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class TierValuesTest {
    public static final TierSnapshot SNAPSHOT = new TierSnapshot(
            Optional.of("down"), 0, 0, 0, 0, List.of(led("a", 0, 4), led("a", 1, 5), led("b", 0, 7), led("c", 0, 1)));

    private static TierSnapshot.Led led(String topic, int partition, long amount) {
        var name = new RemotePartition(topic, Uuid.ZERO, partition);
        var backlog = new TierSnapshot.Backlog(1, amount, amount);
        return new TierSnapshot.Led(name, 0, 0, 0, amount, 1, backlog, topic.equals("c"), Optional.empty());
    }

    @Test
    void sizesAreSummedAndTheOldestSegmentCounts() {
        assertThat(new TierValues(1).samples(SNAPSHOT, new ReadCounts(0, 0, 0)))
                .contains(
                        new Sample.Level(MetricName.of("tier_store_usable"), 0),
                        new Sample.Level(MetricName.of("tier_waiting_bytes"), 17),
                        new Sample.Level(MetricName.of("tier_oldest_waiting_ms"), 7),
                        new Sample.Level(MetricName.of("tier_partitions_with_gap"), 1),
                        new Sample.Level(MetricName.of("tier_remote_bytes", "topic", "a"), 9),
                        new Sample.Level(MetricName.of("tier_remote_bytes", "topic", "(other)"), 8));
    }
}
