package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An idempotent producer with acks=all in a {@link SimulatedCluster}. It repeats its {@link OpenBatches} until a broker
 * acknowledges them. Now and then it takes a new id, since a partition cannot check the order of an unknown producer.
 */
final class SimulatedWriter extends SimulatedClient {
    private static final int RECORDS_MAX = 3;
    private static final int BURST_ONE_IN = 12;
    private static final int NEW_ID_ONE_IN = 6;

    /** Far above the producer ids that the cluster hands out. */
    private static final long OWN_IDS = 1L << 50;

    private static final long IDS_PER_WRITER = 1L << 24;

    private final PartitionId partition;
    private final OpenBatches open = new OpenBatches(this);

    /** All batches, in the order in which the application handed them over. */
    private final List<BatchId> made = new ArrayList<>();

    private final Map<BatchId, Long> acknowledgedOffsets = new LinkedHashMap<>();

    private long producerId;
    private int sequence;
    private int recordsMade;
    private int paddingBytes;

    private record BatchId(long producerId, int sequence) {}

    SimulatedWriter(SimulatedCluster cluster, PartitionId partition) {
        super(cluster);
        this.partition = partition;
        this.producerId = OWN_IDS + address * IDS_PER_WRITER;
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
    void takeWork() {
        if (open.isEmpty()) {
            if (cluster.random().nextInt(NEW_ID_ONE_IN) == 0) {
                producerId++;
                sequence = 0;
            }
            paddingBytes = cluster.clients().paddingBytes();
            addBatch();
        }
        if (open.room() > 0 && cluster.random().nextInt(BURST_ONE_IN) == 0) {
            for (int more = 1 + cluster.random().nextInt(open.room()); more > 0; more--) {
                addBatch();
            }
        }
    }

    private void addBatch() {
        int records = 1 + cluster.random().nextInt(cluster.clients().hasHotKey() ? 3 * RECORDS_MAX : RECORDS_MAX);
        int first = recordsMade;
        String[] values = new String[records];
        Arrays.setAll(values, index -> "record " + (first + index) + " of " + producerId);
        values[0] += " ".repeat(paddingBytes);
        BatchId id = new BatchId(producerId, sequence);
        made.add(id);
        sequence += records;
        recordsMade += records;
        open.add(partition, () -> requestOf(id, first, values), offset -> {
            acknowledgedOffsets.put(id, offset);
            succeeded();
        });
    }

    private ProduceRequest requestOf(BatchId id, int first, String[] values) {
        var batch = cluster.clients().batchOf(first, first, values).producer(id.producerId(), (short) 0, id.sequence());
        return Requests.produceRequest(-1, "", partition.partition(), Records.records(batch));
    }

    @Override
    boolean hasRequest() {
        return open.nextTarget().isPresent();
    }

    @Override
    void leaves(long request) {
        open.leaves(request);
    }

    @Override
    void lost(long request) {
        open.lost(request);
    }

    @Override
    void send(SimulatedProcess to, long request) {
        open.send(to, request, this::failed);
    }

    /**
     * Checks that the log has the batches once and in order, and each acknowledged one at its offset. A batch may be left
     * out only where the history has a hole: damage has taken those records before they were committed.
     */
    void check(Map<Long, ByteBuffer> log) {
        Map<BatchId, Long> offsets = new HashMap<>();
        int next = 0;
        long nextOffset = 0;
        boolean followsHole = false;
        for (Map.Entry<Long, ByteBuffer> entry : new TreeMap<>(log).entrySet()) {
            RecordBatch batch = RecordBatch.at(entry.getValue(), 0);
            followsHole |= entry.getKey() > nextOffset;
            nextOffset = batch.nextOffset();
            if (batch.producerId() / IDS_PER_WRITER == producerId / IDS_PER_WRITER) {
                BatchId id = new BatchId(batch.producerId(), batch.baseSequence());
                List<BatchId> allowed = made.subList(next, followsHole ? made.size() : Math.min(next + 1, made.size()));
                assertThat(id)
                        .as("the batch at %d in %s", entry.getKey(), partition)
                        .matches(allowed::contains, "one of " + allowed);
                next += allowed.indexOf(id) + 1;
                followsHole = false;
                offsets.put(id, entry.getKey());
            }
        }
        acknowledgedOffsets.forEach((id, offset) -> assertThat(offsets.get(id))
                .as("offset of the acknowledged %s in %s", id, partition)
                .isEqualTo(offset));
    }
}
