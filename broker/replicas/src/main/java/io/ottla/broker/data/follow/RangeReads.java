package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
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
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Fetches committed records for a repair. The requests are a consumer's: any replica answers them, also one on Kafka,
 * and the leader does not take their offsets for the end of a follower's log.
 */
public record RangeReads(Partitions partitions, LeaderCalls calls) {
    /** The worst case, for a replica that does not tell. */
    private static final CompactionMarks UNKNOWN = new CompactionMarks(Long.MAX_VALUE, 0);

    /** A replica's answer. */
    public sealed interface Answer {}

    /** @param batches sound, committed and in order; at least one */
    public record Sent(List<RecordBatch> batches, long highWatermark, CompactionMarks marks) implements Answer {}

    public enum Unsent implements Answer {
        /** The replica is down, behind, or damaged there too. */
        UNAVAILABLE,
        /** It runs Kafka or an earlier release, and this broker may not read the topic. */
        FORBIDDEN
    }

    public static boolean isOne(FetchRequest request) {
        return !request.unknownTaggedFields().isEmpty()
                && request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateTags.REPAIR);
    }

    /** Fetches once. Called on the partition's shard, and so is {@code then}. */
    public void read(Partition partition, int replicaId, long offset, int maxBytes, Consumer<Answer> then) {
        FetchPartition wanted = new FetchPartition()
                .partition(partition.name().partition())
                .currentLeaderEpoch(partition.leadership().epoch())
                .fetchOffset(offset)
                .partitionMaxBytes(maxBytes);
        FetchRequest request = new FetchRequest()
                .maxBytes(maxBytes)
                .topics(List.of(new FetchTopic().topicId(partition.topicId()).partitions(List.of(wanted))))
                .unknownTaggedFields(List.of(new RawTaggedField(PrivateTags.REPAIR, new byte[0])));
        AnswersToShard answers = new AnswersToShard(partitions.ownerOf(partition.name()), partitions::burst);
        calls.send(
                replicaId,
                request,
                outcome -> answers.tell(turn -> then.accept(TrialReads.dataIn(outcome)
                        .map(data -> answerIn(data, offset))
                        .orElse(Unsent.UNAVAILABLE))));
    }

    private static Answer answerIn(PartitionData data, long offset) {
        if (data.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            return Unsent.FORBIDDEN;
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
                if (!batches.isEmpty() && batch.baseOffset() < batches.getLast().nextOffset()) {
                    // The CRC does not cover the offset, so either of the two may be wrong.
                    batches.removeLast();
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
