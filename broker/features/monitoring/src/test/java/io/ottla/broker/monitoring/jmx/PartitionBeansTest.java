package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import java.time.Duration;
import java.util.List;
import javax.management.JMException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The shards of this broker take turns only when a test lets them. Otherwise they are like shards whose disk hangs. */
@Timeout(60)
class PartitionBeansTest {
    private static final String TRAFFIC = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String END = "kafka.log:type=Log,name=LogEndOffset,topic=t,partition=0";

    private final ShownBeans shown = new ShownBeans();
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private final Shard shard = broker.shards.all().getFirst();
    private final TrafficBeans traffic = new TrafficBeans(shown.registry, 100);

    private void watch(int partitionsMax) {
        PartitionBeans.watch(broker.service, shown.registry, 10L * partitionsMax, traffic, Duration.ZERO);
        broker.settle();
    }

    private Object count(String metric) throws JMException {
        return shown.read(TRAFFIC + metric, "Count");
    }

    @Test
    void theMarkerOfATransactionCountsAsOneMessage() throws Exception {
        watch(1);
        broker.createTopic("t", 1);
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                7, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 0));

        broker.partition("t", 0).appendMarker(marker.buffer(), (short) 0, broker.nowMs(), reply -> {});

        assertThat(count("MessagesInPerSec,topic=t")).isEqualTo(1L);
        assertThat(count("BytesInPerSec,topic=t")).isEqualTo((long) marker.sizeInBytes());
    }

    @Test
    void beansComeAndGoWithTheirTopicAndTotalsStay() throws Exception {
        watch(2);
        Uuid id = broker.createTopic("t", 2);
        requests.appendAll("t", 0, "a", "b");
        assertThat(shown.names("*:topic=t,*")).contains(END, TRAFFIC + "BytesInPerSec,topic=t");

        broker.deleteTopic(id);
        assertThat(shown.names("*:topic=t,*")).isEmpty();

        broker.createTopic("t", 1);
        requests.appendAll("t", 0, "c");
        assertThat(shown.names(END)).hasSize(1);
        assertThat(count("MessagesInPerSec,topic=t")).isEqualTo(1L);
        assertThat(count("MessagesInPerSec")).isEqualTo(3L);
    }

    @Test
    void partitionsBeyondTheLimitHaveNoBeans() throws Exception {
        watch(2);
        broker.createTopic("t", 3);

        assertThat(shown.names("*:name=Size,*")).hasSize(2);
    }

    @Test
    void aLargeBatchIsRejectedAndAnInvalidOneFails() throws Exception {
        watch(1);
        broker.createTopic("t", 1);
        broker.setConfig("t", "cleanup.policy", "compact");
        broker.setConfig("t", "max.message.bytes", "100");
        BufferRecords large = Records.batch(broker.nowMs(), "x".repeat(100));

        requests.append("t", 0, large);
        requests.append("t", 0, Records.batch(broker.nowMs(), "no key"));

        assertThat(count("BytesRejectedPerSec,topic=t")).isEqualTo((long) large.sizeInBytes());
        assertThat(count("FailedProduceRequestsPerSec,topic=t")).isEqualTo(1L);
        assertThat(count("TotalProduceRequestsPerSec,topic=t")).isEqualTo(2L);
        assertThat(count("BytesInPerSec")).isEqualTo(0L);
    }

    @Test
    void aFollowersLagEndsWhenItLeads() throws Exception {
        String lag = "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica";
        watch(2);
        Uuid id = broker.createTopic("t", 2);
        traffic.copied(new TopicPartition("t", 0), 100, 7);
        traffic.copied(new TopicPartition("t", 1), 100, 3);
        assertThat(shown.read(lag, "Value")).isEqualTo(7L);

        broker.elect(id, 0, SimulatedBroker.NODE_ID);

        assertThat(shown.read(lag, "Value")).isEqualTo(3L);
    }

    @Test
    void aHangingShardIsAskedOnceAndItsOldFiguresAreShown() throws Exception {
        watch(1);
        broker.createTopic("t", 1);
        requests.appendAll("t", 0, "a");

        for (int scrape = 0; scrape < 3; scrape++) {
            shown.passSeconds(60);
            assertThat(shown.read(END, "Value")).isEqualTo(0L);
        }
        assertThat(shard.queuedMessages()).isEqualTo(1);

        broker.settle();
        assertThat(shown.read(END, "Value")).isEqualTo(1L);
    }

    @Test
    void oneReadingInSeveralTurnsServesAWholeScrape() throws Exception {
        watch(3);
        broker.createTopic("t", LogReadings.LOGS_PER_TURN + 1);
        List<String> sizes = shown.names("*:name=Size,*");

        shown.read(sizes.get(0), "Value");
        shard.turn(broker.nowMs());
        assertThat(shard.queuedMessages()).isEqualTo(1);
        shard.turn(broker.nowMs());
        shown.read(sizes.get(1), "Value");
        assertThat(shard.queuedMessages()).isZero();

        shown.passSeconds(5);
        shown.read(sizes.get(2), "Value");
        assertThat(shard.queuedMessages()).isEqualTo(1);
    }
}
