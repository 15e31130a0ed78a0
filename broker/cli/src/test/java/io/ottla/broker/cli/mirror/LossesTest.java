package io.ottla.broker.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.storage.TopicPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A promotion without a wait promises only what the mirror is known to have. */
class LossesTest {
    private static PartitionReport behind(int partition, long lagMs, boolean isFirstCopy) {
        return new PartitionReport(
                new TopicPartition("t", partition), 10, 30, 0, lagMs, isFirstCopy, false, -1, 0, 0, 0, "", "");
    }

    @Test
    void aTopicIsCompleteAsFarAsItsSlowestPartition() {
        assertThat(Losses.of(List.of(behind(0, 1_000, false), behind(1, 5_000, false)), 2, 60_000))
                .isEqualTo("complete up to 1970-01-01T00:00:55Z. Later records are lost: at least 40.");
    }

    @Test
    void aFirstCopyIsCompleteUpToNoTime() {
        assertThat(Losses.of(List.of(behind(0, 1_000, false), behind(1, 5_000, true)), 2, 60_000))
                .isEqualTo("the first copy was not seen to end. Records of any age are lost: at least 40.");
    }
}
