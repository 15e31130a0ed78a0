package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetForLeaderEpochRequest;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Asks the leaders of partitions for offsets and batches, like a consumer without a group. */
public final class PartitionReads {
    /** The timestamp that stands for the first offset, in ListOffsets. */
    public static final long EARLIEST = -2;
    /** The timestamp that stands for the offset after the last record. */
    public static final long LATEST = -1;
    /** The timestamp that stands for the first offset on the leader's disk. */
    public static final long EARLIEST_LOCAL = -4;
    /** The timestamp that stands for the last offset in the bucket. */
    public static final long LATEST_TIERED = -5;
    /** The leader epoch of a caller that accepts any. */
    public static final int ANY_EPOCH = -1;

    /** A larger request would keep other clients on the same I/O loop waiting. */
    private static final int PARTITIONS_OF_REQUEST_MAX = 2_000;

    private static final int LIST_OFFSETS_TIMEOUT_MS = 5_000;

    /** A fetch without a minimum of bytes waits only for tiered storage. */
    private static final int REMOTE_WAIT_MS = 4_000;

    private static final byte READ_COMMITTED = 1;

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
        for (List<TopicPartition> some : Parts.ofAtMost(PARTITIONS_OF_REQUEST_MAX, partitions)) {
            addTo(offsets, brokers.ask(leader, request(some, ANY_EPOCH, timestamp), ListOffsetsResponse.class));
        }
        return offsets;
    }

    /** @param request for one partition */
    public static Reply<Long> offset(BrokerCalls brokers, int leader, ListOffsetsRequest request) throws IOException {
        var topic =
                brokers.ask(leader, request, ListOffsetsResponse.class).topics().getFirst();
        var found = topic.partitions().getFirst();
        return Reply.of(found.offset(), found.errorCode(), null);
    }

    public static ListOffsetsRequest request(List<TopicPartition> partitions, int leaderEpoch, long timestamp) {
        return request(partitions, name -> leaderEpoch, name -> timestamp);
    }

    /** @param leaderEpochs the partitions, each with the epoch in which its leader must be */
    public static ListOffsetsRequest request(Map<TopicPartition, Integer> leaderEpochs, long timestamp) {
        return request(leaderEpochs.keySet(), leaderEpochs::get, name -> timestamp);
    }

    public static ListOffsetsRequest request(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, Integer> leaderEpochs,
            Function<TopicPartition, Long> timestamps) {
        Function<TopicPartition, ListOffsetsPartition> wanted = name -> new ListOffsetsPartition()
                .partitionIndex(name.partition())
                .currentLeaderEpoch(leaderEpochs.apply(name))
                .timestamp(timestamps.apply(name));
        var topics = Parts.byTopic(
                partitions,
                wanted,
                (topic, own) -> new ListOffsetsTopic().name(topic).partitions(own));
        return new ListOffsetsRequest().replicaId(-1).topics(topics).timeoutMs(LIST_OFFSETS_TIMEOUT_MS);
    }

    /** @param fields the tagged fields of the request */
    public static Reply<DescribeProducersResponse.PartitionResponse> producers(
            BrokerCalls brokers, LedPartition source, List<RawTaggedField> fields) throws IOException {
        TopicPartition name = source.partition();
        var asked = new DescribeProducersRequest.TopicRequest()
                .name(name.topic())
                .partitionIndexes(List.of(name.partition()));
        var request = new DescribeProducersRequest().topics(List.of(asked)).unknownTaggedFields(fields);
        var answer = brokers.ask(source.leader(), request, DescribeProducersResponse.class);
        var found = answer.topics().getFirst().partitions().getFirst();
        return Reply.of(found, found.errorCode(), found.errorMessage());
    }

    /** Counts the producers of some replicas of a broker. A list that the broker has shortened counts as an error. */
    public static List<Reply<Integer>> producerCounts(
            BrokerCalls brokers, int brokerId, Collection<TopicPartition> replicas) throws IOException {
        BiFunction<String, List<Integer>, DescribeProducersRequest.TopicRequest> topic = (name, own) ->
                new DescribeProducersRequest.TopicRequest().name(name).partitionIndexes(own);
        var request = new DescribeProducersRequest().topics(Parts.byTopic(replicas, TopicPartition::partition, topic));
        return brokers.ask(brokerId, request, DescribeProducersResponse.class).topics().stream()
                .flatMap(each -> each.partitions().stream())
                .map(found -> found.errorCode() == 0
                                && found.errorMessage() != null
                                && !found.errorMessage().isEmpty()
                        ? Reply.of(0, ErrorCode.MESSAGE_TOO_LARGE.code(), found.errorMessage())
                        : Reply.of(found.activeProducers().size(), found.errorCode(), found.errorMessage()))
                .toList();
    }

    public static Map<TopicPartition, Reply<Long>> offsetsIn(ListOffsetsResponse answer) {
        Map<TopicPartition, Reply<Long>> offsets = new LinkedHashMap<>();
        for (ListOffsetsResponse.ListOffsetsTopicResponse topic : answer.topics()) {
            topic.partitions()
                    .forEach(each -> offsets.put(
                            new TopicPartition(topic.name(), each.partitionIndex()),
                            Reply.of(each.offset(), each.errorCode(), null)));
        }
        return offsets;
    }

    /** Asks a leader where the records of an epoch, and of all earlier epochs, end. Leaves out partitions with an error. */
    public static Map<TopicPartition, Long> endsOfEpoch(
            BrokerCalls brokers,
            int leader,
            Map<TopicPartition, Integer> leaderEpochs,
            Function<TopicPartition, Integer> epochs)
            throws IOException {
        var topics = Parts.byTopic(
                leaderEpochs.keySet(),
                name -> new OffsetForLeaderEpochRequest.OffsetForLeaderPartition()
                        .partition(name.partition())
                        .currentLeaderEpoch(leaderEpochs.get(name))
                        .leaderEpoch(epochs.apply(name)),
                (topic, own) -> new OffsetForLeaderEpochRequest.OffsetForLeaderTopic()
                        .topic(topic)
                        .partitions(own));
        var request = new OffsetForLeaderEpochRequest().replicaId(-1).topics(topics);
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (var topic :
                brokers.ask(leader, request, OffsetForLeaderEpochResponse.class).topics()) {
            topic.partitions().stream()
                    .filter(each -> each.errorCode() == ErrorCode.NONE.code())
                    .forEach(each -> ends.put(new TopicPartition(topic.topic(), each.partition()), each.endOffset()));
        }
        return ends;
    }

    private static void addTo(Offsets offsets, ListOffsetsResponse answer) {
        offsetsIn(answer).forEach((name, offset) -> {
            if (offset.isOk()) {
                offsets.found().put(name, offset.value());
            } else if (offset.error() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
                offsets.refusedTopics().add(name.topic());
            }
        });
    }

    /**
     * Reads batches, beginning with the one that holds {@code offset}. Uses no session, and does not wait for new records.
     *
     * @param bytesMax the most bytes to read; a larger first batch is still read whole
     */
    public static Fetched fetch(BrokerCalls brokers, LedPartition source, long offset, int bytesMax)
            throws IOException {
        return fetch(brokers, source, offset, bytesMax, List.of());
    }

    /** @param fields the tagged fields of the request */
    public static Fetched fetch(
            BrokerCalls brokers, LedPartition source, long offset, int bytesMax, List<RawTaggedField> fields)
            throws IOException {
        return fetch(
                brokers, source, offset, fetchRequest(source, offset, bytesMax).unknownTaggedFields(fields));
    }

    /** Like {@link #fetch}, but stops at the first open transaction, and names the aborted ones. */
    public static Fetched fetchCommitted(BrokerCalls brokers, LedPartition source, long offset, int bytesMax)
            throws IOException {
        return fetch(
                brokers, source, offset, fetchRequest(source, offset, bytesMax).isolationLevel(READ_COMMITTED));
    }

    private static Fetched fetch(BrokerCalls brokers, LedPartition source, long offset, FetchRequest request)
            throws IOException {
        long beganNanos = System.nanoTime();
        FetchResponse answer = brokers.ask(source.leader(), request.maxWaitMs(REMOTE_WAIT_MS), FetchResponse.class);
        if (answer.responses().isEmpty()) {
            return new Fetched(answer.errorCode(), Optional.empty(), -1, -1, List.of());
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
        return new Fetched(
                data.errorCode(),
                Optional.of(batches),
                data.highWatermark(),
                data.lastStableOffset(),
                Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
    }

    public static FetchRequest fetchRequest(LedPartition source, long offset, int bytesMax) {
        var partition = new FetchRequest.FetchPartition()
                .partition(source.partition().partition())
                .fetchOffset(offset)
                .partitionMaxBytes(bytesMax);
        var topic = new FetchRequest.FetchTopic()
                .topic(source.partition().topic())
                .topicId(source.topicId())
                .partitions(List.of(partition));
        return new FetchRequest().maxBytes(bytesMax).sessionEpoch(-1).topics(List.of(topic));
    }

    /** @param batches if there are several, the last may be cut off. Empty if the answer leaves the partition out, as it does for a throttled client */
    public record Fetched(
            short errorCode,
            Optional<ByteBuffer> batches,
            long highWatermark,
            long lastStableOffset,
            List<FetchResponse.AbortedTransaction> aborted) {}
}
