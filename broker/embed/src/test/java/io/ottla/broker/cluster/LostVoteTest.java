package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.wire.io.Uuid;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A voter whose new folder has another id serves clients as before. Only its log shows that the vote is gone. */
@Tag("long")
@Timeout(120)
class LostVoteTest {
    @TempDir
    private Path folder;

    @Test
    void aVoterWithAnotherFolderWarnsOnce() throws Exception {
        try (LogLines log = new LogLines("io.ottla.controller.driver.OwnVote");
                ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            ClusterNode third = cluster.nodes.getLast();
            third.close();
            Files.move(third.data(), folder.resolve("lost"));

            third.format(new FirstVoters.Unknown());
            third.start();

            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("Node 3 has no vote")
                    .contains("remove-controller --controller-id 3 --controller-directory-id " + new Uuid(3, 3));
        }
    }
}
