package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.shard.FullInbox;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A {@link Shard} owns partitions, and refuses messages while its inbox is full. Tests that it still learns of changes
 * in the cluster and in the data folders.
 */
class FullInboxTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final Uuid topicId = broker.createTopic("topic", 1);

    @Test
    void aPartitionGetsItsNewLeader() {
        FullInbox.fill(shard);

        broker.elect(topicId, 0, 2);

        assertThat(broker.partition("topic", 0).leadership().leaderId()).isEqualTo(2);
    }

    /** The change to leader 2 is still in the inbox when broker 3 is elected. */
    @Test
    void theLatestLeaderCounts() {
        broker.electWithoutSettling(topicId, 0, 2);
        broker.runKeeper();
        FullInbox.fill(shard);

        broker.elect(topicId, 0, 3);

        assertThat(broker.partition("topic", 0).leadership().leaderId()).isEqualTo(3);
    }

    @Test
    void aNewPartitionIsOpened() {
        FullInbox.fill(shard);

        broker.createTopic("next", 1);

        assertThat(broker.partition("next", 0)).isNotNull();
    }

    @Test
    void aLogMovesToAnotherDataFolder() {
        Path from = broker.partition("topic", 0).log().folder().getParent();
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        List<ErrorCode> codes = new ArrayList<>();
        FullInbox.fill(shard);

        broker.service
                .moves()
                .order(List.of(new ReplicaMoves.Order(new TopicPartition("topic", 0), to.toString())), codes::addAll);
        broker.advance(5_000);

        assertThat(codes).containsExactly(ErrorCode.NONE);
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(to);
    }
}
