package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.zone.CrossingReads;
import io.ottla.broker.data.zone.Zones;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.ClientSoftware;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.RackRanges;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This broker is in the rack "a", and broker 2 in "b". Both have the one record of the partition. */
class ReadsByAddressTest {
    private static final int OTHER = 2;
    private static final int NO_REDIRECT = -1;
    private static final Uuid TOPIC = new Uuid(1, 1);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private final MetricsRegistry metrics = new MetricsRegistry();
    private final Zones zones = new Zones(Optional.of("a"), false, metrics);

    @BeforeEach
    void leadOneRecord() {
        broker.service.partitions().serveBy(zones);
        useSoftware("apache-kafka-java", "4.4.0");
        broker.service.jobs().requests().timeBy(broker::nowMs, broker::nowMs);
        register(SimulatedBroker.NODE_ID, broker.incarnationId, "a");
        register(OTHER, new Uuid(2, 2), "b");
        broker.apply(new TopicRecord().name("orders").topicId(TOPIC));
        List<Integer> both = List.of(SimulatedBroker.NODE_ID, OTHER);
        change(new PartitionRecord()
                .topicId(TOPIC)
                .partitionId(0)
                .replicas(both)
                .isr(both)
                .leader(SimulatedBroker.NODE_ID)
                .leaderEpoch(0)
                .partitionEpoch(0)
                .directories(List.of(Uuid.ZERO, Uuid.ZERO)));
        putClientInto("b");
        broker.call(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "orders", 0, Records.batch(broker.nowMs(), "x")));
        fetch(at(0).replicaId(OTHER));
        fetch(at(1).replicaId(OTHER));
    }

    private void register(int id, Uuid incarnationId, String rack) {
        var endpoint = new RegisterBrokerRecord.BrokerEndpoint()
                .name(SimulatedBroker.LISTENER)
                .host("broker.test")
                .port(9092);
        broker.apply(new RegisterBrokerRecord()
                .brokerId(id)
                .brokerEpoch(5)
                .incarnationId(incarnationId)
                .endPoints(List.of(endpoint))
                .rack(rack)
                .fenced(false));
    }

    private void change(ApiMessage record) {
        broker.apply(record);
        broker.publishWithoutSettling();
        broker.settle();
    }

    private void useSoftware(String name, String version) {
        broker.connection().attachments().setSoftware(new ClientSoftware(name, version));
    }

    private void putClientInto(String rack) {
        zones.configure(BrokerConfigs.of(Map.of(RackRanges.KEY, "127.0.0.0/8:" + rack + ",::1/128:" + rack)));
    }

    private void followWithTheClientInThisRack() {
        putClientInto("a");
        broker.elect(TOPIC, 0, OTHER);
    }

    private FetchRequest at(long offset) {
        int epoch = broker.partition("orders", 0).leadership().epoch();
        return Requests.fetchRequest("orders", Requests.at(0, offset).currentLeaderEpoch(epoch));
    }

    private PartitionData fetch(FetchRequest request) {
        return Requests.only(broker.call(requests.fetch, Requests.FETCH, request));
    }

    private static void assertServed(PartitionData read) {
        assertThat(read.preferredReadReplica()).isEqualTo(NO_REDIRECT);
        assertThat(Records.values(read.records())).containsExactly("0:x");
    }

    private static void assertRedirected(PartitionData read) {
        assertThat(read.errorCode()).isZero();
        assertThat(read.preferredReadReplica()).isEqualTo(OTHER);
        assertThat(Records.values(read.records())).isEmpty();
    }

    private long crossing(String traffic) {
        return metrics.counter(new MetricName("cross_zone_bytes_total", Map.of("traffic", traffic)))
                .sum();
    }

    @Test
    void aConsumerThatIgnoresTheRedirectGetsItsRecordsWithTheNextFetch() {
        assertRedirected(fetch(at(0)));
        assertServed(fetch(at(0)));
    }

    @Test
    void aConsumerWithoutRecordsToReadWaitsAtTheLeader() {
        Answered<FetchResponse> waiting = requests.sendFetch(at(1).maxWaitMs(500));
        broker.advance(400);

        assertThat(waiting.isAnswered()).isFalse();
    }

    @Test
    void theConsumersOwnRackOutranksItsAddress() {
        assertServed(fetch(at(0).rackId("a")));
    }

    @Test
    void theRemovalOfTheRangesEndsTheRedirects() {
        zones.configure(BrokerConfigs.of(Map.of()));

        assertServed(fetch(at(0).rackId("b")));
    }

    @Test
    void anOldClientReadsFromTheLeaderAndIsNoted() {
        assertServed(Requests.only(broker.call(requests.fetch, 10, at(0))));

        assertThat(zones.crossingReads(broker.nowMs()))
                .extracting(CrossingReads.Sum::cause)
                .containsExactly(CrossingReads.Cause.OLD_CLIENT);
        assertThat(zones.crossingReads(broker.nowMs() + 10 * 60_000)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, 3.4.0",
        "apache-kafka-java, 3.10.0",
        "apache-kafka-java, 5.0.0-SNAPSHOT",
        "apache-kafka-java, 7.4.0-ccs",
        "librdkafka, 2.6.1",
        "librdkafka, v2.4.0-rdkafka-ruby-v0.19.0-librdkafka-v2.8.0",
        "confluent-kafka-go, 2.14.0",
        "confluent-kafka-python, 1.7.0-rdkafka-2.16.0-O0"
    })
    void aClientThatIsKnownToComeBackIsRedirected(String name, String version) {
        useSoftware(name, version);

        assertRedirected(fetch(at(0)));
    }

    /** Only Kafka's selector would let them leave the leader, even if they name their rack. */
    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, 2.8.2",
        "apache-kafka-java, 3.3.1",
        "apache-kafka-java, 6.2.0-ccs",
        "apache-kafka-java, 7.3.0-ce",
        "apache-kafka-java, unknown",
        "apache-kafka-java, 99999999999.0.0",
        "librdkafka, 2.6.0",
        "confluent-kafka-python, 2.14.0-rdkafka-2.0.2",
        "kgo, v1.22.3",
        "sarama, 4.0.0",
        "unknown, unknown"
    })
    void anyOtherClientReadsFromTheLeaderAndIsNoted(String name, String version) {
        useSoftware(name, version);

        assertServed(fetch(at(0)));
        assertServed(fetch(at(0).rackId("b")));
        assertThat(zones.crossingReads(broker.nowMs()))
                .extracting(CrossingReads.Sum::cause)
                .containsExactly(CrossingReads.Cause.OLD_CLIENT);
    }

    @Test
    void kafkasSelectorRedirectsAnyClientThatNamesItsRack() {
        var withSelector = new Zones(Optional.of("a"), true, new MetricsRegistry());
        withSelector.configure(BrokerConfigs.of(Map.of(RackRanges.KEY, "127.0.0.0/8:b,::1/128:b")));
        broker.service.partitions().serveBy(withSelector);
        useSoftware("kgo", "v1.22.3");

        assertServed(fetch(at(0)));
        assertRedirected(fetch(at(0).rackId("b")));
    }

    @Test
    void mirrorsAndBackupsAreNeverRedirected() {
        useSoftware("ottla", "1");

        assertServed(fetch(at(0)));
    }

    @Test
    void onlyBytesForOtherRacksCount() {
        putClientInto("a");
        assertServed(fetch(at(0)));

        assertThat(crossing("consume")).isZero();
        assertThat(crossing("produce")).isPositive();
        assertThat(crossing("replication")).isPositive();
    }

    @Test
    void readsInTheOwnRackAreNoTrafficOfTheLeader() {
        long written = leaderBytes();
        putClientInto("a");
        assertServed(fetch(at(0)));

        assertThat(leaderBytes()).isEqualTo(written);
    }

    @Test
    void readsOfARackWithoutAReplicaAreTrafficOfTheLeader() {
        long written = leaderBytes();
        putClientInto("c");
        assertServed(fetch(at(0)));

        assertThat(leaderBytes()).isEqualTo(2 * written);
    }

    private long leaderBytes() {
        return broker.partition("orders", 0).leaderBytes().get();
    }

    @Test
    void aFollowerSendsAConsumerBackWhoseAddressGetsAnotherRack() {
        followWithTheClientInThisRack();
        assertServed(fetch(at(0)));

        putClientInto("c");

        assertRedirected(fetch(at(1)));
    }

    @Test
    void aFollowerSendsItsConsumersBackWhenTheRangesAreRemoved() {
        followWithTheClientInThisRack();
        assertServed(fetch(at(0)));

        zones.configure(BrokerConfigs.of(Map.of()));

        assertRedirected(fetch(at(1)));
    }

    @Test
    void aFollowerServesAConsumerThatNamesAnotherRackAsKafkaDoes() {
        followWithTheClientInThisRack();

        assertServed(fetch(at(0).rackId("c")));
    }

    @Test
    void aFollowerThatIsOutOfSyncSendsRedirectsAndErrorsInTurn() {
        followWithTheClientInThisRack();
        change(new PartitionChangeRecord().topicId(TOPIC).partitionId(0).isr(List.of(OTHER)));

        assertRedirected(fetch(at(1)));
        assertThat(fetch(at(1)).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertRedirected(fetch(at(1)));
    }

    @Test
    void aFollowerThatCannotReachTheLeaderSendsItsConsumersThere() {
        followWithTheClientInThisRack();
        broker.service.views().findUnreachedBy(id -> id == OTHER);

        assertRedirected(fetch(at(1)));
    }

    @Test
    void aFollowerLeavesAnOffsetOutsideItsLogToTheLeader() {
        followWithTheClientInThisRack();

        assertRedirected(fetch(at(9)));
    }
}
