package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.raft.Follower;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests how the leader describes its voters. */
class QuorumViewTest {
    @Test
    void aStaticVoterWithANewDiskIsDescribedByItsLatestFetch() {
        var voters = new VoterSet(List.of(new Voter(new ReplicaKey(2, Uuid.ZERO), List.of(), (short) 0, (short) 0)));
        var oldDisk = new Follower(new ReplicaKey(2, new Uuid(1, 1)), 10, 1_000, 1_000);
        var newDisk = new Follower(new ReplicaKey(2, new Uuid(2, 2)), 50, 9_000, 9_000);
        var view = new QuorumView(
                OptionalInt.of(1),
                1,
                OptionalLong.of(50),
                voters,
                VoterSet.EMPTY,
                new ReplicaKey(1, new Uuid(3, 3)),
                QuorumInfo.Own.UNKNOWN,
                List.of(oldDisk, newDisk),
                0,
                (short) 0,
                false);

        assertThat(view.at(9_500).voters())
                .containsExactly(new QuorumInfo.Replica(2, Uuid.ZERO, List.of(), 50, 9_000, 9_000));
    }
}
