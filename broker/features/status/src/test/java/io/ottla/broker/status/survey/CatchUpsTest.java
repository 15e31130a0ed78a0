package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Work;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.rule.Facts;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The progress of a replica that is out of sync comes from the sizes of the logs. */
class CatchUpsTest {
    @Test
    void onlyAReplicaOutOfSyncCatchesUp() {
        ClusterState state =
                new Facts().topic("t", List.of(1, 2, 3), List.of(1, 2), 2).state();
        TopicPartition name = new TopicPartition("t", 0);
        StoredLogs stored = new StoredLogs();
        Map.of(1, 900, 2, 800, 3, 300).forEach((broker, bytes) -> stored.add(broker, "t", 0, bytes));
        CatchUps catchUps = new CatchUps(state.topics(), stored);

        assertThat(state.brokers())
                .map(catchUps::of)
                .containsExactly(List.of(), List.of(), List.of(new Work(Work.CATCH_UP, name, 1, 300, 900, "")));
    }
}
