package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the running replicas for the records that their leader cannot read. The leader may give up the end of a range
 * that all of them lack. Owned by the partition's shard.
 *
 * <pre>
 *   offset      3 4 5 6 7 8
 *   leader      x x x x x .     x: damaged
 *   follower    x x . x x .     This leader lets readers skip 6 and 7. For 3 to 5, they wait until the follower leads.
 * </pre>
 *
 * <p>A follower answers with its first sound batch from the asked offset on, so a binary search finds its last one in a
 * range. An error tells nothing: a replica that is offline, for example, may return with the records.
 */
final class DamageSurvey {
    /** A replica that has just stopped gets this long to return. */
    private static final long PATIENCE_MS = 30_000;

    private static final long ASK_AGAIN_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(DamageSurvey.class);

    private final Partition partition;
    private final TrialReads reads;

    /** The questions of {@link #epoch}. */
    private final Map<Question, Inquiry> inquiries = new HashMap<>();

    /** For each replica whose last answer was an error, the time of the first such question. */
    private final Map<Integer, Long> failingSinceMs = new HashMap<>();

    private final Set<Integer> logged = new HashSet<>();

    private int epoch = -1;
    private List<Integer> running = List.of();
    private long runningSinceMs;

    private record Question(int replicaId, OffsetRange range) {}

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
            failingSinceMs.clear();
        }
        if (epoch != partition.leadership().epoch()) {
            epoch = partition.leadership().epoch();
            inquiries.clear();
        }
        if (!partition.leadership().leads()) {
            return;
        }
        for (OffsetRange range : partition.log().health().damage()) {
            long lackedFromOffset =
                    partition.settings().acceptsLoss() ? lackedByAllFrom(range, nowMs) : range.toOffset();
            gate.noteOthers(
                    partition, range, nowMs - runningSinceMs >= PATIENCE_MS ? lackedFromOffset : range.toOffset());
        }
    }

    private long lackedByAllFrom(OffsetRange range, long nowMs) {
        long offset = range.fromOffset();
        for (int replicaId : running) {
            Inquiry inquiry = inquiries.computeIfAbsent(new Question(replicaId, range), Inquiry::new);
            inquiry.searchIfDue(nowMs);
            offset = Math.max(offset, inquiry.lackedFromOffset);
        }
        return offset;
    }

    private void failed(Question question, long askedMs) {
        int replicaId = question.replicaId();
        long sinceMs = failingSinceMs.computeIfAbsent(replicaId, any -> askedMs);
        if (askedMs - sinceMs >= PATIENCE_MS && logged.add(replicaId)) {
            LOG.warn(
                    "Readers of {} wait at the damaged offsets {}, since broker {} does not tell whether it has them."
                            + " Bring its replica online, or stop that broker to give them up",
                    partition,
                    question.range(),
                    replicaId);
        }
    }

    /** The search for one replica's last record in a range. It is repeated, since the replica may find more damage. */
    private final class Inquiry {
        private final Question question;

        /** The replica lacks the range from here on. It cannot get these records while this broker leads. */
        private long lackedFromOffset;

        private long searchAtMs = Long.MIN_VALUE;

        Inquiry(Question question) {
            this.question = question;
            this.lackedFromOffset = question.range().toOffset();
        }

        /** Begins at the end, since most replicas are sound. */
        void searchIfDue(long nowMs) {
            long fromOffset = question.range().fromOffset();
            if (fromOffset < lackedFromOffset && nowMs >= searchAtMs) {
                searchAtMs = Long.MAX_VALUE;
                ask(lackedFromOffset - 1, fromOffset, nowMs);
            }
        }

        /** @param openFromOffset the offsets from here up to {@link #lackedFromOffset} are still in question */
        private void ask(long offset, long openFromOffset, long beganMs) {
            int askedEpoch = epoch;
            reads.read(partition, question.replicaId(), offset, answer -> {
                searchAtMs = beganMs + ASK_AGAIN_MS;
                if (partition.leadership().epoch() != askedEpoch) {
                    // A new leader would take the next question for the position of this replica.
                    return;
                }
                if (answer.isPresent()) {
                    failingSinceMs.remove(question.replicaId());
                    narrow(offset, firstOffsetIn(answer.get(), offset), openFromOffset, beganMs);
                } else {
                    failed(question, beganMs);
                }
            });
        }

        /**
         * A removed tombstone counts as a record unless this log has applied it too. Otherwise, its key would return. The
         * replica that has compacted furthest waits for no other.
         */
        private long firstOffsetIn(TrialReads.Delivered answer, long askedOffset) {
            long cleanedOffset = partition.log().compactor().marks().get().cleanedOffset();
            long appliedOffset = Math.min(answer.appliedOffset(), lackedFromOffset);
            return Math.max(askedOffset, cleanedOffset) < appliedOffset ? appliedOffset - 1 : answer.firstOffset();
        }

        private void narrow(long askedOffset, long foundOffset, long openFromOffset, long beganMs) {
            long fromOffset = openFromOffset;
            if (foundOffset < lackedFromOffset) {
                fromOffset = Math.max(askedOffset, foundOffset) + 1;
            } else {
                lackedFromOffset = askedOffset;
            }
            if (fromOffset < lackedFromOffset) {
                searchAtMs = Long.MAX_VALUE;
                ask((fromOffset + lackedFromOffset) >>> 1, fromOffset, beganMs);
            }
        }
    }
}
