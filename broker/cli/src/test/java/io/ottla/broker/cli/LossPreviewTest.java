package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.text.Times;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each command that deletes records first says how many, up to which date, and which groups have not read them. */
@Tag("full")
@Timeout(120)
class LossPreviewTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final long START_MS = System.currentTimeMillis();

    private static Ottla broker;
    private static ShortFormUser user;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("offsets.topic.num.partitions", "1")
                .set("log.retention.hours", "120")
                .build());
        user = ShortFormUser.at(broker.endpoints().getFirst());
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        fill("orders", "retention.ms=30d");
        fill("doomed", "retention.ms=30d");
        fill("table", "cleanup.policy=compact");
        fill("safe", "retention.ms=30d ottla.deletion.protection.enabled=true");
        fill("plain", "segment.ms=30d");
        for (String topic : List.of("orders", "doomed")) {
            commit("late-" + topic, Map.of(new TopicPartition(topic, 0), 2L));
            commit("done-" + topic, Map.of(new TopicPartition(topic, 0), 10L, new TopicPartition(topic, 1), 10L));
        }
    }

    /** Each of two partitions gets ten records, which are 9.5, 8.5, ... 0.5 days old. Those of "plain" are a tenth as old. */
    private static void fill(String topic, String settings) throws Exception {
        user.run(0, "topics create " + topic + " -p 2 " + settings);
        long stepMs = topic.equals("plain") ? DAY_MS / 10 : DAY_MS;
        Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers(), "linger.ms", 0);
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 20; i++) {
                long timeMs = START_MS - stepMs / 2 - (9 - i / 2) * stepMs;
                producer.send(new ProducerRecord<>(topic, i % 2, timeMs, "key" + i, "x".repeat(1_000)))
                        .get();
            }
        }
    }

    private static void commit(String group, Map<TopicPartition, Long> offsets) throws Exception {
        var wanted = offsets.keySet().stream()
                .collect(Collectors.toMap(name -> name, name -> new OffsetAndMetadata(offsets.get(name))));
        admin.alterConsumerGroupOffsets(group, wanted).all().get();
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics alter orders retention.ms=3d            | at most 14 of 20 records | them: late-orders (12 records).
            topics alter orders retention.ms=168           | at most 20 of 20 records | them: late-orders (18 records).
            topics alter orders retention.ms=20d           | orders, the new retention deletes no record now | --force
            topics alter orders --unset retention.ms       | at most 10 of 20 records | them: late-orders (8 records).
            topics alter orders retention.bytes=4500       | up to about 12 of 20     | them: late-orders (10 records).
            topics alter orders retention.bytes=1GB        | deletes no record now    | --force
            topics alter table cleanup.policy=delete       | at most 10 of 20 records | No group that you may see
            topics alter table retention.ms=168            | deletes no record now    | --force
            __guard configs --alter --topic orders --add-config retention.ms=168 | at most 20 of 20 | late-orders (18
            __guard configs --alter --topic orders --delete-config retention.ms  | at most 10 of 20 | late-orders (8
            __guard configs --alter --broker-defaults --add-config log.retention.ms=43200000 | with this default | at most 10 of 20
            topics empty orders                            | at most 20 of 20 records | them: late-orders (18 records).
            topics empty table --force                     | cannot be emptied        | cleanup.policy=compact
            topics empty orders safe --force               | cannot be emptied        | first set that to false
            topics empty __consumer_offsets --force        | state of the cluster     | does not empty
            topics alter safe retention.ms=1d --force      | safe is protected        | in a change of its own
            """)
    void aRefusedCommandSaysWhatItWouldDelete(String line, String first, String second) {
        assertThat(user.run(1, line)).contains(first, second);
    }

    @Test
    void aSizeTellsTheDateOfTheLastRecordThatGoes() {
        assertThat(user.run(0, "topics alter orders retention.bytes=4500 --dry-run"))
                .contains("written up to about " + shown(START_MS - 9 * DAY_MS / 2));
    }

    @Test
    void aLongerRetentionGetsNoCount() {
        assertThat(user.run(0, "topics alter orders retention.ms=40d --dry-run"))
                .doesNotContain("deletes");
    }

    @Test
    void applyCountsEachTopic() {
        String file = """
                apiVersion: kafka.strimzi.io/v1
                kind: KafkaTopic
                metadata: {name: orders}
                spec: {config: {}}
                ---
                apiVersion: kafka.strimzi.io/v1
                kind: KafkaTopic
                metadata: {name: safe}
                spec: {config: {retention.ms: 3d}}
                """;
        CommandRun run = CommandRun.of(
                (out, err) -> new ApplyProgram(new ByteArrayInputStream(file.getBytes(UTF_8)), out, err),
                "apply",
                "-f",
                "-",
                "--force",
                user.connection().getFirst());

        assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
        assertThat(run.out()).contains("orders, the new retention deletes at most 10 of 20", "Nothing was changed");
        assertThat(run.err()).contains("safe is protected from deletion");
    }

    @Test
    void aTopicIsEmptiedOnlyByForce() {
        String counted = "at most 20 of 20 records, written up to about " + shown(START_MS - DAY_MS / 2);
        assertThat(user.run(1, "topics empty doomed")).contains(counted, "this needs --force");
        assertThat(user.run(0, "topics empty doomed --dry-run --force")).contains(counted, "Would empty");

        assertThat(user.run(0, "topics empty doomed --force")).contains(counted, "Emptied the topic doomed");

        assertThat(user.run(0, "topics empty doomed")).contains("deletes no record now");
    }

    @Test
    void aProtectedTopicRefusesKafkasAdminToo() {
        var lower = new AlterConfigOp(new ConfigEntry("retention.ms", "168"), AlterConfigOp.OpType.SET);
        var result = admin.incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "safe"), List.of(lower)));

        assertThatThrownBy(() -> result.all().get())
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("ottla.deletion.protection.enabled=false");
    }

    private static String shown(long timeMs) {
        return Times.shown(timeMs, ZoneId.systemDefault());
    }
}
