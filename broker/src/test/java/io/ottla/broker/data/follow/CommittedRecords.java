package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.AtLeast;
import io.ottla.storage.log.LogSlice;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The committed batches of one partition in a {@link SimulatedCluster}. Brokers and readers add the batches that they
 * see. The test fails if two different batches have the same offset.
 */
final class CommittedRecords {
    private final PartitionId id;
    private final TreeMap<Long, ByteBuffer> batches = new TreeMap<>();
    private final Map<Partition, Long> checkedTo = new HashMap<>();
    private long end;

    CommittedRecords(PartitionId id) {
        this.id = id;
    }

    /** The offset after the last committed record. */
    long end() {
        return end;
    }

    /** Adds the batches that a broker has committed since its last check, or compares them with those known already. */
    void check(int broker, Partition partition) {
        long from = checkedTo.getOrDefault(partition, partition.log().logStartOffset());
        if (partition.highWatermark() > from) {
            checkedTo.put(partition, readTo(broker, partition, from, partition.highWatermark()));
        }
    }

    /** Checks that a broker's log has all committed batches from its start on, and no others. */
    void checkAll(int broker, Partition partition) {
        assertThat(partition.log().logEndOffset())
                .as("end of %s on broker %s", id, broker)
                .isEqualTo(end);
        readTo(broker, partition, partition.log().logStartOffset(), end);
    }

    private long readTo(int broker, Partition partition, long from, long to) {
        long at = from;
        while (at < to) {
            LogSlice slice = (LogSlice) partition.log().read(at, 1 << 20, AtLeast.ONE_BATCH, to);
            for (RecordBatch batch : Records.batches(slice)) {
                take("broker " + broker, batch);
                at = batch.nextOffset();
            }
        }
        return at;
    }

    /** Notes a committed batch. If a batch is already known at its offset, the two must be equal. */
    void take(String source, RecordBatch batch) {
        ByteBuffer bytes = batch.bytes();
        ByteBuffer known = batches.get(batch.baseOffset());
        if (known != null) {
            assertThat(known)
                    .as("committed batch at %s of %s on %s", batch.baseOffset(), id, source)
                    .isEqualTo(bytes);
            return;
        }
        assertThat(batch.baseOffset())
                .as("next committed offset of %s on %s", id, source)
                .isEqualTo(end);
        batches.put(batch.baseOffset(), bytes);
        end = batch.nextOffset();
    }

    /** The batches by their offsets. */
    Map<Long, ByteBuffer> batches() {
        return new HashMap<>(batches);
    }
}
