package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.PartitionReads;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An offset whose transaction is open at the deletion of its topic comes back if that transaction commits. */
@Tag("full")
class PendingOffsetsTest {
    private static final String NAME = BinnedTopic.NAME;

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void theGroupGetsTheOffsetThatTheTransactionLeaves(boolean commits, boolean endsDuringUndelete) {
        try (var topic = new BinnedTopic(commits ? 1 : 2, "")) {
            topic.fill(10);
            Runnable ending = topic.beginOffsetCommit(topic.offset(0, PartitionReads.LATEST), commits);
            topic.delete(NAME);
            if (!endsDuringUndelete) {
                ending.run();
            }

            List<Object> result = new ArrayList<>();
            SimulatedCommand command = topic.begin(topic.undeletion(), result);
            if (endsDuringUndelete) {
                topic.cluster.run(5_000);
                ending.run();
            }
            topic.cluster.runUntil("the undelete ends", 60_000, command::isOver);

            assertThat(result).containsExactly(NAME);
            topic.checkWhole(NAME);
        }
    }
}
