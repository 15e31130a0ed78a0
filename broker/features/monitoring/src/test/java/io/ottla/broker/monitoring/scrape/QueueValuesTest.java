package io.ottla.broker.monitoring.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.data.share.ShareTarget;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that the series of share groups are bounded, and that their counters never fall. */
class QueueValuesTest {
    private final QueueValues values = new QueueValues(1);

    static QueueFigures figures(String group, int partition, long accepted, long deadLetters) {
        return new QueueFigures(
                group,
                new ShareTarget(new Uuid(1, 1), new TopicPartition("t", partition)),
                Optional.empty(),
                new QueueFigures.Counts(accepted, 0, 0, deadLetters, 0));
    }

    private Map<String, Long> accepted(QueueFigures... all) {
        return TopicValuesTest.bySeries(values.samples(List.of(all)), "share_accepted_records_total");
    }

    @Test
    void theBusiestAndTheFailingQueueAreShown() {
        assertThat(accepted(
                        figures("busy", 0, 90, 0),
                        figures("failing", 0, 1, 1),
                        figures("a", 0, 2, 0),
                        figures("b", 0, 3, 0)))
                .isEqualTo(Map.of("busy t", 90L, "failing t", 1L, "(other) (other)", 5L));
    }

    @Test
    void aCounterKeepsWhatAPartitionHasCountedBeforeItLeftOrBeganAgain() {
        assertThat(accepted(figures("g", 0, 10, 0), figures("g", 1, 20, 0))).containsEntry("g t", 30L);
        assertThat(accepted(figures("g", 0, 11, 0))).containsEntry("g t", 31L);
        assertThat(accepted(figures("g", 0, 2, 0))).containsEntry("g t", 33L);
    }
}
