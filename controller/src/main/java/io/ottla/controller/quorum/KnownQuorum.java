package io.ottla.controller.quorum;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The quorum as this node knows it at one moment. Immutable.
 *
 * @param self this node, with the id of its metadata folder
 * @param voters the voters. A voter stays here until its removal is committed, and may lead until then
 * @param listener the name of a listener of the controllers. A voter may have addresses for several listeners. The
 *     leader's address is the one for this listener
 */
public record KnownQuorum(String clusterId, ReplicaKey self, VoterSet voters, String listener, LeaderAndEpoch leader) {
    /**
     * The highest epoch to which a request can make this node leap. The epochs above it are left for elections. A node
     * that falls behind there learns the epoch from the answers to its own requests.
     */
    static final int LEAP_EPOCH_MAX = Integer.MAX_VALUE / 4 * 3;

    /** The quorum as the controller describes it. */
    public static KnownQuorum of(String clusterId, ReplicaKey self, String listener, QuorumInfo info) {
        VoterSet voters = new VoterSet(Stream.concat(info.voters().stream(), info.leaving().stream())
                .map(KnownQuorum::voter)
                .toList());
        return new KnownQuorum(
                clusterId, self, voters, listener, new LeaderAndEpoch(info.leaderId(), info.leaderEpoch()));
    }

    /** Nothing reads the levels of {@code kraft.version} from a known quorum, so they are 0. */
    private static Voter voter(QuorumInfo.Replica replica) {
        List<Voter.Endpoint> endpoints = replica.endpoints().stream()
                .map(endpoint -> new Voter.Endpoint(endpoint.listener(), endpoint.host(), endpoint.port()))
                .toList();
        return new Voter(new ReplicaKey(replica.id(), replica.directoryId()), endpoints, (short) 0, (short) 0);
    }

    /** The error for a request to the leader, when this node does not lead in {@code requestedEpoch}. */
    static ErrorCode notLeading(int requestedEpoch, int epoch) {
        if (requestedEpoch == epoch) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        return requestedEpoch < epoch ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH;
    }

    /** Tells if this node leads, as far as it knows. */
    boolean isLeader() {
        return leader.leaderId().equals(OptionalInt.of(self.id()));
    }

    /** Tells if other controllers can reach a node with these endpoints. */
    boolean isReachable(List<Voter.Endpoint> endpoints) {
        return endpoints.stream().anyMatch(endpoint -> endpoint.name().equals(listener));
    }

    /** Tells if a request with this cluster id is for this cluster. As in Kafka, a request may leave it out. */
    boolean isThisCluster(String requestedId) {
        return requestedId == null || requestedId.equals(clusterId);
    }

    /**
     * Checks a request that voters send to each other, such as Vote. Returns the error, or {@link ErrorCode#NONE}.
     *
     * @param receiver the voter that the request is meant for. A negative id matches any voter. Without a directory id,
     *     the node id alone decides
     */
    ErrorCode refusal(int senderId, int epoch, ReplicaKey receiver) {
        if (epoch < leader.epoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (senderId < 0 || (epoch > LEAP_EPOCH_MAX && epoch - 1 > leader.epoch())) {
            return ErrorCode.INVALID_REQUEST;
        }
        return receiver.id() < 0 || isSelf(receiver) ? ErrorCode.NONE : ErrorCode.INVALID_VOTER_KEY;
    }

    boolean isSelf(ReplicaKey replica) {
        return replica.id() == self.id()
                && (replica.directoryId().isZero() || replica.directoryId().equals(self.directoryId()));
    }

    /** The key of a voter. It has no directory id if the voters are static, or if {@code id} is no voter. */
    ReplicaKey voterKey(int id) {
        return voter(id).map(Voter::key).orElse(new ReplicaKey(id, Uuid.ZERO));
    }

    /** The address at which other voters call this node; empty unless it is one of several voters. */
    public Optional<Voter.Endpoint> ownAddressAmongVoters() {
        return voters.all().size() > 1 && isSelf(voterKey(self.id()))
                ? ownEndpoints().stream()
                        .filter(endpoint -> endpoint.name().equals(listener))
                        .findFirst()
                : Optional.empty();
    }

    /** The addresses of this node; none if it is no voter. */
    List<Voter.Endpoint> ownEndpoints() {
        return voter(self.id()).map(Voter::endpoints).orElse(List.of());
    }

    /**
     * The leader to name in an answer to the node {@code asker}. Names no leader if its address is unknown, or if
     * {@code asker} itself is the leader, for example after it restarted with an empty folder. In both cases, a Kafka
     * node would end its process if the answer named the leader.
     */
    LeaderAndEpoch toldTo(int asker, LeaderAndEpoch known) {
        boolean isSelf = known.leaderId().equals(OptionalInt.of(self.id()));
        boolean isAsker = known.leaderId().equals(OptionalInt.of(asker));
        return isSelf || (!isAsker && addressOf(known).isPresent())
                ? known
                : new LeaderAndEpoch(OptionalInt.empty(), known.epoch());
    }

    /** The address of a leader; empty if this node does not know it. */
    Optional<Voter.Endpoint> addressOf(LeaderAndEpoch known) {
        return known.leaderId().isEmpty()
                ? Optional.empty()
                : voter(known.leaderId().getAsInt()).stream()
                        .flatMap(voter -> voter.endpoints().stream())
                        .filter(endpoint -> endpoint.name().equals(listener))
                        .findFirst();
    }

    private Optional<Voter> voter(int id) {
        return voters.all().stream().filter(voter -> voter.key().id() == id).findFirst();
    }
}
