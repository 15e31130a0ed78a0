package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An idempotent producer with acks=all in a {@link SimulatedCluster}. It repeats a batch until a broker acknowledges
 * it.
 */
final class SimulatedWriter extends SimulatedClient {
    private static final int RECORDS_MAX = 3;

    /** Far above the producer ids that the cluster hands out. */
    private static final long OWN_IDS = 1L << 50;

    private final PartitionId partition;
    private final long producerId;
    /**
     * The offset of each acknowledged batch; -1 if the answer named no offset. The key is the batch's first sequence
     * number.
     */
    private final TreeMap<Integer, Long> acknowledged = new TreeMap<>();

    private int sequence;
    private int records = 1;
    private int paddingBytes;

    SimulatedWriter(SimulatedCluster cluster, PartitionId partition) {
        super(cluster);
        this.partition = partition;
        this.producerId = OWN_IDS + address;
    }

    @Override
    PartitionId target() {
        return partition;
    }

    @Override
    int paddingBytes() {
        return paddingBytes;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        String[] values = new String[records];
        for (int i = 0; i < records; i++) {
            values[i] = "record " + (sequence + i) + " of " + producerId;
        }
        values[0] += " ".repeat(paddingBytes);
        ProduceRequest produce = Requests.produceRequest(
                -1,
                "",
                partition.partition(),
                Records.records(cluster.clients()
                        .batchOf(sequence, sequence, values)
                        .producer(producerId, (short) 0, sequence)));
        produce.topicData().getFirst().topicId(partition.topicId());
        to.<ProduceResponse>handle(ApiKey.PRODUCE, 13, produce, response -> {
            PartitionProduceResponse result =
                    response.responses().getFirst().partitionResponses().getFirst();
            answer(to, request, () -> answered(result, to));
        });
    }

    private void answered(PartitionProduceResponse result, SimulatedProcess from) {
        ErrorCode error = ErrorCode.forCode(result.errorCode());
        if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                && !cluster.metadata().leads(from.id, partition)) {
            // Another broker leads now. This one does not know it yet, and lacks batches that the new leader has.
            failed(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        if (error != ErrorCode.NONE && error != ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
            failed(error);
            return;
        }
        acknowledged.put(sequence, error == ErrorCode.NONE ? result.baseOffset() : -1);
        succeeded();
        sequence += records;
        records = 1 + cluster.random().nextInt(cluster.clients().hasHotKey() ? 3 * RECORDS_MAX : RECORDS_MAX);
        paddingBytes = cluster.clients().paddingBytes();
    }

    /** Checks that the log has each acknowledged batch once, in order. The batch that is being sent may follow. */
    void check(Map<Long, ByteBuffer> log) {
        List<Integer> sequences = new ArrayList<>();
        new TreeMap<>(log).forEach((offset, bytes) -> {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            if (batch.producerId() == producerId) {
                sequences.add(batch.baseSequence());
                long told = acknowledged.getOrDefault(batch.baseSequence(), -1L);
                assertThat(told).as("offset of batch %s", batch.baseSequence()).isIn(-1L, offset);
            }
        });
        List<Integer> expected = new ArrayList<>(acknowledged.keySet());
        if (sequences.size() > expected.size()) {
            expected.add(sequence);
        }
        assertThat(sequences).as("batches of a producer in %s", partition).isEqualTo(expected);
    }
}
