package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which earlier voters may still lead. */
final class VoterHistoryTest {
    private static VoterSet voterIn(Uuid folder) {
        return new VoterSet(List.of(new Voter(new ReplicaKey(1, folder), List.of(), (short) 0, (short) 1)));
    }

    /** A static voter matches any folder. So a node with a new disk would count as a voter that is being removed. */
    @Test
    void staticVotersNoLongerCountOnceTheLogHasTheirFolders() {
        VoterHistory upgraded = VoterHistory.of(voterIn(Uuid.ZERO)).with(10, voterIn(new Uuid(1, 1)));

        assertThat(upgraded.previous().isVoter(new ReplicaKey(1, new Uuid(2, 2))))
                .isFalse();
    }
}
