package io.ottla.compat.mistakes;

import static io.ottla.compat.mistakes.SecuredBroker.PASSWORD;
import static io.ottla.compat.mistakes.SecuredBroker.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For each common mistake of a client, {@code ottla status} names the client, exits with 0, and has a remedy that helps. */
class ClientMistakesTest {
    private static final String TOPIC = "orders";
    private static final ProducerRecord<String, String> RECORD = new ProducerRecord<>(TOPIC, "key", "value");

    @TempDir
    private static Path folder;

    private static SecuredBroker broker;

    @BeforeAll
    static void start() throws Exception {
        broker = new SecuredBroker(folder);
        Clients.createTopic(broker.target, TOPIC, 2, Map.of());
        allow("alice", ResourceType.TOPIC, TOPIC, AclOperation.ALL);
        allow("monitor", ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE);
        send(broker.plain(), RECORD);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static void allow(String user, ResourceType type, String name, AclOperation operation) {
        var acl = new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
        try (Admin admin = Clients.admin(broker.target)) {
            Clients.get(admin.createAcls(List.of(acl)).all());
        }
    }

    private static Producer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static void send(Map<String, Object> settings, ProducerRecord<String, String> record) throws Exception {
        try (Producer<String, String> producer = producer(settings)) {
            producer.send(record).get();
        }
    }

    private static Consumer<String, String> subscribed(Map<String, Object> settings) {
        Consumer<String, String> consumer = new KafkaConsumer<>(
                with(settings, "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));
        return consumer;
    }

    private static void consume(Map<String, Object> settings) {
        try (Consumer<String, String> consumer = subscribed(settings)) {
            Clients.poll(consumer, 1);
        }
    }

    private static void commitEnds(Map<String, Object> settings) {
        try (Consumer<String, String> consumer = subscribed(settings)) {
            Clients.poll(consumer, 1);
            consumer.seekToEnd(consumer.assignment());
            consumer.assignment().forEach(consumer::position);
            consumer.commitSync();
        }
    }

    private static String note(String... texts) {
        String finding = broker.superUser().finding(0, texts);
        assertThat(finding).startsWith("NOTE client-refused");
        return finding;
    }

    /** A producer that cannot connect keeps trying in the background. */
    private static void whileConnecting(Map<String, Object> settings, String... texts) {
        try (Producer<String, String> producer = producer(with(settings, "max.block.ms", 100))) {
            assertThatThrownBy(() -> producer.send(RECORD).get()).isInstanceOf(ExecutionException.class);
            note(texts);
        }
    }

    @Test
    void aClientUsesTlsOnAPlainListener() throws Exception {
        whileConnecting(
                with(broker.plain(), "security.protocol", "SSL"),
                "127.0.0.1",
                "listener PLAINTEXT",
                "security.protocol to PLAINTEXT");
        send(with(broker.plain(), "security.protocol", "PLAINTEXT"), RECORD);
    }

    @Test
    void aClientLacksTls() throws Exception {
        whileConnecting(
                with(broker.trusting(), "security.protocol", "PLAINTEXT"), "127.0.0.1", "security.protocol to SSL.");
        send(broker.trusting(), RECORD);
    }

    @Test
    void aClientLacksTheBrokersAuthority() throws Exception {
        whileConnecting(
                Map.of("bootstrap.servers", broker.tlsAddress, "security.protocol", "SSL"),
                "127.0.0.1",
                "client's truststore");
        send(broker.trusting(), RECORD);
    }

    @Test
    void aClientDoesNotLogIn() throws Exception {
        whileConnecting(
                Map.of("bootstrap.servers", broker.loginAddress, "client.id", "shy"),
                "\"shy\"",
                "[PLAIN]",
                "security.protocol to SASL_PLAINTEXT,");
        send(broker.login("alice", PASSWORD), RECORD);
    }

    @Test
    void aClientLogsInAtAPlainListener() throws Exception {
        var eager = with(
                broker.login("alice", PASSWORD), "bootstrap.servers", broker.target.bootstrap(), "client.id", "eager");
        whileConnecting(eager, "\"eager\"", "has no logins", "security.protocol to PLAINTEXT");
        send(with(eager, "security.protocol", "PLAINTEXT"), RECORD);
    }

    @Test
    void aClientHasAWrongPassword() throws Exception {
        whileConnecting(
                with(broker.login("alice", "hunter2"), "client.id", "forgetful"),
                "\"forgetful\"",
                "password of \"alice\" is wrong");
        assertThat(broker.superUser().status().text()).doesNotContain("hunter2");
        send(broker.login("alice", PASSWORD), RECORD);
    }

    @Test
    void aClientHasAnotherMechanism() throws Exception {
        String jaas =
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=alice password=secret;";
        var scram = with(broker.login("alice", PASSWORD), "sasl.mechanism", "SCRAM-SHA-256", "sasl.jaas.config", jaas);
        whileConnecting(with(scram, "client.id", "salty"), "\"salty\"", "has only PLAIN", "sasl.mechanism");
        send(broker.login("alice", PASSWORD), RECORD);
    }

    @Test
    void aConsumerLacksTheRightToItsGroupAndOnlyItsUserSeesThat() throws IOException {
        var settings = with(broker.login("alice", PASSWORD), "group.id", "billing", "client.id", "biller");
        assertThatThrownBy(() -> consume(settings)).isInstanceOf(KafkaException.class);

        String finding = note("\"biller\" of User:alice", "group \"billing\"");
        broker.operator("alice").finding(0, "\"biller\" of User:alice");
        assertThat(broker.operator("bob").status().text()).contains("Brokers").doesNotContain("client-refused");
        assertThat(broker.operator("monitor").status().text()).contains("Disks").doesNotContain("client-refused");

        broker.superUser().follow(finding);
        consume(settings);
    }

    @Test
    void aConsumersSessionIsTooShort() {
        var settings =
                with(broker.plain(), "group.id", "hasty", "client.id", "hasty-1", "heartbeat.interval.ms", 1_000);
        assertThatThrownBy(() -> consume(with(settings, "session.timeout.ms", 3_000)))
                .isInstanceOf(KafkaException.class);

        note("\"hasty-1\"", "session.timeout.ms 3000", "6000");
        consume(with(settings, "session.timeout.ms", 6_000));
    }

    @Test
    void membersHaveNoCommonAssignor() {
        String key = "partition.assignment.strategy";
        var settings = with(broker.plain(), "group.id", "mixed", key, RangeAssignor.class.getName());
        try (Consumer<String, String> first = subscribed(settings)) {
            Clients.poll(first, 1);
            var other = with(settings, "client.id", "robin", key, RoundRobinAssignor.class.getName());
            assertThatThrownBy(() -> consume(other)).isInstanceOf(KafkaException.class);

            note("\"robin\"", "group \"mixed\"", "[roundrobin]", "[range]", key);
            try (Consumer<String, String> second = subscribed(with(settings, "client.id", "robin"))) {
                Await.until(() -> {
                    first.poll(Duration.ofMillis(100));
                    second.poll(Duration.ofMillis(100));
                    return !second.assignment().isEmpty();
                });
            }
        }
    }

    @Test
    void aConsumerPollsTooRarely() {
        var settings = with(broker.plain(), "group.id", "slow", "client.id", "snail", "enable.auto.commit", false);
        try (Consumer<String, String> consumer = subscribed(with(settings, "max.poll.interval.ms", 1_000))) {
            Clients.poll(consumer, 1);
            note("\"snail\"", "raise its max.poll.interval.ms");
            assertThatThrownBy(consumer::commitSync).isInstanceOf(KafkaException.class);
        }
        try (Consumer<String, String> consumer = subscribed(with(settings, "max.poll.interval.ms", 600_000))) {
            Clients.poll(consumer, 1);
            note("\"snail\"");
            consumer.commitSync();
        }
    }

    /** Like librdkafka and kafka-python, Java's consumer gives no reason for leaving in the new protocol. */
    @Test
    void aConsumerThatGivesNoReasonPollsTooRarely() throws Exception {
        var settings = with(broker.plain(), "group.id", "mute", "client.id", "sloth", "group.protocol", "consumer");
        // A group that keeps losing members at an unread record would get a warning too.
        commitEnds(settings);
        try (Consumer<String, String> consumer = subscribed(with(settings, "max.poll.interval.ms", 500));
                Admin admin = Clients.admin(broker.target)) {
            Await.until(Duration.ofMinutes(10), () -> "a note about the client", () -> {
                consumer.poll(Duration.ofMillis(300));
                Await.until(() -> Clients.get(
                                admin.describeConsumerGroups(List.of("mute")).all())
                        .get("mute")
                        .members()
                        .isEmpty());
                return broker.superUser().status().text().contains("\"sloth\"");
            });
        }
        note("\"sloth\"", "keeps leaving its group", "max.poll.interval.ms");

        send(broker.plain(), RECORD);
        try (Consumer<String, String> consumer = subscribed(with(settings, "max.poll.interval.ms", 600_000))) {
            Clients.poll(consumer, 1);
            String memberEpoch = consumer.groupMetadata().toString();
            // This command takes longer than the former interval.
            note("\"sloth\"");
            consumer.commitSync();
            consumer.poll(Duration.ZERO);
            assertThat(consumer.groupMetadata()).hasToString(memberEpoch);
        }
    }

    @Test
    void aRecordOfACompactedTopicHasNoKey() throws Exception {
        Clients.createTopic(broker.target, "prices", 1, Map.of("cleanup.policy", "compact"));
        var settings = with(broker.plain(), "client.id", "keyless");
        assertThatThrownBy(() -> send(settings, new ProducerRecord<>("prices", "1")))
                .isInstanceOf(ExecutionException.class);

        note("\"keyless\"", "topic \"prices\"", "has no key");
        send(settings, new ProducerRecord<>("prices", "apple", "1"));
    }

    @Test
    void aProducerWithoutAcknowledgementsSendsTooLargeRecords() throws Exception {
        Clients.createTopic(broker.target, "films", 1, Map.of());
        var film = new ProducerRecord<String, String>("films", "x".repeat(2_000_000));
        var settings = with(broker.plain(), "client.id", "cinema", "max.request.size", 3_000_000);
        send(with(settings, "acks", "0"), film);

        note("\"cinema\"", "topic \"films\"", "the batch has 2000", "Raise the topic's max.message.bytes");
        var raise = new AlterConfigOp(new ConfigEntry("max.message.bytes", "3000000"), AlterConfigOp.OpType.SET);
        try (Admin admin = Clients.admin(broker.target)) {
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "films");
            Clients.get(
                    admin.incrementalAlterConfigs(Map.of(topic, List.of(raise))).all());
        }
        send(settings, film);
    }

    @Test
    void aTransactionsTimeoutIsAnHour() {
        var settings = with(broker.plain(), "client.id", "flink", "transactional.id", "sink-0");
        try (Producer<String, String> producer = producer(with(settings, "transaction.timeout.ms", 3_600_000))) {
            assertThatThrownBy(producer::initTransactions).isInstanceOf(KafkaException.class);
        }

        note("\"flink\"", "transactional id \"sink-0\"", "3600000", "900000");
        try (Producer<String, String> producer = producer(with(settings, "transaction.timeout.ms", 900_000))) {
            producer.initTransactions();
        }
    }

    @Test
    void anApplicationAsksForMoreReplicasThanThereAreBrokers() {
        try (Admin admin = Admin.create(with(broker.plain(), "client.id", "connect"))) {
            var three = List.of(new NewTopic("connect-offsets", 1, (short) 3));
            assertThatThrownBy(() -> Clients.get(admin.createTopics(three).all()))
                    .isInstanceOf(KafkaException.class);

            note("\"connect\"", "topic \"connect-offsets\"", "Lower the replication factor");
            Clients.get(admin.createTopics(List.of(new NewTopic("connect-offsets", 1, (short) 1)))
                    .all());
        }
    }

    @Test
    void aProducerWaitsForAMissingTopic() throws Exception {
        var record = new ProducerRecord<String, String>("ordres", "1");
        try (Producer<String, String> producer =
                producer(with(broker.plain(), "client.id", "typist", "max.block.ms", 100))) {
            assertThatThrownBy(() -> producer.send(record).get()).isInstanceOf(ExecutionException.class);
            note("\"typist\"", "topic \"ordres\"", "create the topic");
        }

        Clients.createTopic(broker.target, "ordres", 1, Map.of());
        send(broker.plain(), record);
    }

    /** Old libraries, such as lua-resty-kafka 0.07, send version 1 of Produce without asking for the versions. */
    @Test
    void aProducerIsTooOldAndTheLogNamesIt() throws Exception {
        String clientId = "nginx\u001b[2J";
        try (Socket socket = new Socket("localhost", broker.port)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(10 + clientId.length());
            out.writeShort(0);
            out.writeShort(1);
            out.writeInt(7);
            out.writeUTF(clientId);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }

        note("\"nginx?[2J\"", "version 1 of Produce", "Update the client's library");
        assertThat(Files.readAllLines(broker.target.logFile()))
                .filteredOn(line -> line.contains("\"nginx?[2J\""))
                .singleElement()
                .asString()
                .contains(" WARN ", "Update the client's library");

        assertThat(errorOfProduceByKafka21(clientId)).isEqualTo(Errors.NONE);
    }

    /** Sends a record in version 7 of Produce, as a library for Kafka 2.1 does. */
    private static Errors errorOfProduceByKafka21(String clientId) throws IOException {
        short version = 7;
        var partition = new ProduceRequestData.PartitionProduceData()
                .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {1})));
        var data = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(60_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName(TOPIC).setPartitionData(List.of(partition)));
        var header = new RequestHeader(ApiKeys.PRODUCE, version, clientId, 8);
        ByteBuffer request = new ProduceRequest(data, version).serializeWithHeader(header);
        try (Socket socket = new Socket("localhost", broker.port)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.remaining());
            out.write(Utils.toArray(request));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            var response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            return response.errorCounts().keySet().iterator().next();
        }
    }
}
