package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks the running replicas for the records that their leader cannot read. The leader may give up a range once all of
 * them lack it. Owned by the partition's shard.
 *
 * <p>Replicas that lack the same record may lack different numbers of later ones. The replica whose damage ends first
 * must be the one that lets readers skip. So the question is for the last record of a range.
 */
final class DamageSurvey {
    /** A replica that has just stopped gets this long to return. */
    private static final long PATIENCE_MS = 30_000;

    private static final long ASK_AGAIN_MS = 2_000;

    private final Partition partition;
    private final TrialReads reads;

    /** The questions of {@link #epoch}. */
    private final Map<Question, Inquiry> inquiries = new HashMap<>();

    private int epoch = -1;
    private List<Integer> running = List.of();
    private long runningSinceMs;

    private record Question(int replicaId, OffsetRange range) {}

    private static final class Inquiry {
        long askAtMs = Long.MIN_VALUE;
        boolean isLacked;
    }

    DamageSurvey(Partition partition, TrialReads reads, long nowMs) {
        this.partition = partition;
        this.reads = reads;
        this.runningSinceMs = nowMs;
    }

    /**
     * Sends the questions that are due, and tells the gate of the answers so far.
     *
     * @param others the other replicas whose brokers are active, in ascending order
     */
    void step(List<Integer> others, ColdReadGate gate, long nowMs) {
        if (!others.equals(running)) {
            running = others;
            runningSinceMs = nowMs;
            inquiries.clear();
        }
        if (epoch != partition.leadership().epoch()) {
            epoch = partition.leadership().epoch();
            inquiries.clear();
        }
        if (!partition.leadership().leads()) {
            return;
        }
        for (OffsetRange range : partition.log().health().damage()) {
            boolean isLacked = partition.settings().acceptsLoss() && isLackedByAll(range, nowMs);
            gate.noteOthers(partition, range, isLacked && nowMs - runningSinceMs >= PATIENCE_MS);
        }
    }

    private boolean isLackedByAll(OffsetRange range, long nowMs) {
        boolean isLacked = true;
        for (int replicaId : running) {
            Question question = new Question(replicaId, range);
            Inquiry inquiry = inquiries.computeIfAbsent(question, any -> new Inquiry());
            if (!inquiry.isLacked && nowMs >= inquiry.askAtMs) {
                ask(question, inquiry, nowMs);
            }
            isLacked &= inquiry.isLacked;
        }
        return isLacked;
    }

    /** A replica that gives no answer may have the record. */
    private void ask(Question question, Inquiry inquiry, long nowMs) {
        long offset = question.range().toOffset() - 1;
        inquiry.askAtMs = Long.MAX_VALUE;
        reads.read(partition, question.replicaId(), offset, answer -> {
            inquiry.askAtMs = nowMs + ASK_AGAIN_MS;
            inquiry.isLacked = answer.filter(given -> !given.has(offset)).isPresent();
        });
    }
}
