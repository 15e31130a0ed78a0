package io.ottla.controller.raft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The progress of the nodes that fetch from the leader, both voters and observers. An observer must have caught up
 * before it can become a voter. Owned by {@link RaftCore}.
 */
final class Followers {
    /** The highest number of followers that are remembered. Beyond it, the one with the oldest fetch is forgotten. */
    static final int FOLLOWERS_MAX = 1_000;

    /** A node that has not fetched for this long no longer counts as caught up. Kafka has the same limit. */
    static final long SILENCE_MAX_MS = 3_600_000;

    /** Ordered by the last fetch, the most recent at the end. */
    private final Map<ReplicaKey, Known> byKey = new LinkedHashMap<>();

    /**
     * @param leaderEndOffset the end of the leader's log at the time of the last fetch
     * @param mayAbstain true if that fetch told no high watermark, as during a {@link RollCall}
     */
    private record Known(Follower follower, long leaderEndOffset, boolean mayAbstain) {}

    /** Notes a fetch that continues the leader's log. Ignores tools, which have no id. */
    void fetched(RaftMessage.Fetch fetch, long leaderEndOffset, long nowMs) {
        ReplicaKey replica = fetch.replica();
        long endOffset = fetch.logEnd().offset();
        if (replica.id() < 0) {
            return;
        }
        Known before = byKey.remove(replica);
        long caughtUpAtMs = before == null ? Follower.NEVER : before.follower().caughtUpAtMs();
        if (endOffset >= leaderEndOffset) {
            caughtUpAtMs = nowMs;
        } else if (before != null && endOffset >= before.leaderEndOffset()) {
            // The follower now has all records that the leader had at its previous fetch.
            caughtUpAtMs = Math.max(caughtUpAtMs, before.follower().fetchedAtMs());
        }
        Follower follower = new Follower(replica, endOffset, nowMs, caughtUpAtMs);
        byKey.put(replica, new Known(follower, leaderEndOffset, fetch.highWatermark() == 0));
        if (byKey.size() > FOLLOWERS_MAX) {
            byKey.remove(byKey.keySet().iterator().next());
        }
    }

    boolean isCaughtUp(ReplicaKey replica, long nowMs) {
        Known known = byKey.get(replica);
        return known != null
                && !known.mayAbstain()
                && known.follower().caughtUpAtMs() != Follower.NEVER
                && nowMs - known.follower().fetchedAtMs() < SILENCE_MAX_MS;
    }

    /** Tells if a voter's last fetch leaves open whether its {@link RollCall} is over. */
    boolean mayAbstain(ReplicaKey voter) {
        return byKey.values().stream()
                .anyMatch(known -> known.mayAbstain() && known.follower().key().mayBe(voter));
    }

    List<Follower> all() {
        List<Follower> all = new ArrayList<>();
        for (Known known : byKey.values()) {
            all.add(known.follower());
        }
        return all;
    }

    /** Forgets all followers. A new leader learns their progress from their fetches. */
    void clear() {
        byKey.clear();
    }
}
