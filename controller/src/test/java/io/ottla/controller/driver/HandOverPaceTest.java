package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.DoubtBroker;
import io.ottla.controller.driver.Harness.Answer;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 2 shuts down, and broker 1 takes over its partitions. */
final class HandOverPaceTest {
    private static final int TOPIC_PARTITIONS = 5_000;

    private final Harness harness = new Harness(1);
    private long epoch;

    @BeforeEach
    void startBrokers() throws IOException {
        harness.open();
        harness.startBroker();
        epoch = harness.call(harness.registration(2, new Uuid(8, 8)));
        harness.call(harness.heartbeat(2, epoch, false));
    }

    private Answer<BrokerHeartbeat.Reply> shutDownWith(int partitions) throws IOException {
        List<CreateTopics.Assignment> assignments = IntStream.range(0, TOPIC_PARTITIONS)
                .mapToObj(id -> new CreateTopics.Assignment(id, List.of(2, 1)))
                .toList();
        for (int topic = 0; topic < partitions / TOPIC_PARTITIONS; topic++) {
            harness.call(new CreateTopics(
                    List.of(new CreateTopics.NewTopic("t" + topic, -1, (short) -1, assignments, Map.of())), false));
        }
        Answer<BrokerHeartbeat.Reply> answer = harness.submit(harness.heartbeat(2, epoch, true));
        turnAfter(0);
        return answer;
    }

    /** Gives the controller more turns than its work needs. */
    private void turnAfter(long ms) throws IOException {
        harness.nowMs += ms;
        for (int turn = 0; turn < 10; turn++) {
            harness.turn();
        }
    }

    private int handedOver() {
        return harness.image().topics().counts().ledBy(1);
    }

    @Test
    void aThousandPartitionsMoveEveryTenthOfASecond() throws IOException {
        shutDownWith(5_000);
        turnAfter(99);
        assertThat(handedOver()).isEqualTo(1_000);

        turnAfter(1);
        assertThat(handedOver()).isEqualTo(2_000);
    }

    @Test
    void theControllerWakesForTheNextStep() throws IOException {
        shutDownWith(5_000);

        assertThat(harness.nextDeadlineMs()).isEqualTo(harness.nowMs + 100);
    }

    @Test
    void manyPartitionsMoveWithinAThirdOfTheSession() throws IOException {
        Answer<BrokerHeartbeat.Reply> answer = shutDownWith(60_000);

        for (int waitedMs = 0; waitedMs < Harness.SESSION_TIMEOUT_MS / 3; waitedMs += 10) {
            turnAfter(10);
        }

        assertThat(answer.reply.inControlledShutdown()).isTrue();
        assertThat(handedOver()).isEqualTo(60_000);
    }

    @Test
    void aNewTopicIsPlacedOnTheOtherBrokerDuringAPause() throws IOException {
        shutDownWith(5_000);

        harness.call(Harness.topic("new", 1));

        assertThat(harness.image().topics().partition("new", 0).leader()).isOne();
    }

    @Test
    void aCrashDuringTheHandOverMovesTheRestAtOnce() throws IOException {
        shutDownWith(5_000);

        harness.call(new DoubtBroker(2, epoch, Doubt.PORT_CLOSED));
        turnAfter(0);

        assertThat(handedOver()).isEqualTo(5_000);
    }
}
