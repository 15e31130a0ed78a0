package io.ottla.bench.load;

import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Produces to the partitions that one node leads, in turn. As with Kafka's producer, a request takes all batches that
 * wait, up to one for each partition. Owned by a {@link ClusterLoad}.
 */
final class NodeWriter {
    static final int VERSION = 13;

    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 60_000;

    private final BrokerClient.Topic topic;
    private final int[] partitions;
    private final List<Caller> callers;
    private final long lingerNanos;
    private final List<TimedBatch> batches;
    private final Queue<Long> waitingSinceNanos = new ArrayDeque<>();
    private long sent;

    NodeWriter(BrokerClient.Topic topic, int[] partitions, List<Caller> callers, ByteBuffer batch, long lingerNanos) {
        this.lingerNanos = lingerNanos;
        this.topic = topic;
        this.partitions = partitions;
        this.callers = callers;
        batches = Stream.generate(() -> new TimedBatch(batch))
                .limit(partitions.length)
                .toList();
    }

    void add(long dueNanos) {
        waitingSinceNanos.add(dueNanos);
    }

    void dropWaiting() {
        waitingSinceNanos.clear();
    }

    /** Sends the batches that wait, as far as connections are free. */
    void send(long nowNanos) {
        for (Caller caller : callers) {
            if (!waitingSinceNanos.isEmpty()
                    && nowNanos - waitingSinceNanos.element() >= lingerNanos
                    && caller.isFree()) {
                caller.call(request(), NodeWriter::check);
            }
        }
    }

    private ProduceRequest request() {
        long nowMs = System.currentTimeMillis();
        List<ProduceRequest.PartitionProduceData> data = new ArrayList<>();
        while (!waitingSinceNanos.isEmpty() && data.size() < partitions.length) {
            data.add(new ProduceRequest.PartitionProduceData()
                    .index(partitions[Math.floorMod(sent++, partitions.length)])
                    .records(new BufferRecords(batches.get(data.size()).stamped(waitingSinceNanos.remove(), nowMs))));
        }
        return new ProduceRequest()
                .acks(ACKS_ALL)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .topicId(topic.id())
                        .partitionData(data)));
    }

    private static void check(WireReader answer) {
        ProduceResponse.read(answer, VERSION)
                .responses()
                .getFirst()
                .partitionResponses()
                .forEach(partition -> Caller.check(partition.errorCode()));
    }

    /** The number of batches so far. */
    long sent() {
        return sent;
    }

    boolean isDrained() {
        return waitingSinceNanos.isEmpty() && callers.stream().allMatch(Caller::isFree);
    }
}
