package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.LeadingGap;
import io.ottla.broker.data.partition.LocalBatches;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.retention.Arrivals;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads one partition for a fetch. Runs on the partition's shard. */
record ReadPartition(Partition partition, FetchPartition asked, FetchTerms terms, ShardFetch.FollowerNews news) {

    FetchedRecords read(RecordSources sources, long startOffset, int maxBytes, AtLeast atLeast, long nowMs) {
        Optional<FetchedRecords> other = insteadOfRecords();
        if (other.isPresent()) {
            return other.get();
        }
        if (terms.fromFollower() && !isFromLeader()) {
            long bound = ReplicatedPartitions.boundOf(partition, terms.follower());
            if (bound < partition.log().logEndOffset()) {
                return readBelowNote(
                        new LocalBatches(partition.log(), startOffset, bound), startOffset, maxBytes, atLeast, nowMs);
            }
        }
        Arrival<Batches> batches = sources.batchesAt(partition, startOffset, terms.isolationIn(partition));
        if (batches.hasFailed()) {
            // The error does not end a wait. The next attempt may succeed, and the client would ask again at once.
            return FetchedRecords.failed(
                    asked.target(),
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    FetchedRecords.Offsets.UNKNOWN,
                    terms.minBytes() <= 0);
        }
        return batches.isReady()
                ? read(batches.value(), startOffset, maxBytes, atLeast, nowMs)
                : empty(Throttling.REMOTE_PENDING);
    }

    /** Reads for a follower that has an {@code AbsentLog}. Its fetch soon comes again if it finds nothing. */
    private FetchedRecords readBelowNote(Batches batches, long startOffset, int maxBytes, AtLeast atLeast, long nowMs) {
        FetchedRecords found = read(batches, startOffset, maxBytes, atLeast, nowMs);
        if (found.error() != ErrorCode.NONE || found.recordsSizeInBytes() > 0 || found.isWithheld()) {
            return found;
        }
        if (atLeast == AtLeast.ONE_BATCH) {
            ReplicatedPartitions.holdBack(partition, terms.follower());
        }
        return FetchedRecords.withheld(asked.target(), found.offsets(), found.exhausted());
    }

    private FetchedRecords read(Batches batches, long startOffset, int maxBytes, AtLeast atLeast, long nowMs) {
        FetchedRecords.Offsets offsets = offsetsWithGap(startOffset);
        ReadResult result = batches.read(maxBytes, atLeast);
        if (result instanceof ReadResult.OffsetOutOfRange) {
            return isAheadOfMirror()
                    ? empty(Throttling.NONE)
                    : FetchedRecords.failed(asked.target(), ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        LogSlice slice = (LogSlice) result;
        if (needsOutcomes() && batches.mayLackMarker(slice)) {
            slice.release();
            return FetchedRecords.failed(asked.target(), ErrorCode.KAFKA_STORAGE_ERROR);
        }
        Throttling throttling = slice.isEmpty() ? Throttling.NONE : throttling(nowMs);
        if (throttling == Throttling.WITHHELD) {
            slice.release();
            return FetchedRecords.withheld(asked.target(), offsets, lacksHighWatermark(offsets));
        }
        return new FetchedRecords(
                asked.target(),
                ErrorCode.NONE,
                terms.fromFollower() && !slice.isEmpty()
                        ? offsets.with(partition.log().arrivals().get().from(asked.fetchOffset()))
                        : offsets,
                slice.isEmpty() ? null : slice,
                aborted(batches, slice),
                Optional.empty(),
                OptionalInt.empty(),
                slice.isFollowed() || lacksHighWatermark(offsets),
                slice.isEmpty() && isAtEnd(offsets),
                throttling,
                !slice.isEmpty() && terms.followsLeader(partition) ? partition.leaderBytes() : null);
    }

    /** A consumer may have read further at the source. It waits for the copy, since an error would reset it. */
    private boolean isAheadOfMirror() {
        return partition.settings().isReadOnly()
                && !terms.fromFollower()
                && asked.fetchOffset() > partition.log().logEndOffset();
    }

    /** A reader that waits for the end of a transaction is not at the end: its next fetch may have another isolation.
     * Nor is a reader of waiting records, since a session's alarm rings only for records that are due. */
    private boolean isAtEnd(FetchedRecords.Offsets offsets) {
        return asked.fetchOffset() == (terms.fromFollower() ? partition.log().logEndOffset() : offsets.highWatermark())
                && !readsWaiting();
    }

    private boolean readsWaiting() {
        return terms.isolationIn(partition) == Isolation.WITH_WAITING;
    }

    private Throttling throttling(long nowMs) {
        if (terms.fromFollower()) {
            return isFromLeader() ? Throttling.NONE : terms.throttle().of(partition, terms.follower(), nowMs);
        }
        return RecordSources.isBelowLocalStart(partition, asked.fetchOffset()) ? Throttling.REMOTE : Throttling.NONE;
    }

    /** True if the reader must wait for another replica where this one cannot tell how a transaction has ended. */
    private boolean needsOutcomes() {
        return terms.isolation() == Isolation.LAST_STABLE
                && partition.leadership().replicated()
                && !partition.settings().acceptsLoss();
    }

    /** Answers without the partition's records, because they are cold or the response is full. */
    FetchedRecords passOver(Throttling reason) {
        return insteadOfRecords().orElseGet(() -> empty(reason));
    }

    private FetchedRecords empty(Throttling throttling) {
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
                false,
                throttling,
                null);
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
            ReplicaSelector.Choice choice = terms.selector().select(partition, asked.fetchOffset());
            if (choice.error() != ErrorCode.NONE) {
                return Optional.of(FetchedRecords.failed(asked.target(), choice.error()));
            }
            if (choice.replica().isPresent()) {
                return Optional.of(FetchedRecords.elsewhere(asked.target(), offsets(), choice.replica()));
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
        if (terms.fromFollower() && RecordSources.isBelowLocalStart(partition, asked.fetchOffset())) {
            // The follower needs the log's start to go on from the bucket.
            return Optional.of(
                    FetchedRecords.failed(asked.target(), ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE, offsets(), true));
        }
        if (terms.fromFollower() && !isFromLeader() && isInLog(asked.fetchOffset())) {
            if (!ReplicatedPartitions.admitsFetch(partition, terms.follower(), asked.fetchOffset())) {
                return Optional.of(FetchedRecords.failed(asked.target(), ErrorCode.OFFSET_NOT_AVAILABLE));
            }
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

    /** Looks for a gap only if a follower catches up with a compacted log. */
    private FetchedRecords.Offsets offsetsWithGap(long startOffset) {
        FetchedRecords.Offsets offsets = offsets();
        boolean mayHaveGap = terms.fromFollower()
                && offsets.compaction().isPresent()
                && asked.fetchOffset() >= offsets.logStartOffset()
                && asked.fetchOffset() < offsets.highWatermark();
        return mayHaveGap ? offsets.with(LeadingGap.at(partition, asked.fetchOffset(), startOffset)) : offsets;
    }

    private FetchedRecords.Offsets offsets() {
        // A consumer's lag counts only the records that are due.
        long limit = terms.isolation() == Isolation.LOG_END || readsWaiting()
                ? Long.MAX_VALUE
                : partition.log().heldOffset();
        return new FetchedRecords.Offsets(
                Math.min(limit, partition.highWatermark()),
                Math.min(limit, partition.log().lastStableOffset()),
                partition.log().logStartOffset(),
                terms.fromFollower() || terms.isForRepair() ? CompactionNews.of(partition) : Optional.empty(),
                Optional.empty(),
                Arrivals.NONE,
                Optional.empty());
    }

    /** The error for this fetch, or {@link ErrorCode#NONE}. */
    private ErrorCode check() {
        boolean sameTopic =
                asked.target().topicId().isZero() || asked.target().topicId().equals(partition.topicId());
        if (!sameTopic) {
            return ErrorCode.INCONSISTENT_TOPIC_ID;
        }
        if (isFromLeader()) {
            return ErrorCode.NONE;
        }
        ErrorCode error = terms.selector() == null
                ? partition.checkLeader(asked.currentLeaderEpoch())
                : partition.checkEpoch(asked.currentLeaderEpoch());
        if (error == ErrorCode.UNKNOWN_LEADER_EPOCH && terms.fromFollower()) {
            partition.noteMissedElection();
        }
        return error == ErrorCode.NONE && terms.fromFollower()
                ? partition.checkFollower(terms.follower(), asked.currentLeaderEpoch())
                : error;
    }

    private boolean isFromLeader() {
        return terms.isFromLeader(partition, asked);
    }

    private List<AbortedTransaction> aborted(Batches batches, LogSlice slice) {
        if (terms.isolation() != Isolation.LAST_STABLE) {
            return null;
        }
        if (slice.isEmpty()) {
            return List.of();
        }
        return batches.abortedIn(slice).stream()
                .sorted((one, other) -> Long.compare(one.firstOffset(), other.firstOffset()))
                .toList();
    }
}
