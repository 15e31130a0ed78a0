package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.peer.Outcome;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fetches records from another replica: for a repair, or only to learn that the replica has them. The methods are called on
 * the partition's shard, and so are their callbacks.
 *
 * @param bytesMax the size of a follower's fetch for one partition
 */
public record RangeReads(Partitions partitions, LeaderCalls calls, int bytesMax) {
    /** The worst case, for a replica that does not tell. */
    public static final CompactionMarks UNKNOWN = new CompactionMarks(Long.MAX_VALUE, 0);

    /** A replica's answer. */
    public sealed interface Answer {}

    /** @param batches sound, committed and in order; at least one */
    public record Sent(List<RecordBatch> batches, long highWatermark, CompactionMarks marks) implements Answer {}

    public enum Unsent implements Answer {
        /** The replica is down, behind, or damaged there too. */
        UNAVAILABLE,
        /** It has sent no records and no error, as a leader does that throttles its follower. */
        WITHHELD,
        /** Its log begins after the offset, or ends before it. */
        OUT_OF_RANGE,
        /** It runs Kafka or an earlier release, and this broker may not read the topic. */
        FORBIDDEN
    }

    /**
     * A replica has sound batches from {@code firstOffset} up to {@code endOffset}, which is excluded.
     *
     * @param firstOffset {@link Long#MAX_VALUE} if the replica has no batch from the asked offset on
     * @param appliedOffset below it, the replica may lack a tombstone or a marker because that has done its work
     * @param isUnfit true if the replica waits for a rebuild from its leader
     */
    public record Extent(long firstOffset, long endOffset, long appliedOffset, boolean isUnfit) {}

    public static boolean isOne(FetchRequest request) {
        return !request.unknownTaggedFields().isEmpty()
                && request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateTags.REPAIR);
    }

    /** Fetches once, as a consumer. Any replica answers that, also one on Kafka. */
    public void read(Partition partition, int replicaId, long offset, int maxBytes, Consumer<Answer> then) {
        fetchAsConsumer(partition, replicaId, offset, maxBytes, data -> then.accept(answerIn(data, offset)));
    }

    private void fetchAsConsumer(
            Partition partition, int replicaId, long offset, int maxBytes, Consumer<PartitionData> then) {
        FetchRequest request = requestFor(partition, offset, maxBytes)
                .unknownTaggedFields(List.of(new RawTaggedField(PrivateTags.REPAIR, new byte[0])));
        fetchConfirmed(offset, receiver -> calls.send(replicaId, request, onShard(partition, receiver)), then);
    }

    /** Fetches once from the leader, which takes the offset for this follower's end, and keeps the tombstones after it. */
    public void readAsFollower(Partition partition, long offset, int maxBytes, Consumer<Answer> then) {
        fetchAsReplica(
                partition,
                partition.leadership().leaderId(),
                offset,
                maxBytes,
                data -> then.accept(answerIn(data, offset)));
    }

    /**
     * Finds the first batches that a replica has from an offset on, committed or not. A follower asks its leader, or a leader
     * its follower, which passes over the records that it lacks.
     *
     * @param offset must be below the high watermark if a leader is asked. It would take this replica for caught up
     * @param then gets nothing after an error, or if the first batch is damaged
     */
    public void peek(Partition partition, int replicaId, long offset, int maxBytes, Consumer<Optional<Extent>> then) {
        fetchAsReplica(partition, replicaId, offset, maxBytes, data -> then.accept(extentIn(data, offset)));
    }

    /**
     * Lets a follower read at an offset, and tell how well it could lead. A follower on Kafka or an earlier release tells
     * nothing, and counts as fit if it delivers the batch there, or else the last committed one if the offset is beyond
     * that. If the log has no committed record, a response without an error is enough. Kafka's ACLs may forbid the read.
     * Only a follower can then get the records, so that counts as fit too.
     *
     * @param leaderEpoch that of the election, which may be ahead of the partition's
     * @param then gets nothing after an error, or if the follower has sent a damaged batch
     */
    public void askFitness(
            Partition partition, int replicaId, int leaderEpoch, long offset, Consumer<Optional<Fitness>> then) {
        fetchAsReplica(partition, replicaId, leaderEpoch, offset, 1, data -> {
            Optional<Fitness> told = Fitness.in(data);
            if (told.isPresent()) {
                boolean isUploaded = data.errorCode() == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE.code();
                then.accept(
                        told.filter(_ -> isUploaded || extentIn(data, offset).isPresent()));
                return;
            }
            long startOffset = partition.log().logStartOffset();
            boolean hasCommitted = startOffset < partition.highWatermark();
            long asked = hasCommitted ? Math.min(offset, partition.highWatermark() - 1) : startOffset;
            fetchAsConsumer(partition, replicaId, asked, 1, response -> {
                Answer answer = answerIn(response, asked);
                boolean isFit =
                        answer instanceof Sent || answer == Unsent.FORBIDDEN || (!hasCommitted && isEmpty(response));
                then.accept(Optional.of(Fitness.FULLY_FIT).filter(_ -> isFit));
            });
        });
    }

    private void fetchAsReplica(
            Partition partition, int replicaId, long offset, int maxBytes, Consumer<PartitionData> then) {
        fetchAsReplica(partition, replicaId, partition.leadership().epoch(), offset, maxBytes, then);
    }

    private void fetchAsReplica(
            Partition partition,
            int replicaId,
            int leaderEpoch,
            long offset,
            int maxBytes,
            Consumer<PartitionData> then) {
        FetchRequest request = requestFor(partition, offset, maxBytes);
        request.topics()
                .getFirst()
                .partitions()
                .getFirst()
                .currentLeaderEpoch(leaderEpoch)
                .logStartOffset(partition.log().firstStoredOffset());
        fetchConfirmed(offset, receiver -> calls.fetch(replicaId, request, onShard(partition, receiver)), then);
    }

    /** Sends a fetch, and passes on the response for its one partition. */
    private interface Fetch {
        void send(Consumer<PartitionData> receiver);
    }

    /**
     * Fetches a second time if the response has only one batch, and that does not begin at {@code offset}. The CRC does
     * not cover a batch's offset, and no neighbour shows whether it is right. A leader that throttles this replica may
     * withhold the second response's records, which contradicts nothing.
     */
    private static void fetchConfirmed(long offset, Fetch fetch, Consumer<PartitionData> then) {
        fetch.send(first -> {
            List<RecordBatch> batches = soundIn(recordsIn(first), offset, Long.MAX_VALUE);
            if (batches.size() != 1 || batches.getFirst().baseOffset() == offset) {
                then.accept(first);
                return;
            }
            fetch.send(second -> {
                List<RecordBatch> again = soundIn(recordsIn(second), offset, Long.MAX_VALUE);
                boolean isRepeated = !again.isEmpty()
                        && again.getFirst().baseOffset() == batches.getFirst().baseOffset();
                then.accept(isRepeated || isEmpty(second) ? first : noResponse());
            });
        });
    }

    private static PartitionData noResponse() {
        return new PartitionData().errorCode(ErrorCode.NETWORK_EXCEPTION.code());
    }

    private static FetchRequest requestFor(Partition partition, long offset, int maxBytes) {
        FetchPartition wanted = new FetchPartition()
                .partition(partition.name().partition())
                .currentLeaderEpoch(partition.leadership().epoch())
                .fetchOffset(offset)
                .partitionMaxBytes(maxBytes);
        return new FetchRequest()
                .maxBytes(maxBytes)
                .topics(List.of(new FetchTopic().topicId(partition.topicId()).partitions(List.of(wanted))));
    }

    private Consumer<Outcome<FetchResponse>> onShard(Partition partition, Consumer<PartitionData> then) {
        AnswersToShard answers = new AnswersToShard(partitions.ownerOf(partition.name()), partitions::burst);
        return outcome -> answers.tell(turn -> then.accept(dataIn(outcome)));
    }

    /** A missing response counts as one with an error. */
    private static PartitionData dataIn(Outcome<FetchResponse> outcome) {
        List<FetchResponse.FetchableTopicResponse> topics = outcome instanceof Outcome.Answered<FetchResponse> answer
                ? answer.response().responses()
                : List.of();
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseGet(RangeReads::noResponse);
    }

    private static ByteBuffer recordsIn(PartitionData data) {
        return data.records() instanceof BufferRecords sent ? sent.buffer() : ByteBuffer.allocate(0);
    }

    private static boolean isEmpty(PartitionData data) {
        return data.errorCode() == ErrorCode.NONE.code() && !recordsIn(data).hasRemaining();
    }

    private static CompactionMarks marksIn(PartitionData data) {
        return CompactionNews.in(data).map(CompactionNews::marks).orElse(UNKNOWN);
    }

    private static Optional<Extent> extentIn(PartitionData data, long offset) {
        CompactionMarks marks = marksIn(data);
        long appliedOffset = Math.min(Math.min(marks.removedOffset(), marks.cleanedOffset()), data.highWatermark());
        if (isEmpty(data)) {
            return Optional.of(new Extent(Long.MAX_VALUE, offset, appliedOffset, marks.isUnfit()));
        }
        List<RecordBatch> batches = soundIn(recordsIn(data), offset, Long.MAX_VALUE);
        return batches.isEmpty()
                ? Optional.empty()
                : Optional.of(new Extent(
                        batches.getFirst().baseOffset(),
                        batches.getLast().nextOffset(),
                        appliedOffset,
                        marks.isUnfit()));
    }

    private static Answer answerIn(PartitionData data, long offset) {
        if (data.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            return Unsent.FORBIDDEN;
        }
        if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            return Unsent.OUT_OF_RANGE;
        }
        if (isEmpty(data) && offset < data.highWatermark()) {
            return Unsent.WITHHELD;
        }
        List<RecordBatch> batches = soundIn(recordsIn(data), offset, data.highWatermark());
        int count = batches.size();
        if (count > 1
                && batches.getLast().baseOffset() != batches.get(count - 2).nextOffset()) {
            // No later batch confirms the offset after this gap. The next read begins with the batch.
            batches.removeLast();
        }
        return batches.isEmpty() ? Unsent.UNAVAILABLE : new Sent(batches, data.highWatermark(), marksIn(data));
    }

    static List<RecordBatch> soundIn(ByteBuffer records, long offset, long highWatermark) {
        List<RecordBatch> batches = new ArrayList<>();
        try {
            for (BatchCursor cursor = new BatchCursor(records); cursor.advance(); ) {
                RecordBatch batch = RecordBatch.at(
                        LegacyBatch.upgraded(cursor.batch()).bytes().slice(), 0);
                // The CRC does not cover the offset, so either of two overlapping batches may be wrong.
                if (cursor.remaining() >= Long.BYTES
                        && records.getLong(records.limit() - cursor.remaining()) < batch.nextOffset()) {
                    break;
                }
                if (!batch.isCrcValid() || batch.nextOffset() <= offset || batch.nextOffset() > highWatermark) {
                    break;
                }
                batches.add(batch);
            }
        } catch (MalformedMessage damaged) {
            // The batches before it are sound.
        }
        return batches;
    }
}
