package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.partition.CompactionNews;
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
import java.util.function.Consumer;

/**
 * Fetches committed records for a repair.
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

    public static boolean isOne(FetchRequest request) {
        return !request.unknownTaggedFields().isEmpty()
                && request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateTags.REPAIR);
    }

    /**
     * Fetches once, as a consumer. Any replica answers that, also one on Kafka. Called on the partition's shard, and so is
     * {@code then}.
     */
    public void read(Partition partition, int replicaId, long offset, int maxBytes, Consumer<Answer> then) {
        FetchRequest request = requestFor(partition, offset, maxBytes)
                .unknownTaggedFields(List.of(new RawTaggedField(PrivateTags.REPAIR, new byte[0])));
        calls.send(replicaId, request, onShard(partition, offset, then));
    }

    /** Fetches once from the leader, which takes the offset for this follower's end, and keeps the tombstones after it. */
    public void readAsFollower(Partition partition, long offset, int maxBytes, Consumer<Answer> then) {
        FetchRequest request = requestFor(partition, offset, maxBytes);
        request.topics()
                .getFirst()
                .partitions()
                .getFirst()
                .logStartOffset(partition.log().firstStoredOffset());
        calls.fetch(partition.leadership().leaderId(), request, onShard(partition, offset, then));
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

    private Consumer<Outcome<FetchResponse>> onShard(Partition partition, long offset, Consumer<Answer> then) {
        AnswersToShard answers = new AnswersToShard(partitions.ownerOf(partition.name()), partitions::burst);
        return outcome -> answers.tell(turn -> then.accept(
                TrialReads.dataIn(outcome).map(data -> answerIn(data, offset)).orElse(Unsent.UNAVAILABLE)));
    }

    private static Answer answerIn(PartitionData data, long offset) {
        if (data.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            return Unsent.FORBIDDEN;
        }
        if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            return Unsent.OUT_OF_RANGE;
        }
        boolean isEmpty =
                !(data.records() instanceof BufferRecords some && some.buffer().hasRemaining());
        if (isEmpty && data.errorCode() == ErrorCode.NONE.code() && offset < data.highWatermark()) {
            return Unsent.WITHHELD;
        }
        List<RecordBatch> batches = data.records() instanceof BufferRecords sent
                ? soundIn(sent.buffer(), offset, data.highWatermark())
                : List.of();
        CompactionMarks marks =
                CompactionNews.in(data).map(CompactionNews::marks).orElse(UNKNOWN);
        return batches.isEmpty() ? Unsent.UNAVAILABLE : new Sent(batches, data.highWatermark(), marks);
    }

    private static List<RecordBatch> soundIn(ByteBuffer records, long offset, long highWatermark) {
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
