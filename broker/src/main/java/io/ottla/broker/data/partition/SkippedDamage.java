package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.log.OffsetRange;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a leader gives up damaged records, so that consumers, followers and coordinators go on after them. This
 * is the way on if no replica has the records. A leader cannot know that. So it takes {@code
 * unclean.leader.election.enable}, by which the operator accepts a loss, and first leaves time for another replica to
 * take over. Each damaged range waits by itself, since other replicas may lack one range and have the next. Owned by a
 * shard.
 */
final class SkippedDamage {
    private static final long PATIENCE_MS = 30_000;

    /** A damaged leader passes the lead on sooner than this, so the other replicas get their turn. */
    private static final long LONG_PATIENCE_MS = 90_000;

    private static final Logger LOG = LoggerFactory.getLogger(SkippedDamage.class);

    private final Map<ReplicaId, Map<OffsetRange, Refusal>> refusals = new HashMap<>();

    /**
     * Readers are refused since {@code sinceMs}.
     *
     * @param seen the replicas that were in sync at a refusal of the range, in any epoch
     * @param awaitsOthers true if one of them has yet to get its turn, or has some of the records
     * @param told the last decision that was logged
     */
    private record Refusal(int leaderEpoch, long sinceMs, ReplicaList seen, boolean awaitsOthers, Decision told) {
        static final Refusal NONE = new Refusal(-1, 0, ReplicaList.EMPTY, true, Decision.WAIT);

        Refusal with(boolean awaits, Decision logged) {
            return new Refusal(leaderEpoch, sinceMs, seen, awaits, logged);
        }
    }

    private enum Decision {
        WAIT,
        REFUSE,
        SKIP
    }

    /** Called when a reader asks for damaged records. Returns true if it may go on after them. */
    boolean allows(Partition partition, OffsetRange damage, long steadyMs) {
        if (!partition.leadership().leads()) {
            return false;
        }
        int epoch = partition.leadership().epoch();
        Map<OffsetRange, Refusal> ranges = refusalsOf(partition);
        Refusal refusal = ranges.getOrDefault(damage, Refusal.NONE);
        ReplicaList inSync = inSync(partition);
        boolean hasNewcomer = !refusal.seen().containsAll(inSync);
        if (hasNewcomer || refusal.leaderEpoch() != epoch) {
            ranges.put(damage, new Refusal(epoch, steadyMs, refusal.seen().union(inSync), hasNewcomer, Decision.WAIT));
            return false;
        }
        long patienceMs = refusal.awaitsOthers() && inSync.size() > 1 ? LONG_PATIENCE_MS : PATIENCE_MS;
        if (steadyMs - refusal.sinceMs() < patienceMs) {
            return false;
        }
        Decision decision = partition.settings().acceptsLoss() ? Decision.SKIP : Decision.REFUSE;
        if (decision != refusal.told()) {
            ranges.put(damage, refusal.with(refusal.awaitsOthers(), decision));
            tell(partition, decision, damage);
        }
        return decision == Decision.SKIP;
    }

    private static ReplicaList inSync(Partition leader) {
        return leader.replication() == null
                ? ReplicaList.EMPTY
                : leader.replication().counted();
    }

    /**
     * Ends the wait for a range in this epoch, since the other replicas have had their turn. Replicas with the same
     * damage pass the lead on so often that none of them might see the wait end.
     */
    void endWait(Partition leader, OffsetRange damage, long steadyMs) {
        Map<OffsetRange, Refusal> ranges = refusalsOf(leader);
        Refusal last = ranges.getOrDefault(damage, Refusal.NONE);
        ReplicaList seen = last.seen().union(inSync(leader));
        ranges.put(damage, new Refusal(leader.leadership().epoch(), steadyMs - PATIENCE_MS, seen, false, last.told()));
    }

    /** Lets the readers of a range wait until the lead has passed on, as long as another replica is in sync. */
    void extendWait(Partition leader, OffsetRange damage) {
        refusalsOf(leader).computeIfPresent(damage, (range, last) -> last.with(true, last.told()));
    }

    private Map<OffsetRange, Refusal> refusalsOf(Partition partition) {
        Map<OffsetRange, Refusal> ranges = refusals.computeIfAbsent(partition.id(), id -> new HashMap<>());
        ranges.keySet().retainAll(partition.log().health().damage());
        return ranges;
    }

    private static void tell(Partition partition, Decision decision, OffsetRange damage) {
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
