package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Asks the leaders of partitions for offsets and batches, like a consumer without a group. */
public final class PartitionReads {
    /** The timestamp that stands for the first offset, in ListOffsets. */
    public static final long EARLIEST = -2;
    /** The timestamp that stands for the offset after the last record. */
    public static final long LATEST = -1;

    /** A larger request would keep other clients on the same I/O loop waiting. */
    private static final int PARTITIONS_OF_REQUEST_MAX = 2_000;

    private static final int LIST_OFFSETS_TIMEOUT_MS = 5_000;

    /** A fetch without a minimum of bytes waits only for tiered storage. */
    private static final int REMOTE_WAIT_MS = 4_000;

    private PartitionReads() {}

    /**
     * Finds an offset of each partition.
     *
     * @param leaders for the id of each broker, the partitions that it leads
     * @param timestamp {@link #EARLIEST}, {@link #LATEST}, or a time in milliseconds, to find the first record from
     *     that time on
     * @return the offsets; -1 if all records are older than the time. Partitions with an error are left out
     */
    public static Map<TopicPartition, Long> offsets(
            BrokerCalls brokers, Map<Integer, List<TopicPartition>> leaders, long timestamp) throws IOException {
        Map<TopicPartition, Long> found = new HashMap<>();
        for (Map.Entry<Integer, List<TopicPartition>> led : leaders.entrySet()) {
            found.putAll(
                    offsetsAt(brokers, led.getKey(), led.getValue(), timestamp).found());
        }
        return found;
    }

    /** @param refusedTopics the topics that the caller may not describe */
    public record Offsets(Map<TopicPartition, Long> found, Set<String> refusedTopics) {}

    /** Like {@link #offsets}, for one leader. */
    public static Offsets offsetsAt(BrokerCalls brokers, int leader, List<TopicPartition> partitions, long timestamp)
            throws IOException {
        Offsets offsets = new Offsets(new HashMap<>(), new TreeSet<>());
        for (int from = 0; from < partitions.size(); from += PARTITIONS_OF_REQUEST_MAX) {
            int to = Math.min(partitions.size(), from + PARTITIONS_OF_REQUEST_MAX);
            ListOffsetsRequest request = request(partitions.subList(from, to), timestamp);
            addTo(offsets, brokers.ask(leader, ApiKey.LIST_OFFSETS, request, ListOffsetsResponse::read));
        }
        return offsets;
    }

    private static ListOffsetsRequest request(Collection<TopicPartition> partitions, long timestamp) {
        Map<String, List<ListOffsetsRequest.ListOffsetsPartition>> topics = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(partition.topic(), unused -> new ArrayList<>())
                    .add(new ListOffsetsRequest.ListOffsetsPartition()
                            .partitionIndex(partition.partition())
                            .timestamp(timestamp));
        }
        List<ListOffsetsRequest.ListOffsetsTopic> asked = new ArrayList<>();
        topics.forEach((name, wanted) ->
                asked.add(new ListOffsetsRequest.ListOffsetsTopic().name(name).partitions(wanted)));
        return new ListOffsetsRequest().replicaId(-1).topics(asked).timeoutMs(LIST_OFFSETS_TIMEOUT_MS);
    }

    private static void addTo(Offsets offsets, ListOffsetsResponse answer) {
        for (ListOffsetsResponse.ListOffsetsTopicResponse topic : answer.topics()) {
            for (ListOffsetsResponse.ListOffsetsPartitionResponse partition : topic.partitions()) {
                if (partition.errorCode() == ErrorCode.NONE.code()) {
                    offsets.found()
                            .put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
                } else if (partition.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                    offsets.refusedTopics().add(topic.name());
                }
            }
        }
    }

    /**
     * Reads batches, beginning with the one that holds {@code offset}. Uses no session, and does not wait for new records.
     *
     * @param bytesMax the most bytes to read; a larger first batch is still read whole
     */
    public static Fetched fetch(BrokerCalls brokers, LedPartition source, long offset, int bytesMax)
            throws IOException {
        FetchRequest request = new FetchRequest()
                .maxWaitMs(REMOTE_WAIT_MS)
                .maxBytes(bytesMax)
                .sessionEpoch(-1)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topic(source.partition().topic())
                        .topicId(source.topicId())
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .partition(source.partition().partition())
                                .fetchOffset(offset)
                                .partitionMaxBytes(bytesMax)))));
        long beganNanos = System.nanoTime();
        FetchResponse answer = brokers.ask(source.leader(), ApiKey.FETCH, request, FetchResponse::read);
        if (answer.responses().isEmpty()) {
            return new Fetched(answer.errorCode(), Optional.empty());
        }
        FetchResponse.PartitionData data =
                answer.responses().getFirst().partitions().getFirst();
        ByteBuffer batches =
                data.records() instanceof BufferRecords records ? records.buffer() : ByteBuffer.allocate(0);
        // Only the wait tells late records from none at all, as in a compacted log.
        boolean hasWaited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos) > REMOTE_WAIT_MS / 2;
        if (hasWaited && !batches.hasRemaining() && offset < data.highWatermark()) {
            throw new IOException("the records of " + source.partition()
                    + " have not arrived in time; if they are remote, check the bucket");
        }
        return new Fetched(data.errorCode(), Optional.of(batches));
    }

    /** @param batches if there are several, the last may be cut off. Empty if the answer leaves the partition out, as it does for a throttled client */
    public record Fetched(short errorCode, Optional<ByteBuffer> batches) {}
}
