package io.ottla.broker.data.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the search for damage in records that no client reads. The first batch of both partitions is damaged. */
class ScrubberTest {
    private static final long INTERVAL_MS = 100_000;

    private final MetricsRegistry metrics = new MetricsRegistry();
    private final SimulatedBroker broker = SimulatedBroker.start(2);

    @BeforeEach
    void fill() throws IOException {
        broker.createTopic("topic", 2);
        for (int partition = 0; partition < 2; partition++) {
            new Requests(broker).appendAll("topic", partition, "a", "b", "c");
            flip(partition, 65);
        }
    }

    private PartitionLog log(int partition) {
        return broker.partition("topic", partition).log();
    }

    private void flip(int partition, long position) throws IOException {
        broker.disk.flipBit(log(partition).folder().resolve("00000000000000000000.log"), 8 * position);
    }

    private void runFor(long ms) {
        Scrubber scrubber = new Scrubber(broker.service.partitions(), INTERVAL_MS, metrics);
        scrubber.start();
        broker.settle();
        for (long passedMs = 0; passedMs < ms; passedMs += 1_000) {
            broker.advance(1_000);
        }
        scrubber.stop();
    }

    @Test
    void eachRoundFindsAllDamage() throws IOException {
        flip(1, log(1).sizeBytes() - 2);
        runFor(3 * INTERVAL_MS);
        assertThat(log(0).health().damage()).containsExactly(new OffsetRange(0, 1));
        assertThat(log(1).health().damage()).containsExactly(new OffsetRange(0, 1), new OffsetRange(2, 3));
        assertThat(metrics.counter(MetricName.of("scrub_rounds_total")).sum()).isEqualTo(2);
    }

    @Test
    void restartsDoNotPutARoundOff() {
        runFor(INTERVAL_MS);
        assertThat(log(0).health().isDamaged()).isFalse();
        runFor(INTERVAL_MS);
        assertThat(log(0).health().isDamaged()).isTrue();
    }

    @Test
    void aRoundGoesOnWhereItWasStopped() {
        new ScrubPosition(broker.nowMs(), log(0).partition(), 1).write(broker.disk, SimulatedBroker.DIRS);
        runFor(INTERVAL_MS);
        assertThat(log(0).health().isDamaged()).isFalse();
        assertThat(log(1).health().isDamaged()).isTrue();
    }
}
