package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.disk.WrittenRange;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the kernel is told to write records back. A shard has 64 MiB of page cache. */
class WriteBehindTest {
    private static final int MIB = 1 << 20;

    private final SimulatedBroker broker = SimulatedBroker.start(16);

    private Partition replicaOf(List<Integer> isr, String... topicSettings) {
        Uuid id = broker.createTopic("topic", 1, topicSettings);
        broker.apply(new PartitionChangeRecord()
                .topicId(id)
                .partitionId(0)
                .replicas(List.of(1, 2))
                .isr(isr)
                .leader(isr.getFirst()));
        broker.publishWithoutSettling();
        broker.settle();
        return broker.partition("topic", 0);
    }

    private Partition copy12Mib(List<Integer> isr) {
        Partition partition = replicaOf(isr);
        for (int offset = 0; offset < 12; offset++) {
            append(partition, offset, MIB);
        }
        return partition;
    }

    @Test
    void aCopyIsWrittenBackElsewhereAndPausesWhileTheDiskLags() {
        Partition partition = copy12Mib(List.of(2));

        assertThat(broker.disk.pages().writtenHistoryBytes()).isZero();
        assertThat(partition.log().share().spend(MIB)).isPositive();
        broker.settle();
        assertThat(broker.disk.pages().writtenHistoryBytes()).isEqualTo(12 * MIB);
    }

    @Test
    void freshRecordsAreWrittenBackElsewhereAndNeverPause() {
        Partition partition = copy12Mib(List.of(1, 2));

        assertThat(broker.disk.pages().writebacks()).isEmpty();
        assertThat(partition.log().share().spend(MIB)).isZero();
        broker.settle();
        assertThat(broker.disk.pages().writebacks()).containsExactly(2L * MIB, 10L * MIB);
        assertThat(broker.disk.pages().writtenHistoryBytes()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"ottla.acks.all.flush.enable, true, 1", "flush.messages, 1, 1", "ottla.acks.all.flush.enable, false, 0"
    })
    void aFollowerWritesEachStepBackOnlyIfItsTopicWaitsForFsyncs(String key, String value, int writebacks) {
        append(replicaOf(List.of(2, 1), key, value), 0, WrittenRange.STEP_BYTES);
        broker.settle();

        assertThat(broker.disk.pages().writebacks()).hasSize(writebacks);
    }

    private void append(Partition partition, long offset, int bytes) {
        ByteBuffer batch = new BatchBuilder()
                .baseOffset(offset)
                .leaderEpoch(1)
                .append(broker.nowMs(), null, new byte[bytes])
                .build();
        partition.log().stage(batch, AppendOrigin.REPLICATION, 1, broker.nowMs());
        partition.log().write();
    }
}
