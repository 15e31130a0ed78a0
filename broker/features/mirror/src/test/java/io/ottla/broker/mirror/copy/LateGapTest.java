package io.ottla.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.broker.mirror.report.StopReason;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a mirror without compaction that meets a gap. Its source may have turned compaction on during an outage. */
class LateGapTest {
    private final MirroredTopic topic = new MirroredTopic("delete");
    private CopiedBatches batches;

    @BeforeEach
    void copyFirstRecord() {
        batches = topic.onShard((partition, turn) -> new CopiedBatches(partition, new Lag(turn.nowMs()), -1));
        assertThat(stageAt(0)).isEmpty();
    }

    @Test
    void aMirrorThatKeepsUpPassesAtOnce() {
        assertThat(stageAfterGap()).isEmpty();
        assertThat(endOffset()).isEqualTo(6);
    }

    @Test
    void compactionThatArrivesAfterAnOutageStopsTheMirror() {
        pass(Duration.ofDays(2));
        stageAfterGap();

        topic.broker.setConfig(MirroredTopic.NAME, "cleanup.policy", "compact");

        assertThat(stageAt(5))
                .containsInstanceOf(Setback.Stop.class)
                .map(stop -> ((Setback.Stop) stop).reason())
                .contains(StopReason.STALE);
        assertThat(endOffset()).isEqualTo(1);
    }

    @Test
    void withoutCompactionTheMirrorGoesOnAfterAWait() {
        pass(Duration.ofDays(2));
        assertThat(stageAfterGap()).containsInstanceOf(Setback.Fault.class);

        pass(Duration.ofMinutes(2));

        assertThat(stageAt(5)).isEmpty();
        assertThat(endOffset()).isEqualTo(6);
    }

    /** The second response confirms a batch at an unexpected offset. */
    private Optional<Setback> stageAfterGap() {
        assertThat(stageAt(5)).isEmpty();
        return stageAt(5);
    }

    private Optional<Setback> stageAt(long offset) {
        ByteBuffer bytes = Records.builder(topic.broker.nowMs(), "a").build();
        RecordBatch.at(bytes, 0).stampBaseOffset(offset);
        return topic.onShard((partition, turn) -> batches.stage(bytes, 0, offset + 1, turn.nowMs()));
    }

    private void pass(Duration time) {
        topic.broker.advanceByOneStep(time.toMillis());
    }

    private long endOffset() {
        return topic.partition().log().logEndOffset();
    }
}
