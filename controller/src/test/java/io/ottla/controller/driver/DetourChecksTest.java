package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.Reach;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a running controller acts on a broken link. Broker 1 leads all partitions, and broker 2 cannot reach it. */
final class DetourChecksTest {
    private final Harness harness = new Harness(1);

    @BeforeEach
    void startBrokers() throws IOException {
        harness.open();
        for (int id = 1; id <= 3; id++) {
            harness.call(harness.heartbeat(id, harness.call(harness.registration(id, new Uuid(8, id))), false));
        }
    }

    private void create(String topic, int partitions) throws IOException {
        List<CreateTopics.Assignment> assignments = IntStream.range(0, partitions)
                .mapToObj(id -> new CreateTopics.Assignment(id, List.of(1, 2, 3)))
                .toList();
        harness.call(new CreateTopics(
                List.of(new CreateTopics.NewTopic(topic, -1, (short) -1, assignments, Map.of())), false));
    }

    private long epochOf(int brokerId) {
        return harness.image().nodes().broker(brokerId).epoch();
    }

    private void reportAfter(long delayMs) throws IOException {
        harness.nowMs += delayMs;
        long offset = harness.image().applied().offset();
        Reach reach = new Reach(Map.of(1, epochOf(1)), Set.of());
        harness.call(new BrokerHeartbeat(2, epochOf(2), offset, false, false, List.of(), Optional.empty(), reach));
    }

    private int inSyncOnFollower() {
        return harness.image().topics().counts().inSyncOn(2);
    }

    @Test
    void theHeartbeatIsAnsweredBeforeAllPartitionsAreChecked() throws IOException {
        create("t", 2 * Leadership.WORK_MAX);
        reportAfter(0);

        reportAfter(3_000);
        assertThat(inSyncOnFollower()).isEqualTo(Leadership.WORK_MAX);

        harness.turn();
        assertThat(inSyncOnFollower()).isZero();
    }

    @Test
    void aCheckIsRepeatedWhenTheLinkHasBeenBrokenForAWhile() throws IOException {
        create("t", 1);
        reportAfter(0);
        reportAfter(500);
        assertThat(inSyncOnFollower()).isOne();

        reportAfter(2_500);

        assertThat(inSyncOnFollower()).isZero();
    }

    @Test
    void aNewPartitionIsCheckedWhenAHeartbeatConfirmsTheReport() throws IOException {
        reportAfter(0);
        reportAfter(3_000);
        create("t", 1);
        harness.turn();
        assertThat(inSyncOnFollower()).isOne();

        reportAfter(500);

        assertThat(inSyncOnFollower()).isZero();
    }
}
