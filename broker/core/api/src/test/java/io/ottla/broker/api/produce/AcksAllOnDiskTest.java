package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.message.ProduceResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With {@code ottla.acks.all.flush.enable}, only records with {@code acks=all} wait for the leader's fsync. */
@Guarantee("durability")
class AcksAllOnDiskTest {
    private static final String TOPIC = "orders";
    private static final int ALL = -1;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @BeforeEach
    void createTopic() {
        broker.createTopic(TOPIC, 1, "ottla.acks.all.flush.enable", "true");
    }

    @Test
    void aRecordIsNeitherAcknowledgedNorVisibleBeforeItsFsync() {
        Answered<ProduceResponse> answered = produce(ALL, "a");
        broker.turnShards();

        assertThat(answered.isAnswered()).isFalse();
        assertThat(broker.partition(TOPIC, 0).highWatermark()).isZero();

        broker.settle();

        assertThat(answered.isAnswered()).isTrue();
        Requests after = new Requests(broker.startAgain(broker.disk.afterPowerLoss()));
        assertThat(Records.values(after.read(TOPIC, 0, 0).records())).containsExactly("0:a");
    }

    @Test
    void acksOfOneCauseNoFsync() {
        produce(ALL, "a");
        broker.settle();

        Answered<ProduceResponse> answered = produce(1, "b");
        broker.turnShards();

        assertThat(answered.isAnswered()).isTrue();
        assertThat(broker.partition(TOPIC, 0).highWatermark()).isEqualTo(2);
        assertThat(broker.flushesDue()).isZero();
    }

    @Test
    void acksOfOneDoNotWaitForTheFsyncOfOthers() {
        Answered<ProduceResponse> first = produce(ALL, "a");
        Answered<ProduceResponse> second = produce(1, "b");
        broker.turnShards();

        assertThat(first.isAnswered()).isFalse();
        assertThat(second.isAnswered()).isTrue();
    }

    @Test
    void aRecordThatArrivesDuringAnFsyncWaitsForTheNext() {
        produce(ALL, "a");
        broker.turnShards();
        produce(ALL, "b");
        broker.turnShards();

        assertThat(broker.flushesDue()).isEqualTo(1);
        broker.settle();

        assertThat(broker.partition(TOPIC, 0).log().recoveryPoint()).isEqualTo(2);
    }

    /** The producer retries such a record, and gets an acknowledgement without a new append. */
    @Test
    void aRecordThatAKillHasLeftInThePageCacheIsFlushedBeforeItsCommit() {
        produce(ALL, "a");
        broker.turnShards();

        SimulatedBroker restarted = broker.startAgain(broker.disk.afterKill());

        assertThat(restarted.partition(TOPIC, 0).highWatermark()).isEqualTo(1);
        assertThat(restarted.partition(TOPIC, 0).log().recoveryPoint()).isEqualTo(1);
    }

    private Answered<ProduceResponse> produce(int acks, String value) {
        return broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(acks, TOPIC, 0, Records.batch(broker.nowMs(), value)));
    }
}
