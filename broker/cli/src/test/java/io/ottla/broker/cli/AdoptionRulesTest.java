package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Node 1 adopts a log only where no other records can be at its offsets. */
class AdoptionRulesTest {
    private static final Uuid ID = new Uuid(1, 1);
    private static final Optional<Uuid> NO_UNDO = Optional.empty();

    private final ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));

    private void create(Integer... replicas) {
        images.apply(new TopicRecord().name("orders").topicId(ID));
        images.apply(new PartitionRecord()
                .topicId(ID)
                .partitionId(0)
                .replicas(List.of(replicas))
                .isr(List.of(replicas))
                .leaderEpoch(7));
    }

    private int epoch(Optional<Uuid> putBack) throws IOException {
        return Adoptions.check(images.image(), 1, new TopicPartition("orders", 0), putBack)
                .leaderEpoch();
    }

    @Test
    void oneOfSeveralReplicasTakesBackOnlyALogOfTheSameTopic() throws IOException {
        create(1, 2);

        assertThat(epoch(Optional.of(ID))).isEqualTo(7);
        assertThatIOException()
                .isThrownBy(() -> epoch(Optional.of(new Uuid(2, 2))))
                .withMessageContaining("[1, 2]");
    }

    @Test
    void aLogThatHasMovedAwayIsNotPutBack() {
        create(2);

        assertThatIOException().isThrownBy(() -> epoch(Optional.of(ID))).withMessageContaining("[2]");
    }

    @Test
    void aTieredLogIsNotReplaced() throws IOException {
        create(1);
        assertThat(epoch(NO_UNDO)).isEqualTo(7);

        images.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName("orders")
                .name("remote.storage.enable")
                .value("true"));

        assertThatIOException().isThrownBy(() -> epoch(NO_UNDO)).withMessageContaining("is tiered");
    }
}
