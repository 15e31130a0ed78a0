package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.message.ProduceResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * With {@code flush.messages=1}, records are acknowledged only when they are on disk. Appends that arrive together
 * share a flush.
 */
class FlushBeforeAckTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @BeforeEach
    void createTopic() {
        broker.createTopic("safe", 1, "flush.messages", "1");
    }

    @Test
    void theAppendsOfABurstShareOneFlushAndAreAnsweredAfterIt() {
        Answered<ProduceResponse> first = produce(-1, "a");
        Answered<ProduceResponse> second = produce(1, "b");

        broker.turnShards();

        assertThat(broker.flushesDue()).isEqualTo(1);
        assertThat(first.isAnswered()).isFalse();
        assertThat(second.isAnswered()).isFalse();
        assertThat(broker.partition("safe", 0).highWatermark())
                .as("not visible yet")
                .isZero();

        broker.settle();

        assertThat(first.response()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .baseOffset())
                .isZero();
        assertThat(second.isAnswered()).isTrue();
        assertThat(broker.partition("safe", 0).log().recoveryPoint()).isEqualTo(2);
    }

    @Test
    void aProbeForAHangingDiskWaitsLikeTheProducer() {
        Answered<ProduceResponse> unused = produce(-1, "a");
        broker.turnShards();
        AtomicBoolean hasPassed = new AtomicBoolean();

        broker.service
                .partitions()
                .wiringOf(broker.shards.all().getFirst())
                .flushes()
                .afterAwaited(() -> hasPassed.set(true));

        assertThat(hasPassed).isFalse();
        broker.settle();
        assertThat(hasPassed).isTrue();
    }

    @Test
    void onlyOneFlushRunsAtATime() {
        Answered<ProduceResponse> first = produce(-1, "a");
        broker.turnShards();
        Answered<ProduceResponse> second = produce(-1, "b");
        Answered<ProduceResponse> third = produce(-1, "c");
        broker.turnShards();

        assertThat(broker.flushesDue()).as("one flush at a time").isEqualTo(1);
        broker.settle();

        assertThat(first.isAnswered()).isTrue();
        assertThat(second.isAnswered()).isTrue();
        assertThat(third.isAnswered()).isTrue();
        assertThat(broker.partition("safe", 0).highWatermark()).isEqualTo(3);
    }

    @Test
    @Guarantee("durability")
    void acknowledgedRecordsSurviveAPowerFailure() {
        produce(-1, "a");
        produce(-1, "b");
        broker.settle();

        Requests after = new Requests(broker.startAgain(broker.disk.afterPowerLoss()));

        assertThat(Records.values(after.read("safe", 0, 0).records())).startsWith("0:a", "1:b");
    }

    private Answered<ProduceResponse> produce(int acks, String value) {
        return broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(acks, "safe", 0, Records.batch(broker.nowMs(), value)));
    }
}
