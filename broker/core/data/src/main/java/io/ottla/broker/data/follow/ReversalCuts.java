package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.LeadGate;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionLifecycle;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts each replica of a reversed topic at its {@link Fork}, and keeps the records in files. Until then, the replica
 * neither leads nor follows. The topic's keys and the log alone tell that a cut is due, so it also happens after a kill or
 * an absence. Owned by a shard.
 *
 * <p>No other replica repairs what a power failure has taken from the middle of a partition's only log. Such a log is cut
 * at its first missing offset, so that the source fills it again.
 */
public final class ReversalCuts implements LeadGate, PartitionWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ReversalCuts.class);
    private static final int RETRY_MS = 500;

    private final PartitionTable table;
    private final PartitionFailures failures;
    private final PartitionLifecycle lifecycle;
    private final Supplier<FollowerCuts> newCuts;
    private final BiConsumer<TopicPartition, Uuid> leadAgain;
    private final BiConsumer<TopicPartition, Path> noteFile;
    /** For each log, the first epoch of the last reversal that it was checked for. */
    private final Map<TopicPartition, Integer> checkedEpochs = new HashMap<>();

    private final Map<TopicPartition, Cut> due = new HashMap<>();
    private boolean isStopped;

    /**
     * @param leadAgain passes the newest leadership to a partition, given its topic's id
     * @param noteFile is told one file of each log that has files of this or an earlier reversal
     */
    public ReversalCuts(
            ShardWiring wiring,
            RecoveryPoints points,
            BiConsumer<TopicPartition, Uuid> leadAgain,
            BiConsumer<TopicPartition, Path> noteFile) {
        this.table = wiring.table();
        this.failures = wiring.failures();
        this.lifecycle = wiring.lifecycle();
        this.newCuts = () -> new FollowerCuts(wiring, points, new KeptRecords());
        this.leadAgain = leadAgain;
        this.noteFile = noteFile;
    }

    /** Call this before the first log opens. */
    public void start(ShardTurn turn) {
        lifecycle.leadThrough(this);
        table.watch(this, turn);
    }

    /** Begins no more cuts, so that the logs can be closed. */
    public void stop() {
        isStopped = true;
    }

    @Override
    public Leadership admit(PartitionLog log, TopicSettings settings, Leadership decided) {
        if (settings.mirror().isPresent() && !due.containsKey(log.partition())) {
            check(log, settings.mirror().get(), !decided.replicated() && !settings.isTiered());
        }
        return due.containsKey(log.partition()) ? decided.postponed() : decided;
    }

    private void check(PartitionLog log, TopicMirror mirror, boolean isOnlyCopy) {
        Optional<Fork> fork = mirror.forkOf(log.partition().partition());
        int firstEpoch = mirror.source().firstEpoch();
        if (fork.isEmpty() || Objects.equals(checkedEpochs.put(log.partition(), firstEpoch), firstEpoch)) {
            return;
        }
        // No batch confirms the epoch of an empty log. So it goes back only while the source can fill it again.
        boolean isEmpty = log.logStartOffset() == log.stagedEndOffset();
        boolean isOld = log.epochs().latest().orElse(-1) < firstEpoch && !(isEmpty && mirror.isPromoted());
        boolean mayHaveGap = isOnlyCopy && !isEmpty && !mirror.isPromoted();
        if (isOld && (mayHaveGap || log.stagedEndOffset() > fork.get().cutOffset())) {
            due.put(log.partition(), new Cut(fork.get().cutOffset(), mayHaveGap));
        }
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        noteFileOf(partition.log());
        Cut cut = due.get(partition.name());
        if (cut != null && !cut.hasBegun) {
            cut.hasBegun = true;
            // A failure would take the log offline, while the other watchers have yet to hear of it.
            turn.atEndOfBurst(later -> cut.attempt(partition, later));
        }
    }

    private void noteFileOf(PartitionLog log) {
        for (CutFile file : log.cuts().files()) {
            if (file.reason() == CutFile.Reason.REVERSED) {
                noteFile.accept(log.partition(), log.folder().resolve(file.name()));
                return;
            }
        }
    }

    @Override
    public void gone(TopicPartition name) {
        checkedEpochs.remove(name);
        due.remove(name);
    }

    /** The cut of one log, which is tried until it succeeds. */
    private final class Cut {
        private final FollowerCuts cuts = newCuts.get();
        private final long forkOffset;
        private final boolean mayHaveGap;
        private boolean hasBegun;
        private boolean hasWarned;

        Cut(long forkOffset, boolean mayHaveGap) {
            this.forkOffset = forkOffset;
            this.mayHaveGap = mayHaveGap;
        }

        void attempt(Partition partition, ShardTurn turn) {
            if (isStopped || due.get(partition.name()) != this) {
                return;
            }
            failures.guardedRead(
                            partition,
                            turn,
                            () -> OptionalLong.of(offsetIn(partition.log())),
                            error -> OptionalLong.empty())
                    .ifPresentOrElse(
                            offset -> cutAt(offset, partition, turn),
                            () -> retry(partition, Fault.Plain.CUT_FAILED, turn));
        }

        private long offsetIn(PartitionLog log) {
            return mayHaveGap ? Math.min(forkOffset, log.cuts().firstMissingOffset()) : forkOffset;
        }

        private void cutAt(long offset, Partition partition, ShardTurn turn) {
            if (partition.log().stagedEndOffset() <= offset) {
                end(partition);
                return;
            }
            cuts.cut(
                    partition,
                    offset,
                    CutFile.Reason.REVERSED,
                    turn,
                    fault -> fault.ifPresentOrElse(cause -> retry(partition, cause, turn), () -> end(partition)));
        }

        private void retry(Partition partition, Fault fault, ShardTurn turn) {
            if (!hasWarned && fault != Fault.Plain.CUT_OUTDATED) {
                hasWarned = true;
                LOG.warn(
                        "{} serves no client until it is truncated for its reversal, and tries again: {}",
                        partition,
                        fault.why());
            }
            turn.timers().at(turn.nowMs() + RETRY_MS, nowMs -> attempt(partition, turn));
        }

        private void end(Partition partition) {
            if (due.remove(partition.name(), this)) {
                if (!partition.log().cuts().files().isEmpty()) {
                    LOG.info(
                            "{} is a mirror from offset {} on. Print the records that it had there with: ottla salvage --records {}",
                            partition,
                            partition.log().logEndOffset(),
                            partition.log().folder());
                }
                noteFileOf(partition.log());
                leadAgain.accept(partition.name(), partition.topicId());
            }
        }
    }
}
