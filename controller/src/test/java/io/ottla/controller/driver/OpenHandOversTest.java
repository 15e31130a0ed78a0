package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.controller.decide.partition.EndHandOvers;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new controller finds that the former one has asked the leader of partition 1 to hand over. */
final class OpenHandOversTest {
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final long SESSION_MS = 2_000;

    private final ImageBuilder metadata = new ImageBuilder(ClusterImage.empty("c"));
    private final OpenHandOvers handOvers = new OpenHandOvers(new ReportedLogs(), SESSION_MS);

    @BeforeEach
    void askForAHandOver() {
        metadata.apply(new TopicRecord().name("orders").topicId(TOPIC));
        for (int partition = 0; partition < 3; partition++) {
            metadata.apply(new PartitionRecord()
                    .topicId(TOPIC)
                    .partitionId(partition)
                    .replicas(List.of(1, 2))
                    .isr(List.of(1, 2))
                    .leader(2));
        }
        change(HandOver.NEXT_LEADER);
    }

    private void change(HandOver request) {
        metadata.apply(new PartitionChangeRecord()
                .topicId(TOPIC)
                .partitionId(1)
                .unknownTaggedFields(request.addTo(List.of())));
    }

    @Test
    void itEndsTheHandOverIfTheLeaderIsSilentForHalfASession() {
        handOvers.takeOver(metadata.image().topics(), 0);

        assertThat(handOvers.takeDue(metadata.image(), 10, SESSION_MS / 2 - 1)).isEmpty();
        assertThat(handOvers.takeDue(metadata.image(), 10, SESSION_MS / 2))
                .contains(new EndHandOvers(List.of(new PartitionId(TOPIC, 1))));
    }

    @Test
    void itSetsNoTimerForAHandOverThatHasEnded() {
        change(HandOver.NONE);

        handOvers.takeOver(metadata.image().topics(), 0);

        assertThat(handOvers.nextMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void itSetsNoTimerForADeletedTopic() {
        metadata.apply(new RemoveTopicRecord().topicId(TOPIC));

        handOvers.takeOver(metadata.image().topics(), 0);

        assertThat(handOvers.nextMs()).isEqualTo(Long.MAX_VALUE);
    }
}
