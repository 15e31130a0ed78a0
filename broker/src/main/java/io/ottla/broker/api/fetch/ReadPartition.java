package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.AtLeast;
import io.ottla.storage.log.LogSlice;
import io.ottla.storage.log.ReadResult;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads one partition for a fetch. Runs on the partition's shard. */
record ReadPartition(Partition partition, FetchPartition asked, FetchTerms terms, ShardFetch.FollowerNews news) {

    FetchedRecords read(long startOffset, int maxBytes, AtLeast atLeast, long nowMs) {
        Optional<FetchedRecords> other = insteadOfRecords();
        if (other.isPresent()) {
            return other.get();
        }
        FetchedRecords.Offsets offsets = offsets();
        ReadResult result = partition.log().read(startOffset, maxBytes, atLeast, partition.bound(terms.isolation()));
        if (result instanceof ReadResult.OffsetOutOfRange) {
            return FetchedRecords.failed(asked.target(), ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        LogSlice slice = (LogSlice) result;
        if (needsOutcomes() && partition.log().mayLackMarker(startOffset, slice)) {
            slice.release();
            return FetchedRecords.failed(asked.target(), ErrorCode.KAFKA_STORAGE_ERROR);
        }
        Throttling throttling = terms.fromFollower() && !slice.isEmpty()
                ? terms.throttle().of(partition, terms.follower(), nowMs)
                : Throttling.NONE;
        if (throttling == Throttling.WITHHELD) {
            slice.release();
            return FetchedRecords.withheld(asked.target(), offsets, lacksHighWatermark(offsets));
        }
        return new FetchedRecords(
                asked.target(),
                ErrorCode.NONE,
                offsets,
                slice.isEmpty() ? null : slice,
                aborted(slice),
                Optional.empty(),
                OptionalInt.empty(),
                slice.isFollowed() || lacksHighWatermark(offsets),
                throttling);
    }

    /** True if the reader must wait for another replica where this one cannot tell how a transaction has ended. */
    private boolean needsOutcomes() {
        return terms.isolation() == Isolation.LAST_STABLE
                && partition.leadership().replicated()
                && !partition.settings().acceptsLoss();
    }

    /** Answers without the partition's records, because the response is full. The next fetch can read them. */
    FetchedRecords passOver() {
        Optional<FetchedRecords> other = insteadOfRecords();
        if (other.isPresent()) {
            return other.get();
        }
        List<AbortedTransaction> aborted = terms.isolation() == Isolation.LAST_STABLE ? List.of() : null;
        return new FetchedRecords(
                asked.target(),
                ErrorCode.NONE,
                offsets(),
                null,
                aborted,
                Optional.empty(),
                OptionalInt.empty(),
                false,
                Throttling.NONE);
    }

    /**
     * Returns an error, another replica to read from, or the offset at which the logs diverge. Empty if the records can
     * be read. Then this method also notes how far a follower has copied the log.
     */
    private Optional<FetchedRecords> insteadOfRecords() {
        ErrorCode error = check();
        if (error != ErrorCode.NONE) {
            return Optional.of(FetchedRecords.failed(asked.target(), error));
        }
        if (terms.selector() != null) {
            OptionalInt follower = terms.selector().select(partition, asked.fetchOffset());
            if (follower.isPresent()) {
                return Optional.of(FetchedRecords.elsewhere(asked.target(), offsets(), follower));
            }
        }
        if (asked.lastFetchedEpoch() >= 0) {
            EpochEndOffset end = partition.log().endOffsetForEpoch(asked.lastFetchedEpoch());
            if (!end.isDefined() || asked.fetchOffset() < partition.log().logStartOffset()) {
                return Optional.of(FetchedRecords.failed(asked.target(), ErrorCode.OFFSET_OUT_OF_RANGE));
            }
            if (end.epoch() < asked.lastFetchedEpoch() || end.endOffset() < asked.fetchOffset()) {
                return Optional.of(FetchedRecords.diverging(asked.target(), offsets(), end));
            }
        }
        if (terms.fromFollower() && isInLog(asked.fetchOffset())) {
            news.learn(partition, asked);
        }
        return Optional.empty();
    }

    private boolean isInLog(long offset) {
        return offset >= partition.log().logStartOffset()
                && offset <= partition.log().logEndOffset();
    }

    /** True if the answer lets a follower raise its high watermark. */
    private boolean lacksHighWatermark(FetchedRecords.Offsets offsets) {
        return terms.fromFollower()
                && asked.knownHighWatermark() < Math.min(asked.fetchOffset(), offsets.highWatermark());
    }

    private FetchedRecords.Offsets offsets() {
        // A consumer's lag counts only the records that are due.
        long limit = terms.isolation() == Isolation.LOG_END
                ? Long.MAX_VALUE
                : partition.log().heldOffset();
        return new FetchedRecords.Offsets(
                Math.min(limit, partition.highWatermark()),
                Math.min(limit, partition.log().lastStableOffset()),
                partition.log().logStartOffset());
    }

    /** The error for this fetch, or {@link ErrorCode#NONE}. */
    private ErrorCode check() {
        boolean sameTopic =
                asked.target().topicId().isZero() || asked.target().topicId().equals(partition.topicId());
        if (!sameTopic) {
            return ErrorCode.INCONSISTENT_TOPIC_ID;
        }
        ErrorCode error = terms.selector() == null
                ? partition.checkLeader(asked.currentLeaderEpoch())
                : partition.checkEpoch(asked.currentLeaderEpoch());
        return error == ErrorCode.NONE && terms.fromFollower()
                ? partition.checkFollower(terms.follower(), asked.currentLeaderEpoch())
                : error;
    }

    private List<AbortedTransaction> aborted(LogSlice slice) {
        if (terms.isolation() != Isolation.LAST_STABLE) {
            return null;
        }
        if (slice.isEmpty()) {
            return List.of();
        }
        return partition.log().abortedTransactions(asked.fetchOffset(), slice).stream()
                .sorted((one, other) -> Long.compare(one.firstOffset(), other.firstOffset()))
                .toList();
    }
}
