package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.message.ProduceResponse;
import org.junit.jupiter.api.Test;

/** With {@code flush.messages} set, a record that replaces a truncated one is acknowledged only after an fsync. */
class AcksAfterTruncationTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @Test
    void recordsThatReplaceTruncatedOnesWaitForAnFsyncAgain() {
        broker.createTopic("topic", 1, "flush.messages", "1");
        requests.appendAll("topic", 0, "a", "b", "c");
        broker.partition("topic", 0).log().truncateTo(1, broker.nowMs());
        Answered<ProduceResponse> answered = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, "topic", 0, Records.batch(broker.nowMs(), "d")));
        // Appends the batch, but runs no fsync yet.
        broker.turnShards();
        broker.turnShards();
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(2);
        assertThat(answered.isAnswered()).isFalse();
        broker.settle();
        assertThat(answered.isAnswered()).isTrue();
    }
}
