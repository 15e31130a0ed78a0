package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consumers of a topic with a delay get each record when it is due: never earlier, and at most 100 ms later. */
@Guarantee("delayed-delivery")
class DelayedDeliveryTest {
    private static final String DELAY = "ottla.delivery.delay.ms";

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    private List<String> readable() {
        return Records.values(requests.read("t", 0, 0).records());
    }

    @Test
    void aWaitingFetchGetsEachRecordWhenItIsDue() {
        broker.createTopic("t", 1, DELAY, "1000");
        requests.appendAll("t", 0, "a");
        broker.advance(300);
        requests.appendAll("t", 0, "b");
        var fetch = requests.sendFetch(
                Requests.fetchRequest("t", Requests.at(0, 0)).minBytes(1).maxWaitMs(60_000));

        broker.advance(700);
        assertThat(fetch.isAnswered()).isFalse();
        broker.advance(100);
        var answer = Requests.only(fetch.response());
        assertThat(Records.values(answer.records())).containsExactly("0:a");
        assertThat(List.of(answer.highWatermark(), answer.lastStableOffset())).containsOnly(1L);
        broker.advance(200);
        assertThat(readable()).containsExactly("0:a");
        broker.advance(100);
        assertThat(readable()).containsExactly("0:a", "1:b");
    }

    @Test
    void aSteadyFlowOverManySegmentsIsOnTime() {
        broker.createTopic("t", 1, DELAY, "200", "internal.segment.bytes", "2000", "index.interval.bytes", "200");
        Random random = new Random(1);
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            times.add(broker.nowMs());
            requests.appendAll("t", 0, "x");
            broker.advance(i % 50 == 0 ? 400 : random.nextInt(15));
            assertThat(broker.partition("t", 0).bound(Isolation.LAST_STABLE))
                    .isBetween(olderThan(300, times), olderThan(200, times));
        }
    }

    private long olderThan(int ageMs, List<Long> times) {
        return times.stream().filter(timeMs -> broker.nowMs() - timeMs > ageMs).count();
    }

    @Test
    void aProducerCannotSkipTheDelayByAnOldTimestamp() {
        broker.createTopic("t", 1, DELAY, "1000");
        requests.append("t", 0, Records.batch(broker.nowMs() - 5_000, "a"));
        assertThat(readable()).isEmpty();
    }

    @Test
    void olderRecordsDatedInTheFutureWaitOneDelayTogether() {
        broker.createTopic("t", 1);
        requests.append("t", 0, Records.batch(broker.nowMs() + 500_000, "a"));
        requests.append("t", 0, Records.batch(broker.nowMs() + 600_000, "b"));
        broker.setConfig("t", DELAY, "1000");
        broker.advance(1_000);
        requests.appendAll("t", 0, "c");
        assertThat(readable()).isEmpty();
        broker.advance(100);
        assertThat(readable()).containsExactly("0:a", "1:b");
    }

    @Test
    void aChangedDelayHoldsForStoredRecords() {
        broker.createTopic("t", 1, DELAY, "1000");
        requests.appendAll("t", 0, "a");
        broker.advance(500);
        broker.setConfig("t", DELAY, "400");
        assertThat(readable()).containsExactly("0:a");
        broker.setConfig("t", DELAY, Long.toString(Long.MAX_VALUE));
        broker.advance(1_000);
        assertThat(readable()).isEmpty();
        assertThat(requests.read("t", 0, 1).errorCode()).isZero();
        broker.setConfig("t", DELAY, null);
        assertThat(readable()).containsExactly("0:a");
    }

    @Test
    void aRestartKeepsTheDelay() {
        broker.createTopic("t", 1, DELAY, "5000");
        requests.appendAll("t", 0, "a");
        broker.stop();
        Requests again = new Requests(broker.startAgain(broker.disk));
        again.broker.settle();
        assertThat(Records.values(again.read("t", 0, 0).records())).isEmpty();
        again.broker.advance(5_100);
        assertThat(Records.values(again.read("t", 0, 0).records())).containsExactly("0:a");
    }

    @Test
    void followersCopyAtOnce() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, "t", 2, 1, 2);
        broker.setConfig("t", DELAY, "1000");
        var produced = topic.produce("a");
        broker.settle();
        assertThat(Records.values(topic.fetch(ReplicatedTopic.TWO, 0).records()))
                .containsExactly("0:a");
        assertThat(topic.fetch(ReplicatedTopic.TWO, 1).highWatermark()).isEqualTo(1);
        assertThat(produced.isAnswered()).isTrue();
        assertThat(readable()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"retention.bytes, 1, 1000", "retention.ms, 500, 1500"})
    void retentionBeginsWhenARecordIsDue(String key, String value, int keptMs) {
        broker.createTopic("t", 1, DELAY, "1000", "internal.segment.bytes", "100", key, value);
        requests.appendAll("t", 0, "a", "b");
        PartitionLog log = broker.partition("t", 0).log();
        broker.advance(keptMs);
        assertThat(log.retention().apply(broker.nowMs())).isZero();
        broker.advance(100);
        assertThat(log.retention().apply(broker.nowMs())).isPositive();
    }

    @Test
    void compactionStopsBeforeRecordsThatAreNotDue() {
        broker.createTopic("t", 1, DELAY, "1000", "internal.segment.bytes", "100", "cleanup.policy", "compact");
        for (int i = 0; i < 3; i++) {
            requests.append(
                    "t", 0, Records.records(new BatchBuilder().append(0, Records.bytes("k"), Records.bytes("v"))));
        }
        LogCompactor compactor = broker.partition("t", 0).log().compactor();
        broker.advance(1_000);
        assertThat(compactor.dirtyRange(broker.nowMs()).orElseThrow().firstUncleanableOffset())
                .isZero();
        broker.advance(100);
        assertThat(compactor.dirtyRange(broker.nowMs()).orElseThrow().firstUncleanableOffset())
                .isEqualTo(2);
    }
}
