package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Fetches records from another replica only to learn that it can deliver them. A follower asks its leader, or a leader
 * its follower. The requests are those of a follower, so they need no further rights.
 *
 * @param peers connections on which no fetch waits for records
 */
public record TrialReads(
        Partitions partitions,
        PeerCalls peers,
        IntFunction<Optional<PeerAddress>> addresses,
        FollowSettings settings,
        LongSupplier brokerEpoch) {

    /**
     * The replica has sent sound batches from {@code firstOffset} up to {@code endOffset}, which is excluded. A follower
     * passes over the records that it lacks.
     *
     * @param firstOffset {@link Long#MAX_VALUE} if the replica has no batch from the asked offset on
     * @param appliedOffset below it, the replica may lack a tombstone or a marker because that has done its work
     */
    public record Delivered(long firstOffset, long endOffset, long highWatermark, long appliedOffset) {
        Delivered(long firstOffset, long endOffset, long highWatermark) {
            this(firstOffset, endOffset, highWatermark, 0);
        }

        private Delivered with(CompactionNews news) {
            long offset = Math.min(news.marks().removedOffset(), news.marks().cleanedOffset());
            return new Delivered(firstOffset, endOffset, highWatermark, Math.min(offset, highWatermark));
        }
    }

    /**
     * Fetches once. Called on the partition's shard.
     *
     * @param offset must be below the high watermark if a leader is asked. It would take this replica for caught up
     * @param then called on the shard; gets nothing after an error, or if the first batch is damaged
     */
    public void read(Partition partition, int replicaId, long offset, Consumer<Optional<Delivered>> then) {
        int leaderEpoch = partition.leadership().epoch();
        FetchPartition wanted = new FetchPartition()
                .partition(partition.name().partition())
                .currentLeaderEpoch(leaderEpoch)
                .fetchOffset(offset)
                .logStartOffset(partition.log().firstStoredOffset())
                .partitionMaxBytes(settings.partitionMaxBytes());
        FetchRequest request = new FetchRequest()
                .unknownTaggedFields(List.of(Receipts.WANTED))
                .maxBytes(settings.responseMaxBytes())
                .topics(List.of(new FetchTopic().topicId(partition.topicId()).partitions(List.of(wanted))));
        AnswersToShard answers = new AnswersToShard(partitions.ownerOf(partition.name()), partitions::burst);
        calls().fetch(
                        replicaId,
                        request,
                        outcome -> answers.tell(turn ->
                                then.accept(dataIn(outcome).flatMap(data -> check(data, offset, leaderEpoch)))));
    }

    /** The reads of repairs, on the same connections. */
    public RangeReads ranges() {
        return new RangeReads(partitions, calls(), settings.partitionMaxBytes());
    }

    private LeaderCalls calls() {
        return new LeaderCalls(peers, addresses, settings.nodeId(), brokerEpoch, settings.timeoutMs());
    }

    static Optional<PartitionData> dataIn(Outcome<FetchResponse> outcome) {
        if (!(outcome instanceof Outcome.Answered<FetchResponse> answer)) {
            return Optional.empty();
        }
        return answer.response().responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst();
    }

    private static Optional<Delivered> check(PartitionData data, long offset, int leaderEpoch) {
        if (data.errorCode() != ErrorCode.NONE.code()) {
            return Optional.empty();
        }
        ByteBuffer records = data.records() instanceof BufferRecords sent ? sent.buffer() : ByteBuffer.allocate(0);
        return Receipts.in(data)
                .or(() -> check(records, offset, leaderEpoch, data.highWatermark()))
                .map(sound -> CompactionNews.in(data).map(sound::with).orElse(sound));
    }

    static Optional<Delivered> check(ByteBuffer records, long offset, int leaderEpoch, long highWatermark) {
        boolean isEmpty = !records.hasRemaining();
        BatchCursor batches = new BatchCursor(records);
        long firstOffset = Long.MAX_VALUE;
        long endOffset = offset;
        try {
            while (batches.advance()) {
                RecordBatch batch = LegacyBatch.upgraded(batches.batch());
                if (!batch.isCrcValid() || batch.partitionLeaderEpoch() > leaderEpoch) {
                    break;
                }
                firstOffset = Math.min(firstOffset, batch.baseOffset());
                endOffset = Math.max(endOffset, batch.nextOffset());
            }
        } catch (MalformedMessage damaged) {
            return Optional.empty();
        }
        return isEmpty || firstOffset != Long.MAX_VALUE
                ? Optional.of(new Delivered(firstOffset, endOffset, highWatermark))
                : Optional.empty();
    }
}
