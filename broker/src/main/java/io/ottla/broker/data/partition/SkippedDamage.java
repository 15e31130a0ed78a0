package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.storage.log.OffsetRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a leader gives up damaged records, so that consumers, followers and coordinators go on after them. This
 * is the way on if no replica has the records. A leader cannot know that. So it takes {@code
 * unclean.leader.election.enable}, by which the operator accepts a loss, and first leaves time for another replica to
 * take over. Owned by a shard.
 */
final class SkippedDamage {
    private static final long PATIENCE_MS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(SkippedDamage.class);

    private final Map<ReplicaId, Refusal> refusals = new HashMap<>();

    /** Readers are refused since {@code sinceMs}. {@code told} is the last decision that was logged. */
    private record Refusal(int leaderEpoch, List<OffsetRange> damage, long sinceMs, Decision told) {}

    private enum Decision {
        WAIT,
        REFUSE,
        SKIP
    }

    /** Called when a reader asks for damaged records. Returns true if it may go on after them. */
    boolean allows(Partition partition, long steadyMs) {
        if (!partition.leadership().leads()) {
            return false;
        }
        int epoch = partition.leadership().epoch();
        List<OffsetRange> damage = partition.log().health().damage();
        Refusal refusal = refusals.get(partition.id());
        if (refusal == null
                || refusal.leaderEpoch() != epoch
                || !refusal.damage().equals(damage)) {
            refusals.put(partition.id(), new Refusal(epoch, damage, steadyMs, Decision.WAIT));
            return false;
        }
        if (steadyMs - refusal.sinceMs() < PATIENCE_MS) {
            return false;
        }
        Decision decision = partition.settings().acceptsLoss() ? Decision.SKIP : Decision.REFUSE;
        if (decision != refusal.told()) {
            refusals.put(partition.id(), new Refusal(epoch, damage, refusal.sinceMs(), decision));
            tell(partition, decision, damage);
        }
        return decision == Decision.SKIP;
    }

    /**
     * Ends the wait in this epoch, since the other replicas have had their turn. Replicas with the same damage pass the
     * lead on so often that none of them might see the wait end.
     */
    void endWait(Partition leader, long steadyMs) {
        int epoch = leader.leadership().epoch();
        Refusal last = refusals.get(leader.id());
        Decision told = last == null ? Decision.WAIT : last.told();
        refusals.put(leader.id(), new Refusal(epoch, leader.log().health().damage(), steadyMs - PATIENCE_MS, told));
    }

    private static void tell(Partition partition, Decision decision, List<OffsetRange> damage) {
        if (decision == Decision.SKIP) {
            LOG.warn(
                    "Readers of {} skip the damaged offsets {}, since its topic has unclean.leader.election.enable=true",
                    partition,
                    damage);
        } else {
            LOG.error(
                    "Readers of {} still wait at the damaged offsets {}. Start its other replicas. If none has these"
                            + " records, give them up by unclean.leader.election.enable=true on the topic",
                    partition,
                    damage);
        }
    }
}
