package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Kafka's share consumer rejects the records of a batch with a wrong CRC, and the group never gets them again. */
class ChangedByteTest {
    private final SimulatedQueue queue = new SimulatedQueue();

    @Test
    void aWorkerGetsNoBatchThatHasChangedInMemory() throws IOException {
        queue.broker.service.jobs().requests().timeBy(queue.broker::nowMs, queue.broker::nowMs);
        queue.set("share.auto.offset.reset", "earliest");
        queue.broker.apply(new PartitionChangeRecord()
                .topicId(queue.topicId)
                .partitionId(0)
                .replicas(List.of(1, 2)));
        queue.broker.elect(queue.topicId, 0, 1);
        queue.append(0, "a");
        PartitionLog log = queue.broker.partition(SimulatedQueue.TOPIC, 0).log();
        queue.broker.advance(500);
        queue.broker.disk.flipBit(log.folder().resolve("00000000000000000000.log"), 8L * 65);

        var data = queue.worker(0)
                .fetch()
                .last
                .response()
                .responses()
                .getFirst()
                .partitions()
                .getFirst();

        assertThat(data.errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(data.acquiredRecords()).isEmpty();
        assertThat(log.health().damage()).containsExactly(new OffsetRange(0, 1));
    }
}
