package io.ottla.bench.load;

import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reads the partitions that one node leads, from their start. It has a fetch session, and the default limits of Kafka's
 * consumer. Owned by its selector's thread.
 */
final class NodeReader {
    static final int VERSION = 17;

    private static final int WAIT_MS = 500;
    private static final int BYTES_MAX = 50 << 20;
    static final int PARTITION_BYTES_MAX = 1 << 20;

    private final BrokerClient.Topic topic;
    private final Caller caller;
    private final Consumer<RecordBatch> onBatch;
    private final BitSet behind = new BitSet();
    private final long[] positions;
    private int sessionId;
    private int sessionEpoch;

    NodeReader(BrokerClient.Topic topic, Caller caller, Consumer<RecordBatch> onBatch) {
        this.topic = topic;
        this.caller = caller;
        this.onBatch = onBatch;
        positions = new long[topic.partitions()];
    }

    /** True once each partition has been read up to the high watermark of an answer. */
    boolean hasCaughtUp() {
        return behind.isEmpty();
    }

    void start(int[] partitions) {
        IntStream.of(partitions).forEach(behind::set);
        fetch(IntStream.of(partitions).mapToObj(this::wanted).toList());
    }

    private FetchRequest.FetchPartition wanted(int partition) {
        return new FetchRequest.FetchPartition()
                .partition(partition)
                .fetchOffset(positions[partition])
                .partitionMaxBytes(PARTITION_BYTES_MAX);
    }

    private void fetch(List<FetchRequest.FetchPartition> changed) {
        FetchRequest request = new FetchRequest()
                .maxWaitMs(WAIT_MS)
                .minBytes(1)
                .maxBytes(BYTES_MAX)
                .sessionId(sessionId)
                .sessionEpoch(sessionEpoch++);
        if (!changed.isEmpty()) {
            request.topics(
                    List.of(new FetchRequest.FetchTopic().topicId(topic.id()).partitions(changed)));
        }
        caller.call(request, this::answered);
    }

    private void answered(WireReader answer) {
        FetchResponse response = FetchResponse.read(answer, VERSION);
        Caller.check(response.errorCode());
        sessionId = response.sessionId();
        List<FetchRequest.FetchPartition> changed = new ArrayList<>();
        for (var ofTopic : response.responses()) {
            for (FetchResponse.PartitionData data : ofTopic.partitions()) {
                Caller.check(data.errorCode());
                if (data.records() instanceof BufferRecords records
                        && records.buffer().hasRemaining()) {
                    read(data.partitionIndex(), new BatchCursor(records.buffer()));
                    changed.add(wanted(data.partitionIndex()));
                }
                if (positions[data.partitionIndex()] >= data.highWatermark()) {
                    behind.clear(data.partitionIndex());
                }
            }
        }
        fetch(changed);
    }

    private void read(int partition, BatchCursor batches) {
        while (batches.advance()) {
            if (batches.batch().baseOffset() != positions[partition]) {
                throw new IllegalStateException("partition %d sent offset %d instead of %d"
                        .formatted(partition, batches.batch().baseOffset(), positions[partition]));
            }
            positions[partition] = batches.batch().nextOffset();
            onBatch.accept(batches.batch());
        }
    }
}
