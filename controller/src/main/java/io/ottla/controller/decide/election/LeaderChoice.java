package io.ottla.controller.decide.election;

import io.ottla.controller.image.ReplicaList;
import java.util.function.IntPredicate;

/**
 * Chooses a partition's leader. The first rule that finds an acceptable replica decides:
 *
 * <ol>
 *   <li>The first replica, if it is complete and reachable, and the election is {@link Election#PREFERRED}.
 *   <li>The present leader, if it is complete.
 *   <li>The first complete and reachable replica.
 *   <li>The first complete replica.
 *   <li>The {@link Fallback}.
 * </ol>
 *
 * The complete replicas are those in sync, or the eligible ones if none is in sync. A replica is reachable if the
 * other complete ones have had no trouble to reach it lately.
 *
 * @param acceptable true for the broker id of a replica that may lead
 */
public record LeaderChoice(Election election, IntPredicate acceptable, Fallback fallback, BrokenLinks links) {

    /** A choice among replicas that all count as reachable. */
    public LeaderChoice(Election election, IntPredicate acceptable, Fallback fallback) {
        this(election, acceptable, fallback, new BrokenLinks(0));
    }

    /** The way to a leader if no complete replica can lead. */
    public sealed interface Fallback {
        Elected elect(LeaderChoice choice, ReplicaList replicas, ReplicaList complete);
    }

    /** @param result of the partition's {@link Ballot}; {@link Elected#NOBODY} while that is open */
    public record ByLogs(Elected result) implements Fallback {
        @Override
        public Elected elect(LeaderChoice choice, ReplicaList replicas, ReplicaList complete) {
            return result;
        }
    }

    /**
     * Kafka's way, for logs that cannot be compared. A last known leader returns once no replica is complete. In an
     * unclean election, any replica may lead.
     *
     * @param awaitsRepair true if the log of the first leader has failed. The others then lead only in an unclean
     *     election, before the replicas that had fallen behind
     */
    public record LastKnown(ReplicaList leaders, boolean awaitsRepair) implements Fallback {
        @Override
        public Elected elect(LeaderChoice choice, ReplicaList replicas, ReplicaList complete) {
            boolean isUnclean = choice.election() == Election.UNCLEAN;
            boolean mayReturn = awaitsRepair ? isUnclean : complete.isEmpty();
            ReplicaList known = mayReturn ? leaders : ReplicaList.EMPTY;
            ReplicaList allowed = isUnclean ? known.union(replicas) : known;
            ReplicaList able = allowed.filter(choice.acceptable());
            return able.isEmpty() ? Elected.NOBODY : new Elected(able.get(0), Elected.Proof.NONE);
        }
    }

    /** A choice in which the logs alone count. */
    public static LeaderChoice byLogs(Elected result) {
        return new LeaderChoice(Election.CLEAN, id -> false, new ByLogs(result));
    }

    public Elected elect(ReplicaList replicas, int leader, ReplicaList isr, ReplicaList elr) {
        ReplicaList complete = isr.isEmpty() ? elr : isr;
        ReplicaList able = complete.filter(acceptable);
        ReplicaList reachable = able.filter(id -> links.canFollow(able, id));
        if (election == Election.PREFERRED && reachable.contains(replicas.get(0))) {
            return new Elected(replicas.get(0), Elected.Proof.METADATA);
        }
        if (able.contains(leader)) {
            return new Elected(leader, Elected.Proof.METADATA);
        }
        ReplicaList ordered = replicas.filter((reachable.isEmpty() ? able : reachable)::contains);
        return ordered.isEmpty()
                ? fallback.elect(this, replicas, complete)
                : new Elected(ordered.get(0), Elected.Proof.METADATA);
    }
}
