package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three whole controllers with disks and sockets. They elect a leader and follow its log. When the leader ends, the
 * others elect a new one.
 */
@Timeout(300)
@Tag("full")
class ThreeControllersTest {
    private static final long POLL_MS = 20;

    @TempDir
    private Path folder;

    private final List<ControllerNode> nodes = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        for (int id = 1; id <= 3; id++) {
            nodes.add(new ControllerNode(id, folder.resolve("node-" + id)));
        }
        for (ControllerNode node : nodes) {
            node.start(nodes);
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (ControllerNode node : nodes) {
            node.close();
        }
    }

    private ControllerNode waitForLeader() throws InterruptedException {
        while (true) {
            for (ControllerNode node : nodes) {
                if (node.leads()) {
                    return node;
                }
            }
            Thread.sleep(POLL_MS);
        }
    }

    private void waitForAll(Predicate<ControllerNode> condition) throws InterruptedException {
        while (!nodes.stream().allMatch(condition)) {
            Thread.sleep(POLL_MS);
        }
    }

    @Test
    void controllersFollowTheLeaderAndThenTheNextOne() throws Exception {
        ControllerNode first = waitForLeader();
        int firstEpoch = first.info().leaderEpoch();
        long firstOffset = first.committedOffset();
        waitForAll(node -> node.committedOffset() >= firstOffset);

        nodes.remove(first);
        first.close();
        assertThat(waitForLeader().info().leaderEpoch()).isGreaterThan(firstEpoch);
        waitForAll(node -> node.committedOffset() > firstOffset);
    }
}
