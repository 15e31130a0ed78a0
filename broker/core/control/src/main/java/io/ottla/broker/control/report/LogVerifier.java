package io.ottla.broker.control.report;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Reads whole logs and then forces them to disk, before a reassignment removes other replicas. A shard reads one piece
 * at a time, of its logs in turn. Damage is noted as by any read, and so repaired. Owned by the shard.
 */
final class LogVerifier implements PartitionWatcher {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long PAUSE_MS = 20;

    private final Burst burst;
    private final ColdReadGate coldReads;
    private final ClusterViews views;
    private final Map<TopicPartition, Progress> logs = new HashMap<>();

    /** The first one is being read. */
    private final Queue<Progress> reading = new ArrayDeque<>();

    /** The offsets to reach are fixed once in each partition epoch, so that steady writes cannot prevent the end. */
    private static final class Progress {
        final Partition partition;
        int partitionEpoch = -1;
        long checkedOffset;
        long offsetToCheck;
        long offsetToForce;
        boolean losesLeader;
        /** Null unless the log is in the queue. */
        DiskJob job;

        long checkedBytes;

        Progress(Partition partition) {
            this.partition = partition;
        }

        long nextOffset() {
            PartitionLog log = partition.log();
            return Math.max(checkedOffset, log.tier().localStartOffset());
        }

        void closeJob() {
            job.close();
            job = null;
        }

        boolean isChecked() {
            return nextOffset() >= Math.min(offsetToCheck, partition.log().logEndOffset());
        }
    }

    LogVerifier(Burst burst, ColdReadGate coldReads, ClusterViews views) {
        this.burst = burst;
        this.coldReads = coldReads;
        this.views = views;
    }

    /** Begins or continues the work on a log. Returns true if it is done. */
    boolean verify(Partition partition, PartitionRegistration state, ShardTurn turn) {
        PartitionLog log = partition.log();
        if (log.health().isDamaged()) {
            logs.remove(partition.name());
            return false;
        }
        Progress progress = logs.computeIfAbsent(partition.name(), name -> new Progress(partition));
        if (progress.partitionEpoch != state.partitionEpoch()) {
            progress.partitionEpoch = state.partitionEpoch();
            progress.losesLeader = state.removingReplicas().contains(state.leader());
            progress.offsetToCheck = log.logEndOffset();
            progress.offsetToForce = Long.MAX_VALUE;
        }
        if (progress.isChecked()) {
            return force(progress, turn);
        }
        if (progress.job == null) {
            progress.job = log.openJob(JobKind.CHECK);
            progress.job.needs(0, log.sizeBytes());
            progress.job.reached(progress.checkedBytes);
            reading.add(progress);
            if (reading.size() == 1) {
                readNext(turn);
            }
        }
        return false;
    }

    private boolean force(Progress progress, ShardTurn turn) {
        PartitionLog log = progress.partition.log();
        progress.offsetToForce = Math.min(progress.offsetToForce, log.logEndOffset());
        // The leader goes on acknowledging until it is removed, and its disk goes with it.
        progress.partition.flushForLeader(progress.losesLeader);
        burst.touch(progress.partition, turn);
        return log.flushes().demand(progress.offsetToForce);
    }

    private void readNext(ShardTurn turn) {
        while (!reading.isEmpty()) {
            Progress progress = reading.element();
            if (logs.get(progress.partition.name()) == progress
                    && !progress.partition.log().health().isDamaged()) {
                if (!progress.isChecked()) {
                    readPiece(progress, turn);
                    return;
                }
                force(progress, turn);
            }
            reading.remove().closeJob();
        }
    }

    /** A read that has failed is repeated by the next {@link #verify}. */
    private void readPiece(Progress progress, ShardTurn turn) {
        long pauseMs = progress.job.mayRun(turn.steadyMs()) ? progress.job.pauseMs(turn.steadyMs()) : PAUSE_MS;
        if (pauseMs > 0) {
            turn.timers().at(turn.nowMs() + pauseMs, nowMs -> readNext(turn));
            return;
        }
        long offset = progress.nextOffset();
        coldReads.scrub(progress.partition, offset, PIECE_BYTES, (read, later) -> {
            reading.remove();
            progress.checkedOffset = read.nextOffset();
            progress.checkedBytes += read.readBytes();
            progress.job.done(read.readBytes(), later.steadyMs());
            if (read.nextOffset() > offset) {
                progress.job.waitFor(DiskJob.ITS_TURN);
                reading.add(progress);
            } else {
                progress.closeJob();
            }
            readNext(later);
        });
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        PartitionRegistration known = views.current()
                .image()
                .topics()
                .partition(partition.topicId(), partition.name().partition());
        if (known == null || known.removingReplicas().isEmpty()) {
            logs.remove(partition.name());
            if (known != null && known.leaderEpoch() == partition.leadership().epoch()) {
                // The reassignment was cancelled. Otherwise, this replica follows the removed leader for a moment more.
                partition.flushForLeader(false);
            }
        }
    }

    @Override
    public void gone(TopicPartition name) {
        logs.remove(name);
    }
}
