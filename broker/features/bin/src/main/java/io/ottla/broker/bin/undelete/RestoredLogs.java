package io.ottla.broker.bin.undelete;

import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends a restore's requests to the leaders of a topic that is closed to producers. */
record RestoredLogs(BrokerCalls brokers, List<LedPartition> partitions) {
    private static final int TIMEOUT_MS = 5_000;
    private static final int PARTITIONS_OF_REQUEST_MAX = 2_000;

    /** @throws IOException while a broker does not know the topic, or a partition has no leader */
    static RestoredLogs of(BrokerCalls brokers, String topic) throws IOException {
        var found =
                Topics.one(brokers, topic).orThrow(reply -> "the topic " + topic + " is not ready: " + reply.reason());
        List<LedPartition> led = LedPartition.allOf(found).stream()
                .filter(each -> each.leader() >= 0)
                .toList();
        if (led.size() < found.partitions().size()) {
            throw new IOException("a partition of " + topic + " has no leader; see 'ottla status'");
        }
        return new RestoredLogs(brokers, led);
    }

    Uuid topicId() {
        return partitions.getFirst().topicId();
    }

    /**
     * Moves each log's start forward, waits until enough replicas have all its records, and returns its end.
     *
     * @param starts by partition
     */
    Map<Integer, Long> commit(Map<Integer, Long> starts) throws IOException {
        Map<Integer, Long> ends = new TreeMap<>();
        for (var led : LedPartition.byLeader(partitions).entrySet()) {
            for (List<TopicPartition> some : Parts.ofAtMost(PARTITIONS_OF_REQUEST_MAX, led.getValue())) {
                var empty = some.stream()
                        .map(name -> new RestoredRange(starts.getOrDefault(name.partition(), 0L), 0, 0)
                                .with(name.partition(), ByteBuffer.allocate(0)));
                ends.putAll(send(led.getKey(), empty.toList()));
            }
        }
        return ends;
    }

    /** Appends batches of one record each to a log that ends at {@code endOffset}. */
    void append(LedPartition log, long endOffset, List<ByteBuffer> batches) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        long next = endOffset;
        for (ByteBuffer batch : batches) {
            RecordBatch.at(batch, batch.position()).stampBaseOffset(next++);
            all.put(batch);
        }
        var data = new RestoredRange(0, endOffset, next).with(log.partition().partition(), all.flip());
        if (send(log.leader(), List.of(data)).containsValue(next)) {
            return;
        }
        throw new IOException(log.partition() + " has not taken all markers of its transactions");
    }

    private Map<Integer, Long> send(int leader, List<ProduceRequest.PartitionProduceData> data) throws IOException {
        var topic = new ProduceRequest.TopicProduceData().topicId(topicId()).partitionData(data);
        var request = new ProduceRequest()
                .acks(RestoredRange.ACKS)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(topic));
        Map<Integer, Long> ends = new TreeMap<>();
        for (var answer : brokers.ask(leader, request, ProduceResponse.class)
                .responses()
                .getFirst()
                .partitionResponses()) {
            Reply<Long> end = Reply.of(answer.baseOffset(), answer.errorCode(), answer.errorMessage());
            ends.put(
                    answer.index(),
                    end.orThrow(reply -> "partition " + answer.index() + " is not ready: " + reply.reason()));
        }
        return ends;
    }
}
