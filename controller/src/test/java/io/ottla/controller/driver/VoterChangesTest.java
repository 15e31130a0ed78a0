package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requests to change the voters. In most tests, nodes 1 and 2 are voters, and node 3 is an observer. */
final class VoterChangesTest {
    private ControllerSimulation cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new ControllerSimulation(1, 2, 1, 1);
        cluster.heal();
    }

    private static Voter voter(int id) {
        return SimulatedController.voters(List.of(id)).all().iterator().next();
    }

    private ErrorCode change(VoterChange change) throws IOException {
        return cluster.change(change).code();
    }

    @Test
    void anAddedVoterCanBeRemoved() throws IOException {
        assertThat(change(new VoterChange.Add(voter(3), true))).isEqualTo(ErrorCode.NONE);
        cluster.heal();
        assertThat(cluster.published().voterIds()).containsExactly(1, 2, 3);

        assertThat(change(new VoterChange.Remove(voter(3).key()))).isEqualTo(ErrorCode.NONE);
        cluster.heal();
        assertThat(cluster.published().voterIds()).containsExactly(1, 2);
    }

    @Test
    void aLeaderThatRemovesItselfHandsOver() throws IOException {
        int leader = cluster.leader().id();

        assertThat(change(new VoterChange.Remove(voter(leader).key()))).isEqualTo(ErrorCode.NONE);
        cluster.heal();

        assertThat(cluster.leader().id()).isEqualTo(3 - leader);
        assertThat(cluster.published().voterIds()).containsExactly(3 - leader);
    }

    /**
     * A node that has ever had a vote does not join the voters by itself. It notes on its disk that it had one. The
     * leader must do this, too. Otherwise, a leader that is removed would join again after a restart.
     */
    @Test
    void aLeaderNotesOnItsDiskThatItHadAVote() throws IOException {
        cluster = new ControllerSimulation(1, 2, 1, 1);
        cluster.letNodesJoin();
        cluster.heal();

        assertThat(cluster.leader().remembersItsVote()).isTrue();
    }

    @Test
    void aVoterIsKnownByIdAndFolder() throws IOException {
        ReplicaKey otherFolder = new ReplicaKey(2, new Uuid(7, 7));

        assertThat(change(new VoterChange.Remove(otherFolder))).isEqualTo(ErrorCode.VOTER_NOT_FOUND);
        assertThat(change(new VoterChange.Update(new Voter(otherFolder, List.of(), (short) 0, (short) 1))))
                .isEqualTo(ErrorCode.VOTER_NOT_FOUND);
        assertThat(change(new VoterChange.Add(new Voter(otherFolder, List.of(), (short) 0, (short) 1), true)))
                .isEqualTo(ErrorCode.DUPLICATE_VOTER);
    }

    @Test
    void aNodeThatDoesNotFetchIsNotAdded() throws IOException {
        Voter otherFolder = new Voter(new ReplicaKey(3, new Uuid(7, 7)), voter(3).endpoints(), (short) 0, (short) 1);

        ApiError error = cluster.change(new VoterChange.Add(otherFolder, true));

        assertThat(error.code()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(error.message()).contains("whole metadata log");
    }

    @Test
    void anUnreachableNodeIsNotAdded() throws IOException {
        cluster.node(3).kill(false);

        ApiError error = cluster.change(new VoterChange.Add(voter(3), true));

        assertThat(error.code()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(error.message()).contains("cannot be reached");
    }

    @Test
    void aChangeIsRefusedWhileAnotherIsUnderWay() throws IOException {
        cluster.leader().loop().change(new VoterChange.Add(voter(3), true), first -> {});

        ApiError error = cluster.change(new VoterChange.Remove(voter(2).key()));

        assertThat(error.code()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(error.message()).contains("under way");
    }

    @Test
    void aVoterThatHasMovedReportsItsNewAddress() throws IOException {
        SimulatedController follower = cluster.node(3 - cluster.leader().id());
        follower.kill(false);
        follower.move();
        cluster.heal();

        cluster.runFor(5_000);

        for (int id = 1; id <= 3; id++) {
            assertThat(cluster.node(id)
                            .loop()
                            .quorum()
                            .voters()
                            .get(follower.id() - 1)
                            .endpoints())
                    .singleElement()
                    .satisfies(endpoint -> assertThat(endpoint.host()).isEqualTo(follower.host()));
        }
    }

    @Test
    void aVoterThatLacksTheClustersKRaftVersionIsNotUpdated() throws IOException {
        Voter old = new Voter(voter(2).key(), voter(2).endpoints(), (short) 0, (short) 0);

        assertThat(change(new VoterChange.Update(old))).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void aVoterThatTheOthersNeedIsNotRemoved() throws IOException {
        cluster = new ControllerSimulation(1, 3, 0, 1);
        cluster.heal();
        int down = cluster.leader().id() % 3 + 1;
        cluster.node(down).kill(false);
        cluster.runFor(5_000);

        ApiError error =
                cluster.change(new VoterChange.Remove(voter(down % 3 + 1).key()));

        assertThat(error.code()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(error.message()).contains("too few voters");
        assertThat(change(new VoterChange.Remove(voter(down).key()))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void theOnlyVoterCannotBeRemoved() throws IOException {
        cluster = new ControllerSimulation(1, 1, 1, 1);
        cluster.heal();

        assertThat(change(new VoterChange.Remove(voter(1).key()))).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void staticVotersDoNotChange() throws IOException {
        cluster = new ControllerSimulation(1, 2, 1, 0);
        cluster.heal();

        assertThat(change(new VoterChange.Add(voter(3), true))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(change(new VoterChange.Remove(voter(2).key()))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}
