package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.BeginQuorumEpochRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the leader's address in messages to other nodes. A Kafka node ends its process if a message names a leader that
 * is no voter, and does not give the leader's address. The leader has epoch 8.
 */
class LeaderAddressTest {
    private static final int UNKNOWN = -1;
    private static final OffsetAndEpoch LOG_END = new OffsetAndEpoch(120, 6);

    private static List<QuorumInfo.Replica> replicas(Integer... ids) {
        return Stream.of(ids)
                .map(id -> new QuorumInfo.Replica(
                        id,
                        Reference.folder(id),
                        List.of(new ListenerEndpoint(Reference.LISTENER, "host" + id, 9090 + id, (short) 0)),
                        -1,
                        -1,
                        -1))
                .toList();
    }

    /**
     * The voters are 2 and 3. Node {@code self} knows that {@code leader} leads.
     *
     * @param leaving former voters whose removal is not committed yet
     */
    private static KnownQuorum quorum(int self, int leader, List<QuorumInfo.Replica> leaving) {
        return KnownQuorum.of(
                Reference.CLUSTER,
                Reference.key(self),
                Reference.LISTENER,
                new QuorumInfo(
                        OptionalInt.of(leader),
                        8,
                        OptionalLong.of(100),
                        replicas(2, 3),
                        List.of(),
                        leaving,
                        false,
                        QuorumInfo.Own.UNKNOWN));
    }

    private static RaftMessage.Fetch fetch(int replica, int epoch) {
        return new RaftMessage.Fetch(epoch, Reference.key(replica), LOG_END, 110, FetchLimits.DEFAULTS);
    }

    private static int leaderToldTo(int replica, int epoch, KnownQuorum quorum, int leader) {
        FetchResponse response = FetchMessages.response(
                quorum, 18, fetch(replica, epoch), new RaftMessage.FetchRefused(8, OptionalInt.of(leader)));
        return response.responses().get(0).partitions().get(0).currentLeader().leaderId();
    }

    /** A leader that removes itself still leads until the removal is committed. */
    @Test
    void aLeaderThatHasRemovedItselfStillSendsItsAddress() {
        KnownQuorum quorum = quorum(1, 1, replicas(1));

        BeginQuorumEpochRequest begin = BeginQuorumEpochMessages.request(quorum, 2, new RaftMessage.BeginEpoch(8, 1));
        FetchResponse records = FetchMessages.response(
                quorum, 18, fetch(4, 8), new RaftMessage.Records(8, OptionalInt.of(1), 120, 115, 1_000, List.of()));

        assertThat(begin.leaderEndpoints())
                .singleElement()
                .satisfies(endpoint -> assertThat(endpoint.host()).isEqualTo("host1"));
        assertThat(records.nodeEndpoints())
                .singleElement()
                .satisfies(endpoint -> assertThat(endpoint.host()).isEqualTo("host1"));
    }

    @Test
    void aLeaderWithoutAKnownAddressIsNotNamed() {
        KnownQuorum quorum = quorum(2, 1, List.of());
        OptionalInt leader = OptionalInt.of(1);

        assertThat(leaderToldTo(4, 7, quorum, 1)).isEqualTo(UNKNOWN);
        assertThat(VoteMessages.response(
                                quorum,
                                2,
                                new RaftMessage.Vote(7, Reference.key(3), LOG_END, true),
                                new RaftMessage.VoteAnswer(8, leader, false))
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .leaderId())
                .isEqualTo(UNKNOWN);
        assertThat(BeginQuorumEpochMessages.response(
                                quorum,
                                1,
                                new RaftMessage.BeginEpoch(7, 3),
                                new RaftMessage.BeginEpochAnswer(8, leader))
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .leaderId())
                .isEqualTo(UNKNOWN);
        assertThat(UpdateRaftVoterMessages.response(quorum, ErrorCode.NOT_LEADER_OR_FOLLOWER)
                        .currentLeader()
                        .leaderId())
                .isEqualTo(UNKNOWN);
        assertThat(leaderToldTo(4, 7, quorum(2, 3, List.of()), 3)).isEqualTo(3);
    }

    /**
     * Node 3 led until it restarted with an empty disk. Node 2 still takes node 3 for the leader. When told
     * that it leads, a Kafka node would end its process.
     */
    @Test
    void aFormerLeaderIsNotToldThatItLeads() {
        KnownQuorum quorum = quorum(2, 3, List.of());

        assertThat(leaderToldTo(3, 0, quorum, 3)).isEqualTo(UNKNOWN);
        assertThat(leaderToldTo(4, 0, quorum, 3)).isEqualTo(3);
    }
}
