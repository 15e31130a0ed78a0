package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.wire.api.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two whole controllers with disks and sockets. The first founds a cluster. The second knows the address of the
 * first, and becomes a voter.
 */
@Timeout(300)
@Tag("full")
class NewVoterTest {
    private static final long POLL_MS = 20;

    @TempDir
    private Path folder;

    private static List<Integer> voters(ControllerNode node) {
        return node.info().voters().stream().map(QuorumInfo.Replica::id).toList();
    }

    @Test
    void aNodeIsAddedToTheVotersAndRemoved() throws Exception {
        try (ControllerNode first = new ControllerNode(1, folder.resolve("node-1"));
                ControllerNode second = new ControllerNode(2, folder.resolve("node-2"))) {
            first.found();
            second.join(first, false);

            ErrorCode added = first.add(second);
            while (added == ErrorCode.REQUEST_TIMED_OUT) {
                // The second node has not fetched the whole log yet.
                Thread.sleep(POLL_MS);
                added = first.add(second);
            }
            assertThat(added).isEqualTo(ErrorCode.NONE);
            assertThat(voters(first)).containsExactly(1, 2);
            while (voters(second).size() < 2) {
                Thread.sleep(POLL_MS);
            }

            assertThat(first.remove(second)).isEqualTo(ErrorCode.NONE);
            assertThat(voters(first)).containsExactly(1);
            assertThat(second.remove(second)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
    }

    @Test
    void aNodeMakesItselfAVoterOnce() throws Exception {
        try (ControllerNode first = new ControllerNode(1, folder.resolve("node-1"));
                ControllerNode second = new ControllerNode(2, folder.resolve("node-2"))) {
            first.found();
            second.join(first, true);
            while (voters(second).size() < 2) {
                Thread.sleep(POLL_MS);
            }

            ErrorCode removed = first.remove(second);
            while (removed == ErrorCode.REQUEST_TIMED_OUT) {
                // The record that makes the second node a voter is not committed yet.
                Thread.sleep(POLL_MS);
                removed = first.remove(second);
            }

            assertThat(removed).isEqualTo(ErrorCode.NONE);
            while (voters(second).size() > 1) {
                Thread.sleep(POLL_MS);
            }
            // Because of this file, the second node does not make itself a voter again.
            assertThat(folder.resolve("node-2/__cluster_metadata-0/had-vote")).exists();
        }
    }
}
