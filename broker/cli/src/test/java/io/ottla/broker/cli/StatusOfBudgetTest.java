package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.storage.budget.StateBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One client spends a broker's budget for state. Others go on, and {@code ottla status} names it and helps. */
@Tag("full")
@Timeout(180)
class StatusOfBudgetTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ANY_DISK = "--ignore=disk-fills";
    private static final int STEPS_MAX = 1_000;

    @TempDir
    private Path folder;

    private Ottla broker;
    private boolean hasLogins;

    private void start(boolean withLogins) throws Exception {
        hasLogins = withLogins;
        Settings.Builder settings = Settings.builder()
                .temporaryData()
                .set(StateBudget.KEY, "1048576")
                .set("offsets.topic.num.partitions", "2")
                .set("transaction.state.log.num.partitions", "1");
        if (withLogins) {
            settings.set("listeners", "SASL_PLAINTEXT://localhost:0")
                    .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                    .set("sasl.enabled.mechanisms", "PLAIN")
                    .set("sasl.mechanism.inter.broker.protocol", "PLAIN")
                    .set(
                            "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                            MODULE + "username=shop password=secret user_shop=secret user_flood=secret;");
        } else {
            settings.listen("127.0.0.1", 0);
        }
        broker = Ottla.start(settings.build());
        try (Admin admin = Admin.create(as("shop"))) {
            create(admin, "t").get();
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    /** With logins, all clients have the same id. */
    private Map<String, Object> as(String name) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", broker.bootstrapServers()));
        settings.put("client.id", hasLogins ? "same" : name);
        if (hasLogins) {
            settings.put("security.protocol", "SASL_PLAINTEXT");
            settings.put("sasl.mechanism", "PLAIN");
            settings.put("sasl.jaas.config", MODULE + "username=" + name + " password=secret;");
        }
        return settings;
    }

    private String status(int exitCode, String text) throws IOException {
        var lines = as("shop").entrySet().stream().map(Object::toString).toList();
        String login = "--command-config=" + Files.write(folder.resolve("login"), lines);
        return StatusRun.until(exitCode, text, broker.bootstrapServers(), login, ANY_DISK)
                .replaceAll("\\s+", " ");
    }

    private static Future<?> commit(Admin admin, String groupId) {
        var offset = new OffsetAndMetadata(0, "m".repeat(2_000));
        return admin.alterConsumerGroupOffsets(groupId, Map.of(new TopicPartition("t", 0), offset))
                .all();
    }

    private static Future<?> create(Admin admin, String topic) {
        return admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all();
    }

    /** Returns the names of the steps before the first refusal. */
    private static List<String> flood(IntFunction<Future<?>> step) throws InterruptedException {
        for (int number = 0; number < STEPS_MAX; number++) {
            try {
                step.apply(number).get();
            } catch (ExecutionException refused) {
                assertThat(refused).hasCauseInstanceOf(PolicyViolationException.class);
                return IntStream.range(0, number).mapToObj(each -> "f" + each).toList();
            }
        }
        throw new AssertionError("the flood was never refused");
    }

    private void writeInTransaction(String transactionalId) {
        Map<String, Object> settings = as("shop");
        settings.put("transactional.id", transactionalId);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(new ProducerRecord<>("t", "record"));
            producer.commitTransaction();
        }
    }

    @Test
    void theTopicWithTheMostSegmentsIsNamed() throws Exception {
        start(false);
        try (Admin admin = Admin.create(as("shop"));
                var producer = new KafkaProducer<>(as("shop"), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("shreds", 1, (short) 1).configs(Map.of("segment.ms", "1"))))
                    .all()
                    .get();
            long nowMs = System.currentTimeMillis();
            for (int segment = 0; segment < 880; segment++) {
                var unused = producer.send(new ProducerRecord<>("shreds", 0, nowMs + 10L * segment, "", ""));
                producer.flush();
            }
        }

        assertThat(status(1, "memory-short"))
                .containsPattern("topic shreds has added the most: about \\d+ KiB of segments")
                .doesNotContain("stop that client");
    }

    @ParameterizedTest
    @CsvSource({"true, User:flood", "false, client flood at 127.0.0.1"})
    void othersCreateGroupsBesideAFloodOfGroups(boolean withLogins, String name) throws Exception {
        start(withLogins);
        try (LogLines log = new LogLines(StateBudget.class.getName());
                Admin flood = Admin.create(as("flood"));
                Admin shop = Admin.create(as("shop"))) {
            List<String> groups = flood(number -> commit(flood, "f" + number));

            commit(shop, "new").get();
            create(shop, "new").get();
            writeInTransaction("new");
            assertThat(flood(number -> commit(flood, "more"))).isEmpty();
            assertThat(status(2, "memory-spent"))
                    .containsPattern(name + " has added the most: about \\d+ KiB of groups")
                    .contains("stop that client. Delete groups that are not in use", "log names one of its groups");
            assertThat(log.warnings().getFirst())
                    .containsPattern("KiB of groups, such as \"f\\d+\"")
                    .doesNotContain("topics");

            shop.deleteConsumerGroups(groups).all().get();
            assertThat(status(0, ""))
                    .doesNotContain("memory-", "has added the most")
                    .contains("client-refused", "a policy or a limit");
            commit(flood, "more").get();
        }
    }

    @Test
    void othersCreateTopicsBesideAFloodOfTopics() throws Exception {
        start(true);
        try (Admin flood = Admin.create(as("flood"));
                Admin shop = Admin.create(as("shop"))) {
            Map<String, String> large = Map.of("follower.replication.throttled.replicas", "0:1,".repeat(6_000) + "0:1");
            flood(number -> flood.createTopics(List.of(new NewTopic("f" + number, 1, (short) 1).configs(large)))
                    .all());
            flood(number -> create(flood, "small" + number));

            create(shop, "new").get();
            try (var producer = new KafkaProducer<>(as("shop"), new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("at-first-use", "record")).get();
            }
            assertThat(status(2, "memory-spent"))
                    .containsPattern("User:flood has added the most: about \\d+ KiB of topics")
                    .contains("Delete topics, ACLs or quotas that are not in use");
        }
    }

    @Test
    void othersGetTransactionalIdsBesideAFloodOfThem() throws Exception {
        start(false);
        try (Admin flood = Admin.create(as("flood"))) {
            for (String name : List.of("f".repeat(10_000), "f")) {
                flood(number -> flood.fenceProducers(List.of(name + number)).all());
            }

            writeInTransaction("new");
            assertThat(status(2, "memory-spent"))
                    .containsPattern(
                            "client flood at 127.0.0.1 has added the most: about \\d+ KiB of transactional ids");
        }
    }
}
