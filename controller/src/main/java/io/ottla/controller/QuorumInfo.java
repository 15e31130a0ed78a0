package io.ottla.controller;

import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.raft.Role;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A snapshot of the quorum's state, as DescribeQuorum reports it.
 *
 * @param leaderId empty when no leader is known
 * @param highWatermark one more than the last committed offset; empty when it is not known
 * @param observers the replicas of the log that have no vote
 * @param leaving former voters whose removal is not committed yet. The leader may be one of them
 * @param isCatchingUp true while this controller refills a folder that was empty or damaged
 * @param own the node that has made this snapshot
 */
public record QuorumInfo(
        OptionalInt leaderId,
        int leaderEpoch,
        OptionalLong highWatermark,
        List<Replica> voters,
        List<Replica> observers,
        List<Replica> leaving,
        boolean isCatchingUp,
        Own own) {

    public QuorumInfo {
        voters = List.copyOf(voters);
        observers = List.copyOf(observers);
        leaving = List.copyOf(leaving);
    }

    /** A quorum that loses no voter at present. */
    public QuorumInfo(
            OptionalInt leaderId,
            int leaderEpoch,
            OptionalLong highWatermark,
            List<Replica> voters,
            List<Replica> observers) {
        this(leaderId, leaderEpoch, highWatermark, voters, observers, List.of(), false, Own.UNKNOWN);
    }

    /** Tells if this snapshot is the leader's. Only the leader knows where the replicas' logs end. */
    public boolean isFromLeader() {
        return Stream.concat(voters.stream(), observers.stream()).anyMatch(replica -> replica.logEndOffset() >= 0);
    }

    /**
     * A node's role, and its own log.
     *
     * @param votedFor the node that has got its vote in this epoch
     */
    public record Own(Role.Kind role, boolean isVoter, OptionalInt votedFor, long logEndOffset, Activity activity) {
        public static final Own UNKNOWN =
                new Own(Role.Kind.UNATTACHED, false, OptionalInt.empty(), -1, new Activity(0, 0, 0, 0));
    }

    /**
     * The totals of a node's metadata log since its start.
     *
     * @param appendedRecords those that it has written as the leader
     * @param fetchedRecords those that it has copied from a leader
     * @param timedWrites the number of writes that were timed until their commit
     * @param commitNsPerRecord the sum of these times, each divided by the records of its write
     */
    public record Activity(long appendedRecords, long fetchedRecords, long timedWrites, long commitNsPerRecord) {}

    /**
     * A node that has a copy of the metadata log.
     *
     * @param directoryId the data folder of the copy; {@link Uuid#ZERO} when it is not known
     * @param endpoints where the node can be reached
     * @param logEndOffset -1 when it is not known
     * @param lastFetchTimestampMs its last fetch from the leader, in milliseconds since 1970; -1 for none or unknown
     * @param lastCaughtUpTimestampMs when it last had all of the leader's records; -1 for never or unknown
     */
    public record Replica(
            int id,
            Uuid directoryId,
            List<ListenerEndpoint> endpoints,
            long logEndOffset,
            long lastFetchTimestampMs,
            long lastCaughtUpTimestampMs) {
        public Replica {
            endpoints = List.copyOf(endpoints);
        }
    }
}
