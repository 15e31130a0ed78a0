package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** One request of a consumer to a replica. The answer must be that of the {@link UntieredLog}, or an error that passes. */
final class TieredQuestion {
    private static final int LATEST = -1;
    private static final int EARLIEST = -2;
    private static final int MAX_TIMESTAMP = -3;
    private static final int EARLIEST_LOCAL = -4;
    private static final int LATEST_TIERED = -5;
    static final int EARLIEST_PENDING_UPLOAD = -6;

    private static final int NOTHING = -1;
    private static final Set<ErrorCode> PASSING = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.OFFSET_NOT_AVAILABLE,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.KAFKA_STORAGE_ERROR);

    private final TieredHistory history;
    private final UntieredLog replica;
    private final boolean readsCommitted;

    // The log at the time of the request. It may move on until the answer.
    private final long start;
    private final long localStart;
    private final long bound;

    TieredQuestion(TieredHistory history, UntieredLog replica, boolean readsCommitted) {
        this.history = history;
        this.replica = replica;
        this.readsCommitted = readsCommitted;
        start = replica.log.logStartOffset();
        localStart = replica.localStart();
        bound = boundNow();
    }

    private byte isolationLevel() {
        return (byte) (readsCommitted ? 1 : 0);
    }

    private long boundNow() {
        return readsCommitted ? replica.log.lastStableOffset() : replica.log.highWatermark();
    }

    /** @param reached gets the offset after the records of the answer */
    void fetch(long offset, int maxBytes, LongConsumer reached) {
        var partition = new FetchRequest.FetchPartition()
                .partition(history.id.partition())
                .currentLeaderEpoch(replica.partition.leadership().epoch())
                .fetchOffset(offset)
                .partitionMaxBytes(maxBytes);
        var topic = new FetchRequest.FetchTopic().topicId(history.id.topicId()).partitions(List.of(partition));
        FetchRequest request = new FetchRequest()
                .maxWaitMs(Pace.HURRIED.fetchWaitMs)
                .minBytes(1)
                .maxBytes(maxBytes)
                .isolationLevel(isolationLevel())
                .topics(List.of(topic));
        replica.node.<FetchResponse>handle(ApiKey.FETCH, 17, request, response -> {
            FetchResponse.PartitionData data = Requests.only(response);
            boolean isDeleted =
                    data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code() && offset < replica.log.logStartOffset();
            if (!isDeleted && isAnswer(data.errorCode())) {
                reached.accept(checkRecords(offset, data));
            }
        });
    }

    private boolean isAnswer(short code) {
        if (!history.isCurrent(replica) || PASSING.contains(ErrorCode.forCode(code))) {
            return false;
        }
        require(code == ErrorCode.NONE.code(), "the error", ErrorCode.forCode(code));
        return true;
    }

    private long checkRecords(long offset, FetchResponse.PartitionData data) {
        List<FetchResponse.AbortedTransaction> aborted =
                new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        long next = offset;
        for (RecordBatch batch : Records.batches(data.records())) {
            require(offset >= start && batch.baseOffset() < boundNow(), "a hidden batch", batch);
            require(
                    replica.at(next)
                            .filter(own -> own.bytes().equals(batch.bytes()))
                            .isPresent(),
                    "a wrong batch",
                    batch);
            Predicate<FetchResponse.AbortedTransaction> hasBatch = transaction ->
                    transaction.producerId() == batch.producerId() && transaction.firstOffset() <= batch.lastOffset();
            if (batch.isControl()) {
                aborted.removeIf(hasBatch);
            } else if (batch.isTransactional() && readsCommitted) {
                require(
                        replica.isAborted(batch)
                                .equals(Optional.of(aborted.stream().anyMatch(hasBatch))),
                        "a wrong outcome for",
                        batch);
            }
            next = batch.nextOffset();
        }
        return next;
    }

    /** @param timestampMs a time, or one of the negative numbers of ListOffsets */
    void listOffset(long timestampMs, Runnable answered) {
        var partition = new ListOffsetsRequest.ListOffsetsPartition()
                .partitionIndex(history.id.partition())
                .currentLeaderEpoch(replica.partition.leadership().epoch())
                .timestamp(timestampMs);
        var topic = new ListOffsetsRequest.ListOffsetsTopic()
                .name(history.id.topic())
                .partitions(List.of(partition));
        var request = new ListOffsetsRequest()
                .replicaId(-1)
                .isolationLevel(isolationLevel())
                .timeoutMs(Pace.HURRIED.requestTimeoutMs)
                .topics(List.of(topic));
        replica.node.<ListOffsetsResponse>handle(ApiKey.LIST_OFFSETS, 11, request, response -> {
            var found = response.topics().getFirst().partitions().getFirst();
            if (isAnswer(found.errorCode()) && replica.log.logStartOffset() == start) {
                require(
                        isRight(timestampMs, found.offset()),
                        "a wrong offset for the time " + timestampMs,
                        found.offset());
                answered.run();
            }
        });
    }

    private boolean isRight(long timestampMs, long offset) {
        return switch ((int) Math.min(timestampMs, 0)) {
            case LATEST -> offset >= bound && offset <= boundNow();
            case EARLIEST -> offset == start;
            case MAX_TIMESTAMP -> isNewest(offset);
            case EARLIEST_LOCAL -> offset >= localStart && offset <= replica.localStart();
            case LATEST_TIERED -> offset == NOTHING || isUploadedBelow(offset + 1);
            case EARLIEST_PENDING_UPLOAD -> offset == NOTHING || isUploadedBelow(offset);
            default -> offset == NOTHING ? firstAt(timestampMs) >= bound : offset == firstAt(timestampMs);
        };
    }

    private long firstAt(long timestampMs) {
        return replica.from(start).stream()
                .filter(batch -> batch.maxTimestamp() >= timestampMs)
                .mapToLong(batch -> Math.max(start, batch.baseOffset()))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** There is no answer while the newest record is hidden from the consumer. */
    private boolean isNewest(long offset) {
        long seenEnd = offset == NOTHING ? Long.MAX_VALUE : Math.max(bound, offset + 1);
        long newestMs = replica.from(start).stream()
                .filter(batch -> batch.baseOffset() < seenEnd)
                .mapToLong(RecordBatch::maxTimestamp)
                .max()
                .orElse(0);
        // As in Kafka, deleted records count while their segment is on the disk.
        if (offset != NOTHING && offset < start && start == localStart) {
            return replica.at(offset).stream().allMatch(batch -> batch.maxTimestamp() >= newestMs);
        }
        return isRight(newestMs, offset);
    }

    /** A leader may not know yet that tiering was turned off or its topic deleted, and that its uploads are gone. */
    private boolean isUploadedBelow(long offset) {
        return offset >= localStart
                && (history.isDeleted()
                        || history.starts.mayGiveUpRemote(replica.node.host)
                        || replica.from(start).stream()
                                .filter(batch ->
                                        Math.max(start, batch.baseOffset()) < offset && history.starts.mustKeep(batch))
                                .allMatch(history.uploaded::has));
    }

    private void require(boolean holds, String what, Object detail) {
        if (!holds) {
            throw new AssertionError("a consumer gets " + what + ": " + detail + " from " + replica);
        }
    }
}
