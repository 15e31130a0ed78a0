package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.broker.data.share.flight.StateCut;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.text.LogText;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.read.TimestampSearch;
import io.ottla.wire.api.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the stored state of a share partition. If it has no start offset yet, finds one by {@code share.auto.offset.reset}. */
final class ShareLoad implements ProgressWaits.Waiter {
    private static final Logger LOG = LoggerFactory.getLogger(ShareLoad.class);
    private static final String BY_DURATION = "by_duration:";

    /**
     * Kafka shows no offset for a new group on an empty partition. So its start is stored with the first record, when
     * the group leaves, or after this time.
     */
    private static final int UNSTORED_MS_MAX = 30_000;

    private final ShareTable table;
    private final LedShare share;

    /** True from the choice of a start offset until its write is ordered. */
    private boolean isUnstored;

    ShareLoad(ShareTable table, LedShare share) {
        this.table = table;
        this.share = share;
    }

    void start() {
        table.states()
                .read(
                        share.key(),
                        share.leaderEpoch(),
                        answer -> share.later(() -> {
                            if (answer.isFailure()) {
                                share.loadFailed(ShareErrors.of(answer));
                            } else {
                                take(answer.value());
                            }
                        }));
    }

    private void take(ShareState stored) {
        share.check().noteStored(stored.stateEpoch(), stored.startOffset());
        if (stored.startOffset() == ShareStates.UNKNOWN) {
            chooseStart(stored);
        } else {
            resumeOrCut(stored);
        }
    }

    /**
     * A power failure or an unclean election may have taken the log's end since the state was written. New records then
     * have offsets that count as done. The end of the state's leader epoch tells where they begin.
     */
    private void resumeOrCut(ShareState stored) {
        boolean isOfEarlierLeader = stored.logEpoch() != ShareStates.UNKNOWN && stored.logEpoch() < share.leaderEpoch();
        EpochEndOffset end = isOfEarlierLeader
                ? share.partition().log().endOffsetForEpoch(stored.logEpoch())
                : EpochEndOffset.UNDEFINED;
        if (end.isDefined() && end.endOffset() < stored.endOffset()) {
            cut(stored, end.endOffset());
        } else {
            share.resume(stored);
        }
    }

    private void cut(ShareState stored, long endOffset) {
        StateWrite write = StateCut.at(endOffset, stored, share.leaderEpoch());
        table.states()
                .write(
                        share.key(),
                        write,
                        answer -> share.later(() -> {
                            if (answer.isFailure()) {
                                share.loadFailed(ShareErrors.of(answer));
                            } else {
                                LOG.warn(
                                        "{} has lost its records from offset {} on. Share group {} goes back there from offset {}",
                                        share.partition(),
                                        endOffset,
                                        LogText.quoted(share.key().groupId()),
                                        stored.endOffset());
                                start();
                            }
                        }));
    }

    private void chooseStart(ShareState stored) {
        String reset = share.settings().offsetReset();
        if (reset.startsWith(BY_DURATION)) {
            Duration age = Duration.parse(reset.substring(BY_DURATION.length()));
            Duration sinceEpoch = Duration.ofMillis(table.turn().nowMs()).minus(age);
            search(stored, sinceEpoch.isNegative() ? 0 : sinceEpoch.toMillis(), 0);
        } else {
            startAt(stored, reset.equals("earliest") ? share.partition().log().logStartOffset() : latest());
        }
    }

    private long latest() {
        return share.partition().bound(Isolation.HIGH_WATERMARK);
    }

    private void search(ShareState stored, long timestampMs, long fromOffset) {
        Partition partition = share.partition();
        share.later(table.failures()
                .guardedRead(
                        partition,
                        table.turn(),
                        () -> step(stored, timestampMs, fromOffset),
                        error -> () -> share.loadFailed(ShareErrors.of(error))));
    }

    private Runnable step(ShareState stored, long timestampMs, long fromOffset) {
        RecordSources sources = table.coldReads().sources();
        Arrival<TimestampSearch> result = sources.firstAtOrAfter(share.partition(), timestampMs, fromOffset);
        Runnable again = () -> share.later(() -> search(stored, timestampMs, fromOffset));
        // After a failure, a new load would search for a later time, and so skip records.
        return result.isReady()
                ? stepAfter(result.value(), stored, timestampMs)
                : () -> sources.remote().whenChanged(again);
    }

    private Runnable stepAfter(TimestampSearch result, ShareState stored, long timestampMs) {
        long latest = latest();
        return switch (result) {
            case TimestampSearch.Found found ->
                () -> startAt(stored, Math.min(found.record().offset(), latest));
            case TimestampSearch.NothingFound nothing -> () -> startAt(stored, latest);
            case TimestampSearch.AwaitsRepair _ ->
                () -> share.loadFailed(ShareErrors.of(ErrorCode.KAFKA_STORAGE_ERROR));
            case TimestampSearch.Unfinished unfinished -> () -> search(stored, timestampMs, unfinished.nextOffset());
        };
    }

    private void startAt(ShareState stored, long startOffset) {
        share.resume(new ShareState(stored.stateEpoch(), startOffset, List.of()));
        isUnstored = true;
        if (hasRecords()) {
            storeStart();
        } else {
            table.waits()
                    .park(this, List.of(share.target().name()), table.turn().nowMs() + UNSTORED_MS_MAX, table.turn());
        }
    }

    private boolean hasRecords() {
        return share.partition().log().logEndOffset() > 0;
    }

    void storeStartIfRecordsCame() {
        if (hasRecords()) {
            storeStart();
        }
    }

    /** Stores the start offset, if that is still to be done. */
    void storeStart() {
        if (isUnstored) {
            share.storeStart();
            cancel();
        }
    }

    void cancel() {
        isUnstored = false;
        table.waits().release(this);
    }

    @Override
    public boolean changed(ShardTurn turn) {
        storeStartIfRecordsCame();
        return !isUnstored;
    }

    @Override
    public void expired(long nowMs) {
        storeStart();
    }
}
