package io.ottla.broker.api.log;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import io.ottla.wire.api.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A search of ListOffsets in one partition. The client gives a time, or a negative number with a special meaning.
 *
 * @param replicaId the id of the broker that asks, or a negative number for a client
 * @param fromOffset where a search by time begins, or continues
 */
record OffsetLookup(
        long timestampMs, int currentLeaderEpoch, int replicaId, Isolation isolation, int version, long fromOffset) {
    /** The replica id of tools that compare replicas. Followers answer them too, each from its own log. */
    private static final int DEBUGGING_TOOL = -2;

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    /** The first version of the API in which clients can use each special value. */
    private static final Map<Long, Integer> FIRST_VERSIONS = Map.of(
            LATEST, 1,
            EARLIEST, 1,
            MAX_TIMESTAMP, 7,
            EARLIEST_LOCAL, 8,
            LATEST_TIERED, 9,
            EARLIEST_PENDING_UPLOAD, 11);

    private static final int FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE = 5;

    /**
     * An offset or an error. The offset -1 without an error means that no record matches.
     *
     * @param further the search to continue with; empty when this answer is final
     */
    record Answer(ErrorCode error, FoundOffset found, Optional<OffsetLookup> further) {
        private static final FoundOffset NOTHING = new FoundOffset(-1, -1, -1);

        static Answer failed(ErrorCode error) {
            return new Answer(error, NOTHING, Optional.empty());
        }

        static Answer goingOn(OffsetLookup further) {
            return new Answer(ErrorCode.NONE, NOTHING, Optional.of(further));
        }

        private static Answer of(FoundOffset found) {
            return new Answer(ErrorCode.NONE, found, Optional.empty());
        }
    }

    /** True if this search exists in the request's version. */
    boolean isSupported() {
        return timestampMs >= 0 || version >= FIRST_VERSIONS.getOrDefault(timestampMs, Integer.MAX_VALUE);
    }

    /** Searches the partition. Called on the partition's shard. */
    Arrival<Answer> in(Partition partition, RecordSources sources) {
        ErrorCode error = replicaId == DEBUGGING_TOOL
                ? partition.checkEpoch(currentLeaderEpoch)
                : partition.checkLeader(currentLeaderEpoch);
        if (error != ErrorCode.NONE) {
            return Arrival.of(Answer.failed(error));
        }
        if (timestampMs == LATEST) {
            return Arrival.of(isCatchingUp(partition) ? notAvailable() : Answer.of(latest(partition)));
        }
        if (timestampMs == MAX_TIMESTAMP) {
            OptionalLong unread = partition.log().search().loadTimestamps(fromOffset);
            if (unread.isPresent()) {
                return Arrival.of(after(new TimestampSearch.Unfinished(unread.getAsLong()), partition));
            }
            return sources.maxTimestamp(partition).then(result -> Arrival.of(after(result, partition)));
        }
        if (timestampMs >= 0) {
            return sources.firstAtOrAfter(partition, timestampMs, fromOffset)
                    .then(result -> Arrival.of(after(result, partition)));
        }
        long offset = boundary(partition);
        return Arrival.of(Answer.of(
                offset < 0
                        ? Answer.NOTHING
                        : new FoundOffset(
                                offset, -1, partition.log().epochs().at(offset).orElse(-1))));
    }

    /** The wanted start or end of a tier; -1 if there is none, or it is not known yet. */
    private long boundary(Partition partition) {
        long logStartOffset = partition.log().logStartOffset();
        if (timestampMs == EARLIEST) {
            return logStartOffset;
        }
        if (!partition.settings().isTiered()) {
            return timestampMs == EARLIEST_LOCAL ? logStartOffset : -1;
        }
        long localStartOffset = partition.log().tier().localStartOffset();
        long tieredOffset = partition.log().tier().tieredOffset();
        if (timestampMs == EARLIEST_LOCAL) {
            return localStartOffset;
        }
        if (timestampMs == LATEST_TIERED) {
            return tieredOffset > logStartOffset ? tieredOffset - 1 : -1;
        }
        return tieredOffset < 0 && localStartOffset > logStartOffset ? -1 : Math.max(tieredOffset, logStartOffset);
    }

    private Answer after(TimestampSearch result, Partition partition) {
        return switch (result) {
            case TimestampSearch.Found found -> visible(partition, found.record());
            case TimestampSearch.NothingFound nothing -> Answer.of(Answer.NOTHING);
            case TimestampSearch.AwaitsRepair _ -> Answer.failed(ErrorCode.KAFKA_STORAGE_ERROR);
            case TimestampSearch.Unfinished unfinished ->
                Answer.goingOn(new OffsetLookup(
                        timestampMs, currentLeaderEpoch, replicaId, isolation, version, unfinished.nextOffset()));
        };
    }

    private Answer visible(Partition partition, FoundOffset found) {
        if (found.offset() >= partition.bound(isolation)) {
            return isCatchingUp(partition) ? notAvailable() : Answer.of(Answer.NOTHING);
        }
        return Answer.of(found);
    }

    /** The end of the log as far as this client may read, with the epoch of the present leader. */
    private FoundOffset latest(Partition partition) {
        return new FoundOffset(
                partition.bound(isolation), -1, partition.leadership().epoch());
    }

    /**
     * True if a new leader does not know yet how much of its log is replicated. Its high watermark may be lower than
     * the one that a client has seen before.
     */
    private boolean isCatchingUp(Partition partition) {
        return isolation != Isolation.LOG_END && partition.epochStartOffset() > partition.highWatermark();
    }

    private Answer notAvailable() {
        return Answer.failed(
                version >= FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE
                        ? ErrorCode.OFFSET_NOT_AVAILABLE
                        : ErrorCode.LEADER_NOT_AVAILABLE);
    }
}
