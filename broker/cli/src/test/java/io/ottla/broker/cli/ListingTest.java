package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.listing.GroupListing;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.provision.offset.IdleGroup;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.MetadataRequest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code topics --json} and {@code groups --json} ask a broker. */
@Tag("full")
@Timeout(120)
class ListingTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    private static Ottla broker;
    private static String topicId;

    /** Adds the time of a timeout, which the test does not wait for. */
    private static final class JumpingClock implements ClientClock {
        private long lostMs;

        @Override
        public long nowMs() {
            return REAL.nowMs() + lostMs;
        }

        @Override
        public long steadyMs() {
            return REAL.steadyMs() + lostMs;
        }

        @Override
        public void sleep(long ms) throws InterruptedException {
            REAL.sleep(ms);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(
                Settings.builder().temporaryData().listen("127.0.0.1", 0).build());
        Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            var orders = new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "-1"));
            topicId =
                    admin.createTopics(List.of(orders)).topicId("orders").get().toString();
            for (int count = 0; count < 3; count++) {
                producer.send(new ProducerRecord<>("orders", "value")).get();
            }
            admin.alterConsumerGroupOffsets("@@readers", Map.of(FIRST, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            admin.alterShareGroupOffsets("workers", Map.of(FIRST, 2L)).all().get();
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** Returns all output, with single quotes. */
    private static String run(int exitCode, String line) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int ended = Commands.run(
                (line + " --json --bootstrap-server " + broker.bootstrapServers()).split(" ", -1), out, out);
        String output = bytes.toString(StandardCharsets.UTF_8).strip().replace('"', '\'');
        assertThat(ended).as(output).isEqualTo(exitCode);
        return output;
    }

    @Test
    void topicsAreListedAndDescribed() {
        String head = "{'topics':[{'name':'orders','id':'" + topicId + "','internal':false,'partitionCount':1";

        assertThat(run(0, "topics --list")).contains("__consumer_offsets");
        assertThat(run(0, "topics --list --exclude-internal")).isEqualTo(head + "}]}");
        assertThat(run(0, "topics --list --topic order")).isEqualTo("{'topics':[]}");
        assertThat(run(0, "topics --describe --topic other,ord.*"))
                .isEqualTo(head
                        + ",'partitions':[{'partition':0,'leader':1,'replicas':[1],'inSync':[1]}],"
                        + "'settings':{'retention.ms':'-1'}}]}");
    }

    @Test
    void aGroupHasItsMembersAndItsLag() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "group.id",
                "@@readers",
                "client.id",
                "one",
                "enable.auto.commit",
                false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            Await.until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

            assertThat(run(0, "groups --describe --group @@readers"))
                    .startsWith("{'groups':[{'name':'@@readers','type':'classic','state':'Stable','coordinator':1,")
                    .contains("'client':'one','host':'/127.0.0.1','partitions':[{'topic':'orders','partition':0}]")
                    .endsWith("'offsets':[{'topic':'orders','partition':0,'offset':1,'endOffset':3,'lag':2}]}]}");
        }
    }

    @Test
    void shareGroupsAreIncluded() {
        assertThat(run(0, "groups --list"))
                .endsWith(",{'name':'workers','type':'share','state':'Empty','coordinator':1}]}");
        assertThat(run(0, "groups --describe --all-groups")).endsWith("'offset':2,'endOffset':3,'lag':1}]}]}");
    }

    @Test
    void aCoordinatorThatLoadsIsAskedAgain() throws Exception {
        var address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.endpoints().getFirst().port());
        var isLoading = new AtomicBoolean(true);
        try (var connection = BrokerConnection.plain(address, 30_000)) {
            BrokerCalls calls = (id, call) -> call.api() == ApiKey.LIST_GROUPS && isLoading.getAndSet(false)
                    ? new ListGroupsResponse().errorCode(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code())
                    : connection.send(id, call);

            assertThat(new GroupListing(calls, ClientClock.REAL).find(List.of()))
                    .hasSize(2);
        }
    }

    @Test
    void namedGroupsCostTheirCoordinatorOneListOfAllGroups() throws Exception {
        var address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.endpoints().getFirst().port());
        List<ApiKey> asked = new ArrayList<>();
        try (var connection = BrokerConnection.plain(address, 30_000)) {
            BrokerCalls calls = (id, call) -> {
                asked.add(call.api());
                return connection.send(id, call);
            };
            for (List<String> names : List.of(List.of("workers"), List.of("workers", "@@readers"))) {
                asked.clear();

                assertThat(new GroupListing(calls, ClientClock.REAL).describe(names))
                        .hasSameSizeAs(names);
                assertThat(asked).containsOnlyOnce(ApiKey.LIST_GROUPS, ApiKey.LIST_OFFSETS);
            }
        }
    }

    @Test
    void theOffsetsOfOneGroupNeedNoListOfAllTopics() throws Exception {
        var address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.endpoints().getFirst().port());
        try (var connection = BrokerConnection.plain(address, 30_000)) {
            BrokerCalls calls = (id, call) -> {
                assertThat(call.newest() instanceof MetadataRequest asked && asked.topics() == null)
                        .isFalse();
                return connection.send(id, call);
            };

            assertThat(IdleGroup.find(calls, "@@readers").offsets())
                    .isEqualTo(Map.of(new io.ottla.storage.TopicPartition("orders", 0), 1L));
        }
    }

    @ParameterizedTest
    @CsvSource({"LIST_OFFSETS, true", "OFFSET_FETCH, true", "LIST_OFFSETS, false", "DESCRIBE_GROUPS, false"})
    void aListingOutlastsABrokerThatFails(ApiKey failing, boolean isList) throws Exception {
        var address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.endpoints().getFirst().port());
        var isDown = new AtomicBoolean(true);
        var clock = new JumpingClock();
        try (var connection = BrokerConnection.plain(address, 30_000)) {
            BrokerCalls calls = (id, call) -> {
                if (call.api() == failing && isDown.getAndSet(false)) {
                    clock.lostMs = 30_000;
                    throw new SocketTimeoutException("Read timed out");
                }
                return connection.send(id, call);
            };
            GroupListing listing = new GroupListing(calls, clock);

            var groups = isList ? listing.all() : listing.describe(List.of("@@readers"));

            assertThat(isDown).isFalse();
            assertThat(groups.getFirst().title()).contains("@@readers", "lag 2");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, topics --describe --topic missing, there is no topic",
        "1, groups --describe --group missing, there is no group",
        "2, topics --list --topic (, is no regular expression",
        "2, topics --delete --topic orders, needs either --list or --describe",
        "2, groups --list --state Stable, takes only --group and --all-groups"
    })
    void aRefusalNamesItsCause(int exitCode, String line, String message) {
        assertThat(run(exitCode, line)).startsWith("ottla: ").contains(message);
    }
}
