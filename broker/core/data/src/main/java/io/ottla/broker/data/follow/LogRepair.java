package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.FollowerCuts.Ended;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repairs a follower's log that no longer matches the leader's log. Owned by the shard. */
final class LogRepair {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

    private final int leader;
    private final PartitionFailures failures;
    private final Leaders leaders;
    private final FollowerCuts cuts;
    private final GapGate gaps;
    private final Optional<RemoteRecords> remote;

    LogRepair(
            int leader,
            PartitionFailures failures,
            Leaders leaders,
            FollowerCuts cuts,
            GapGate gaps,
            Optional<RemoteRecords> remote) {
        this.leader = leader;
        this.failures = failures;
        this.leaders = leaders;
        this.cuts = cuts;
        this.gaps = gaps;
        this.remote = remote;
    }

    GapGate gaps() {
        return gaps;
    }

    /** True until an earlier truncation of the log has ended. */
    boolean isBusy(Partition partition) {
        return cuts.isBusy(partition);
    }

    /** True for a new replica that may skip records which the leader could send, until it has tried that. */
    boolean maySkip(CopiedPartition one) {
        return remote.isPresent()
                && !one.hasTriedToSkip()
                && !one.partition().leadership().inSync()
                && remote.get().skipsAllUploads(one.partition());
    }

    /** Changes a log as {@code repair} says. */
    void apply(Verdict.Repair repair, CopiedPartition one, ShardTurn turn, Ended then) {
        switch (repair) {
            case Verdict.Truncate truncate -> diverged(one, truncate, turn, then);
            case Verdict.Restart restart -> dropAll(one, turn, then);
            case Verdict.FindRange find -> offsetOutOfRange(one, turn, then);
            case Verdict.Skip skip -> skipUploaded(one, turn, then);
            case Verdict.TrySkip skip -> {
                one.triedToSkip();
                skipUploaded(one, turn, fault -> then.ended(Optional.empty()));
            }
        }
    }

    /**
     * Begins to rebuild an unfinished copy if the leader lacks records of its source, as after an unclean election. This
     * comes before the first fetch, which could bring the replica in sync.
     */
    void checkGaps(CopiedPartition one, GapSource source, Ended then) {
        Partition partition = one.partition();
        Runnable rebuild = () -> {
            partition.log().rebuilds().fetchSkippedValues();
            partition.log().cuts().gaps().forget();
        };
        leaders.endOfEpoch(leader, partition.name(), one.ask().leaderEpoch(), source.leaderEpoch(), (outcome, turn) -> {
            if (!(outcome instanceof Outcome.Answered<Long> end) || !one.isWhereItAsked()) {
                then.ended(Optional.of(Fault.Plain.NO_OFFSET));
            } else if (end.response() >= 0
                    && end.response() < source.highWatermark()
                    && one.doubtedSource().isPresent()) {
                cuts.change(partition, turn, rebuild, fault -> {
                    reportRebuild(partition, turn);
                    then.ended(fault);
                });
            } else {
                one.confirmGaps();
                then.ended(Optional.empty());
            }
        });
    }

    private void reportRebuild(Partition partition, ShardTurn turn) {
        if (partition.log().rebuilds().fetches()) {
            gaps.repairs().ifPresent(repairs -> repairs.beganRebuild(partition, turn));
        }
    }

    /** Removes records that the leader does not have. Beyond {@code theirEnd}, the two logs differ. */
    private void diverged(CopiedPartition one, Verdict.Truncate theirEnd, ShardTurn turn, Ended then) {
        EpochEndOffset own = one.partition().log().endOffsetForEpoch(theirEnd.epoch());
        long end = own.isDefined() ? Math.min(own.endOffset(), theirEnd.endOffset()) : theirEnd.endOffset();
        cutAt(one, end, turn, then);
    }

    /**
     * Called when the end of this log is outside the leader's log. If the leader's log begins later, this log drops all
     * of its records and continues at that beginning. If the leader's log ends earlier, this log is cut off there.
     * If it even ends before this log begins, all of it is copied.
     */
    private void offsetOutOfRange(CopiedPartition one, ShardTurn turn, Ended then) {
        Partition partition = one.partition();
        ask(one, Leaders.End.EARLIEST, then, start -> {
            if (start > partition.log().logEndOffset()) {
                cuts.restart(partition, turn, () -> restartAt(partition, start, turn.nowMs()), then);
            } else {
                ask(
                        one,
                        Leaders.End.LATEST,
                        then,
                        end -> cutAt(one, end < partition.log().logStartOffset() ? start : end, turn, then));
            }
        });
    }

    /** Drops the log's records and continues at its end, if the leader confirms that its own log starts there. */
    private void dropAll(CopiedPartition one, ShardTurn turn, Ended then) {
        Partition partition = one.partition();
        PartitionLog log = partition.log();
        leaders.logStarts(leader, Map.of(partition.name(), one.askedEpoch()), (outcome, later) -> {
            Long start = outcome instanceof Outcome.Answered<Map<TopicPartition, Long>> answer
                    ? answer.response().get(partition.name())
                    : null;
            if (start == null || !one.endsWhereItAsked()) {
                then.ended(Optional.of(Fault.Plain.NO_OFFSET));
            } else if (start < log.logEndOffset()) {
                then.ended(contradiction(log.logEndOffset(), start));
            } else {
                cuts.restart(partition, turn, () -> log.cuts().restartAt(log.logEndOffset(), turn.nowMs()), then);
            }
        });
    }

    private static Optional<Fault> contradiction(long first, long second) {
        return Optional.of(new Fault.Impossible("the leader tells the offset " + first + ", and then " + second));
    }

    /** Drops the log's records, and continues after a segment in tiered storage. */
    private void skipUploaded(CopiedPartition one, ShardTurn turn, Ended then) {
        if (remote.isEmpty() || !one.partition().settings().isTiered()) {
            then.ended(Optional.of(Fault.Plain.NOT_TIERED));
            return;
        }
        remote.get()
                .findPast(
                        one.partition(),
                        past -> continueAfter(one, past, turn, then),
                        why -> then.ended(Optional.of(new Fault.SearchFailed(why))));
    }

    private void continueAfter(CopiedPartition one, LogPast past, ShardTurn turn, Ended then) {
        Partition partition = one.partition();
        if (!one.isWhereItAsked()
                || !partition.settings().isTiered()
                || partition.log().isBusy()) {
            then.ended(Optional.of(Fault.Plain.SEARCH_OUTDATED));
        } else if (!partition.admits(past.sizeBytes(), false, turn.nowMs())) {
            then.ended(Optional.of(Fault.Plain.NO_ROOM));
        } else {
            LOG.info(
                    "{} continues at offset {}. The earlier records are in tiered storage",
                    partition,
                    past.endOffset());
            cuts.change(partition, turn, () -> partition.log().cuts().continueAfter(past, turn.nowMs()), then);
        }
    }

    /** Notes batches as damaged if their epoch is newer than the leader's. The CRC does not cover the epoch. */
    private void noteUnknownEpochs(CopiedPartition one, ShardTurn turn) {
        PartitionLog log = one.partition().log();
        EpochEndOffset known = log.endOffsetForEpoch(one.askedEpoch());
        if (known.isDefined() && known.endOffset() < log.logEndOffset()) {
            failures.damaged(one.partition(), known.endOffset(), log.logEndOffset(), turn);
            gaps.repairs().ifPresent(repairs -> repairs.damagedTail(one.partition(), known.endOffset(), turn));
        }
    }

    /**
     * Asks twice where the leader's log starts or ends. Neither offset falls within a leader epoch. Of two offsets that
     * rise, the lower start and the higher end are passed on, since they remove fewer records.
     */
    private void ask(CopiedPartition one, Leaders.End end, Ended then, LongConsumer withOffset) {
        askOnce(
                one,
                end,
                then,
                first -> askOnce(one, end, then, second -> {
                    if (first < 0 || second < first) {
                        then.ended(contradiction(first, second));
                    } else {
                        withOffset.accept(end == Leaders.End.EARLIEST ? first : second);
                    }
                }));
    }

    private void askOnce(CopiedPartition one, Leaders.End end, Ended then, LongConsumer withOffset) {
        Partition partition = one.partition();
        leaders.offset(leader, partition.name(), one.askedEpoch(), end, (outcome, later) -> {
            if (outcome instanceof Outcome.Answered<Long> answer && one.endsWhereItAsked()) {
                withOffset.accept(answer.response());
            } else {
                then.ended(Optional.of(Fault.Plain.NO_OFFSET));
            }
        });
    }

    private void cutAt(CopiedPartition one, long end, ShardTurn turn, Ended then) {
        PartitionLog log = one.partition().log();
        if (end < log.logEndOffset()) {
            cuts.cut(one.partition(), end, CutFile.Reason.DIVERGED, turn, fault -> {
                if (fault.equals(Optional.of(Fault.Plain.CUT_FAILED))
                        && log.health().isDamaged()) {
                    gaps.repairs().ifPresent(repairs -> repairs.damagedTail(one.partition(), end, turn));
                }
                reportRebuild(one.partition(), turn);
                then.ended(fault);
            });
            return;
        }
        // This forgets an epoch in which this broker led but appended nothing. The leader may never have heard of it.
        Runnable forgetEpoch = () -> {
            log.truncateTo(log.logEndOffset(), turn.nowMs());
            noteUnknownEpochs(one, turn);
        };
        // Without a change, the next fetch would get the same answer at once.
        cuts.change(
                one.partition(),
                turn,
                forgetEpoch,
                fault -> then.ended(one.isWhereItAsked() ? Optional.of(Fault.Plain.END_REFUSED) : fault));
    }

    private static void restartAt(Partition partition, long offset, long nowMs) {
        LOG.info(
                "{} continues at offset {}, since its leader has deleted the records from offset {} up to there",
                partition,
                offset,
                partition.log().logEndOffset());
        partition.log().cuts().restartAt(offset, nowMs);
    }
}
