package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a partition of this broker that another broker leads. */
class FollowingPartitionTest {
    private static final int OTHER = 2;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private Partition partition;

    @BeforeEach
    void followAnotherBroker() {
        Uuid topic = broker.createTopic("topic", 1);
        new Requests(broker).appendAll("topic", 0, "a", "b");
        broker.elect(topic, 0, OTHER);
        partition = broker.partition("topic", 0);
    }

    @Test
    void theLeaderIsKnown() {
        assertThat(partition.leadership().leads()).isFalse();
        assertThat(partition.leadership().leaderId()).isEqualTo(OTHER);
        assertThat(partition.leadership().epoch()).isEqualTo(1);
    }

    @Test
    void copiedRecordsNeitherMoveTheHighWatermarkNorBeginAnEpoch() {
        copy(0);

        assertThat(partition.log().logEndOffset()).isEqualTo(3);
        assertThat(partition.highWatermark()).isEqualTo(2);
        assertThat(partition.log().epochs().latest()).hasValue(0);
    }

    @Test
    void theHighWatermarkFollowsThatOfTheLeaderUpToTheLogEnd() {
        copy(0);

        partition.followedTo(9);
        assertThat(partition.highWatermark()).isEqualTo(3);
        partition.followedTo(1);
        assertThat(partition.highWatermark()).isEqualTo(3);
    }

    private void copy(int epoch) {
        ByteBuffer batch = Records.batch(broker.nowMs(), "c").buffer();
        batch.putLong(batch.position(), partition.log().logEndOffset());
        ShardWiring wiring = broker.service.partitions().wiringOf(partition.name());
        wiring.shard().send(turn -> {
            partition.log().stage(batch, AppendOrigin.REPLICATION, epoch, turn.nowMs());
            wiring.burst().touch(partition, turn);
        });
        broker.settle();
    }
}
