package io.ottla.bench.greedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends each API its most costly requests, from 200 clients at once, to a node with the default heap and a full budget. */
@Guarantee("careless-clients")
@Tag("long")
@Timeout(3_600)
class CostlyRequestsTest {
    private static final int GROUPS_MAX = 500_000;

    @Test
    void theNodeStaysUpAndAnotherUsersWritesNeverFail(@TempDir Path folder) throws Exception {
        try (FullNode node = new FullNode(TargetKind.OTTLA, folder)) {
            assertThat(node.start(GROUPS_MAX)).as("the groups that fit").isLessThan(GROUPS_MAX);
            try (Neighbour neighbour = new Neighbour(node)) {
                for (CostlyCase costly : CostlyCase.all(node)) {
                    Onslaught.Outcome outcome = Onslaught.run(costly, node, neighbour, Duration.ofSeconds(2));

                    assertThat(node.target().isRunning()).as(costly.name()).isTrue();
                    assertThat(outcome.writes().failures()).as(costly.name()).isEmpty();
                }
            }
            try (RawClient late = node.connectGreedy()) {
                assertThat(late.ask(new ListGroupsRequestData(), 5).errorCounts())
                        .containsOnlyKeys(Errors.NONE);
            }
            assertThat(Files.readAllLines(node.target().logFile())).noneMatch(line -> line.contains("OutOfMemory"));
        }
    }
}
