package io.ottla.controller.driver;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.raft.Follower;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A copy of the quorum's state, made by the controller's thread for other threads. Immutable.
 *
 * @param leaving former voters whose removal is not committed yet
 * @param followers the nodes that fetch from this node, with the most recent one last; empty unless this node leads
 * @param clockStartMs the time of day when the steady clock showed 0. The times in {@code followers} are on that clock
 */
record QuorumView(
        OptionalInt leaderId,
        int epoch,
        OptionalLong highWatermark,
        VoterSet voters,
        VoterSet leaving,
        ReplicaKey self,
        QuorumInfo.Own own,
        List<Follower> followers,
        long clockStartMs,
        short kraftVersion,
        boolean isCatchingUp) {
    private static final short PLAINTEXT = 0;
    private static final long UNKNOWN = -1;

    /** Observers that have not fetched for this long are left out, as in Kafka. */
    private static final long OBSERVER_SILENCE_MAX_MS = 300_000;

    /** Describes the quorum at {@code nowMs}. The leader is always caught up. */
    QuorumInfo at(long nowMs) {
        List<QuorumInfo.Replica> observers = followers.stream()
                .filter(follower -> !voters.isVoter(follower.key())
                        && nowMs - timeMs(follower.fetchedAtMs()) < OBSERVER_SILENCE_MAX_MS)
                .sorted(Comparator.comparingInt(follower -> follower.key().id()))
                .map(follower -> replica(follower.key(), List.of(), follower))
                .toList();
        return new QuorumInfo(
                leaderId,
                epoch,
                highWatermark,
                replicas(voters, nowMs),
                observers,
                replicas(leaving, nowMs),
                isCatchingUp,
                own);
    }

    private List<QuorumInfo.Replica> replicas(VoterSet nodes, long nowMs) {
        List<QuorumInfo.Replica> replicas = new ArrayList<>();
        for (Voter voter : nodes.all()) {
            replicas.add(replica(voter, nowMs));
        }
        return replicas;
    }

    private QuorumInfo.Replica replica(Voter voter, long nowMs) {
        List<ListenerEndpoint> endpoints = voter.endpoints().stream()
                .map(endpoint -> new ListenerEndpoint(endpoint.name(), endpoint.host(), endpoint.port(), PLAINTEXT))
                .toList();
        if (voter.key().id() == self.id() && leaderId.equals(OptionalInt.of(self.id()))) {
            return new QuorumInfo.Replica(
                    self.id(), voter.key().directoryId(), endpoints, own.logEndOffset(), nowMs, nowMs);
        }
        // A static voter has no directory id. So it matches its former disk too, which has fetched earlier.
        return followers.reversed().stream()
                .filter(follower -> voter.is(follower.key()))
                .findFirst()
                .map(follower -> replica(voter.key(), endpoints, follower))
                .orElseGet(() -> new QuorumInfo.Replica(
                        voter.key().id(), voter.key().directoryId(), endpoints, UNKNOWN, UNKNOWN, UNKNOWN));
    }

    private QuorumInfo.Replica replica(ReplicaKey key, List<ListenerEndpoint> endpoints, Follower follower) {
        return new QuorumInfo.Replica(
                key.id(),
                key.directoryId(),
                endpoints,
                follower.endOffset(),
                timeMs(follower.fetchedAtMs()),
                follower.caughtUpAtMs() == Follower.NEVER ? UNKNOWN : timeMs(follower.caughtUpAtMs()));
    }

    private long timeMs(long steadyMs) {
        return clockStartMs + steadyMs;
    }
}
