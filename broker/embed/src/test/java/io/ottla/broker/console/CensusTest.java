package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.peer.client.ClusterClient;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the console's view of the cluster. A {@link Census} asks the brokers for it. Between two censuses, the console
 * asks again only for the end offsets of topics whose pages are open.
 */
@Timeout(120)
class CensusTest {
    private static final List<String> OPEN = List.of("t", "deleted");

    static Census census(Ottla broker) {
        return new Census(home(broker), new Copies(Long.MAX_VALUE, () -> 0).newCopy());
    }

    static ClusterClient.Home home(Ottla broker) {
        Endpoint at = broker.endpoints().getFirst();
        return new ClusterClient.Home(1, new InetSocketAddress(at.host(), at.port()), new LongAdder());
    }

    private static long endOffset(Snapshot snapshot) {
        return snapshot.topics().get("t").partitions().getFirst().endOffset();
    }

    @Test
    void newRecordsOfAnOpenTopicShowBeforeTheNextCensus() throws Exception {
        try (Ottla broker = Ottla.start()) {
            Traffic.produce(broker);
            try (Census census = census(broker)) {
                Snapshot first = census.take(1_000);
                assertThat(census.renewEnds(2_000, first, OPEN)).isSameAs(first);
                Traffic.produce(broker);

                assertThat(endOffset(census.renewEnds(3_000, first, OPEN))).isEqualTo(endOffset(first) + 1);
            }
        }
    }

    @Test
    void aStoppedBrokerIsStillShownAndItsGroupsAreNotDenied() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3);
                Census census = census(cluster.broker(1))) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic("__consumer_offsets", Map.of(0, List.of(2)))))
                        .all()
                        .get();
            }
            cluster.stop(2);
            Snapshot seen = census.take(1_000);
            // Broker 1 may hear of it a moment later.
            for (long nowMs = 2_000; seen.unreachable().isEmpty(); nowMs += 1_000) {
                seen = census.take(nowMs);
            }

            assertThat(seen.brokers()).extracting(Snapshot.Broker::id).containsExactly(1, 2, 3);
            assertThat(seen.unreachable()).containsOnlyKeys(2);

            View view = new View(census.take(seen.takenAtMs() + 1), List.of(), List.of(), "");
            assertThatThrownBy(() -> Pages.group(view, "g")).hasMessageContaining("cannot be looked up now");
            assertThat(Pages.groups(view, Query.parse(null)).toString()).contains("\"groupsMissing\":");
            assertThat(Pages.topics(view, Query.parse("internal"), name -> false)
                            .toString())
                    .contains("\"groupsMissing\":", "\"readerCount\":null");
        }
    }

    @Test
    void groupsWithoutMembersAreLeftOutIfAllDoNotFit() throws Exception {
        try (Ottla broker = Ottla.start();
                var member = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", broker.bootstrapServers(), "group.id", "live"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            Traffic.produce(broker);
            for (int index = 0; index < 20; index++) {
                Traffic.commit(broker, "idle-" + "x".repeat(500) + index, 0);
            }
            member.subscribe(List.of("t"));
            while (member.assignment().isEmpty()) {
                member.poll(Duration.ofMillis(20));
            }
            Copies.Copy copy = new Copies(1 << 20, () -> 0).newCopy();

            try (Census small = new Census(home(broker), copy);
                    Census large = census(broker)) {
                Snapshot cut = copy.gather(() -> small.take(1_000));

                assertThat(cut.groups()).containsOnlyKeys("live");
                assertThat(cut.groupsMissing()).contains("without members", "OTTLA_HEAP");
                assertThat(copy.isCut()).isTrue();
                assertThat(large.take(1_000).groups()).hasSize(21);
            }
        }
    }

    @Test
    void aGroupThatIsLeftOutIsLookedUpForItsPage() throws Exception {
        try (Ottla broker = Ottla.start()) {
            Traffic.produce(broker);
            Traffic.commit(broker, "idle", 0);
            for (int index = 0; index < 20; index++) {
                Traffic.commit(broker, "x".repeat(500) + index, 0);
            }
            Copies copies = new Copies(1 << 20, () -> 0);
            Copies.Copy copy = copies.newCopy();

            try (Census small = new Census(home(broker), copy);
                    ClusterClient client = new ClusterClient(home(broker))) {
                View cut = new View(copy.gather(() -> small.take(1_000)), List.of(), List.of(), "");
                LoneGroup lookUp = new LoneGroup(client, copies);

                assertThat(cut.snapshot().groups()).isEmpty();
                assertThat(Pages.group(lookUp.within(cut, "idle"), "idle").toBytes())
                        .asString(StandardCharsets.UTF_8)
                        .contains("\"type\":\"classic\"", "\"state\":\"Empty\"", "\"lag\":1");
                assertThatThrownBy(() -> Pages.group(lookUp.within(cut, "none"), "none"))
                        .hasMessage("there is no group none");
            }
        }
    }

    /** Otherwise, a script that asks once a minute would never see any traffic. */
    @Test
    void ratesAreUnknownUntilTheSecondCensus() throws Exception {
        try (Ottla broker = Ottla.start()) {
            Traffic.produce(broker);
            try (Census census = census(broker)) {
                assertThat(census.take(1_000).topics().get("t").recordsPerS()).isNaN();
                assertThat(census.take(2_000).topics().get("t").recordsPerS()).isZero();
            }
        }
    }
}
