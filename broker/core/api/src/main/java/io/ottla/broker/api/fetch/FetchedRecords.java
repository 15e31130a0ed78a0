package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchTarget;
import io.ottla.broker.data.fetchsession.FetchedPartition;
import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.partition.LeadingGap;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.retention.Arrivals;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The result of reading one partition. It keeps a file open until the records are sent or released.
 *
 * @param records null when there are none
 * @param aborted the aborted transactions among the records; null unless the client asked for committed records only
 * @param divergingEpoch where the client's log and the broker's log diverge
 * @param readReplica the replica that the client should read from instead
 * @param exhausted true if the fetch must be answered at once, for example because waiting would add no records
 * @param atEnd see {@link FetchedPartition#atEnd}
 * @param leaderBytes the partition's count of its leader's traffic; null if these records are not part of it
 */
record FetchedRecords(
        FetchTarget target,
        ErrorCode error,
        Offsets offsets,
        LogSlice records,
        List<AbortedTransaction> aborted,
        Optional<EpochEndOffset> divergingEpoch,
        OptionalInt readReplica,
        boolean exhausted,
        boolean atEnd,
        Throttling throttling,
        AtomicLong leaderBytes)
        implements FetchedPartition {

    /** The offsets that the client gets with the records. */
    record Offsets(
            long highWatermark,
            long lastStableOffset,
            long logStartOffset,
            Optional<CompactionNews> compaction,
            Optional<LeadingGap> gap,
            Arrivals arrivals,
            Optional<Fitness> fitness) {
        static final Offsets UNKNOWN =
                new Offsets(-1, -1, -1, Optional.empty(), Optional.empty(), Arrivals.NONE, Optional.empty());

        Offsets with(Optional<LeadingGap> found) {
            return new Offsets(highWatermark, lastStableOffset, logStartOffset, compaction, found, arrivals, fitness);
        }

        Offsets with(Fitness own) {
            return new Offsets(
                    highWatermark, lastStableOffset, logStartOffset, compaction, gap, arrivals, Optional.of(own));
        }

        Offsets with(Arrivals ofRecords) {
            return new Offsets(highWatermark, lastStableOffset, logStartOffset, compaction, gap, ofRecords, fitness);
        }
    }

    static FetchedRecords failed(FetchTarget target, ErrorCode error) {
        return failed(target, error, Offsets.UNKNOWN, true);
    }

    static FetchedRecords failed(FetchTarget target, ErrorCode error, Offsets offsets, boolean exhausted) {
        return new FetchedRecords(
                target,
                error,
                offsets,
                null,
                null,
                Optional.empty(),
                OptionalInt.empty(),
                exhausted,
                false,
                Throttling.NONE,
                null);
    }

    /** Sends the client to another replica. */
    static FetchedRecords elsewhere(FetchTarget target, Offsets offsets, OptionalInt replica) {
        return new FetchedRecords(
                target,
                ErrorCode.NONE,
                offsets,
                null,
                null,
                Optional.empty(),
                replica,
                true,
                false,
                Throttling.NONE,
                null);
    }

    static FetchedRecords diverging(FetchTarget target, Offsets offsets, EpochEndOffset epoch) {
        return new FetchedRecords(
                target,
                ErrorCode.NONE,
                offsets,
                null,
                null,
                Optional.of(epoch),
                OptionalInt.empty(),
                true,
                false,
                Throttling.NONE,
                null);
    }

    /** Returns this result without its records, which are released. */
    FetchedRecords withoutRecords() {
        release();
        return new FetchedRecords(
                target,
                error,
                offsets,
                null,
                aborted == null ? null : List.of(),
                divergingEpoch,
                readReplica,
                exhausted,
                atEnd,
                throttling,
                null);
    }

    /** Like {@link #withoutRecords}, for a follower that is throttled. */
    FetchedRecords asWithheld() {
        release();
        return withheld(target, offsets, exhausted);
    }

    static FetchedRecords withheld(FetchTarget target, Offsets offsets, boolean exhausted) {
        return new FetchedRecords(
                target,
                ErrorCode.NONE,
                offsets,
                null,
                null,
                Optional.empty(),
                OptionalInt.empty(),
                exhausted,
                false,
                Throttling.WITHHELD,
                null);
    }

    /** True if a throttle or a lack of files has kept records back. */
    boolean isWithheld() {
        return throttling == Throttling.WITHHELD;
    }

    /** Adds what a follower tells its leader about itself. */
    FetchedRecords with(Fitness fitness) {
        return new FetchedRecords(
                target,
                error,
                offsets.with(fitness),
                records,
                aborted,
                divergingEpoch,
                readReplica,
                exhausted,
                atEnd,
                throttling,
                leaderBytes);
    }

    FetchedRecords asExhausted() {
        return new FetchedRecords(
                target,
                error,
                offsets,
                records,
                aborted,
                divergingEpoch,
                readReplica,
                true,
                atEnd,
                throttling,
                leaderBytes);
    }

    /** Notes that the records are sent. Records that were read may also be dropped, as when the fetch waits for more. */
    void countAsSent() {
        if (leaderBytes != null) {
            leaderBytes.addAndGet(recordsSizeInBytes());
        }
    }

    @Override
    public int recordsSizeInBytes() {
        return records == null ? 0 : records.sizeInBytes();
    }

    @Override
    public long highWatermark() {
        return offsets.highWatermark();
    }

    @Override
    public long logStartOffset() {
        return offsets.logStartOffset();
    }

    @Override
    public boolean failed() {
        return error != ErrorCode.NONE;
    }

    @Override
    public boolean redirects() {
        return divergingEpoch.isPresent() || readReplica.isPresent();
    }

    /** Releases the records. Call this only if they will not be sent. */
    void release() {
        if (records != null) {
            records.release();
        }
    }
}
