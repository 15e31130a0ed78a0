package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The short forms of {@code ottla groups}. Kafka's client sets and checks the offsets. */
@Timeout(120)
class GroupFormsTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final long HOUR_MS = 3_600_000;

    private static Ottla broker;
    private static ShortFormUser user;
    private static Admin admin;

    /** Each partition has the offsets 0 to 9, from ten hours ago to one hour ago. The first has lost two records. */
    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("offsets.topic.num.partitions", "2")
                .build());
        user = ShortFormUser.at(broker.endpoints().getFirst());
        user.run(0, "topics create orders other -p 2");
        Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers());
        admin = Admin.create(client);
        long nowMs = System.currentTimeMillis();
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int record = 0; record < 20; record++) {
                producer.send(new ProducerRecord<>(
                                "orders", record % 2, nowMs - (10 - record / 2) * HOUR_MS, "key", "value"))
                        .get();
            }
        }
        admin.deleteRecords(Map.of(FIRST, RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static void commitFourAndSix(String group) throws Exception {
        admin.alterConsumerGroupOffsets(
                        group, Map.of(FIRST, new OffsetAndMetadata(4), SECOND, new OffsetAndMetadata(6)))
                .all()
                .get();
    }

    private static List<Long> offsetsOf(String group) throws Exception {
        var offsets = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
        return Stream.of(FIRST, SECOND)
                .filter(offsets::containsKey)
                .map(name -> offsets.get(name).offset())
                .toList();
    }

    @Test
    void aGroupIsListedAndDescribedWithItsLag() throws Exception {
        commitFourAndSix("shown");

        assertThat(user.run(0, "groups list")).containsPattern("\nshown +classic +Empty +10 ");
        assertThat(user.run(0, "groups list --json"))
                .contains("\"name\":\"shown\",\"type\":\"classic\",\"state\":\"Empty\",\"coordinator\":1,\"lag\":10,");
        assertThat(user.run(0, "groups describe shown"))
                .startsWith("Group shown, classic, Empty, 0 members, lag 10\n")
                .containsPattern("\norders +1 +6 +10 +4 +-\n");
        assertThat(user.run(0, "groups describe shown --json"))
                .contains("\"partition\":0,\"offset\":4,\"endOffset\":10,\"lag\":6}");
    }

    @ParameterizedTest
    @CsvSource({
        "--to earliest,                        2,  0,  reads up to 8 records again",
        "--to latest,                          10, 10, skips up to 10 records",
        "--to 5h30m,                           5,  5,  skips up to 1 record; it reads up to 1 record again",
        "--to 10m,                             10, 10, 'no record is that new in orders-0, orders-1'",
        "--to 2d,                              2,  0,  may have been deleted from orders-0",
        "--shift -3,                           2,  3,  the shift stops at an end of the log in orders-0",
        "--offset 1 --force,                   2,  1,  the offset 1 is outside orders-0",
        "--shift 1 --topic orders --partition 1, 4, 7, in 1 partition; it skips up to 1 record"
    })
    void aResetMovesTheOffsetsAndSaysItsEffect(String options, long first, long second, String effect)
            throws Exception {
        commitFourAndSix("moved");

        assertThat(user.run(0, "groups reset moved --dry-run " + options)).contains("Would reset", effect);
        assertThat(offsetsOf("moved")).containsExactly(4L, 6L);

        assertThat(user.run(0, "groups reset moved " + options)).contains("Reset the group moved", effect);
        assertThat(offsetsOf("moved")).containsExactly(first, second);
    }

    @Test
    void aStreamsApplicationRereadsItsRepartitionTopicsOnlyByForce() throws Exception {
        var own = new TopicPartition("app-counts-repartition", 0);
        user.run(0, "topics create " + own.topic());
        Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(own.topic(), "value")).get();
        }
        commitFourAndSix("app");
        admin.alterConsumerGroupOffsets("app", Map.of(own, new OffsetAndMetadata(1)))
                .all()
                .get();

        assertThat(user.run(1, "groups reset app --to earliest")).contains(own.toString(), "without --topic", "twice");
        assertThat(offsetsOf("app")).containsExactly(4L, 6L);

        user.run(0, "groups reset app --to latest");
        user.run(0, "groups reset app --to earliest --topic orders");
        assertThat(offsetsOf("app")).containsExactly(2L, 0L);
    }

    @Test
    void theJsonOfAResetHasTheFormerOffsets() throws Exception {
        commitFourAndSix("scripted");

        assertThat(user.run(0, "groups reset scripted --to latest --json"))
                .contains(
                        "\"partition\":0,\"from\":4,\"to\":10,\"lag\":0}",
                        "\"applied\":true",
                        "\"action\":\"reset-offsets\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aGroupWithMembersIsDescribedButNeverChanged(String protocol) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "group.id",
                protocol,
                "group.protocol",
                protocol,
                "client.id",
                "reader",
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(50));
            }

            assertThat(user.run(0, "groups describe " + protocol))
                    .containsPattern("\norders +0 +- +- +- +reader at 127.0.0.1\n")
                    .contains("1 member");
            assertThat(user.run(1, "groups reset " + protocol + " --topic orders --to latest --force"))
                    .contains("stop its consumers first");
            assertThat(user.run(1, "groups delete " + protocol + " --force")).contains("stop its consumers first");
            assertThat(offsetsOf(protocol)).isEmpty();
        }
    }

    @Test
    void aGroupWithOffsetsIsDeletedOnlyByForce() throws Exception {
        commitFourAndSix("doomed");

        assertThat(user.run(1, "groups delete doomed")).contains("loses its offsets in 2 partitions", "--force");
        assertThat(user.run(1, "groups delete doomed missing --force")).contains("there is no group missing");
        assertThat(user.run(0, "groups delete doomed --force --dry-run")).contains("Would delete");
        assertThat(offsetsOf("doomed")).containsExactly(4L, 6L);

        assertThat(user.run(0, "groups delete doomed --force --json")).contains("\"action\":\"delete-group\"");
        assertThat(user.run(0, "groups list")).doesNotContain("doomed");
    }

    @ParameterizedTest
    @CsvSource({
        "2, reset kept,                          exactly one of --to",
        "2, reset kept earliest,                 exactly one group",
        "2, reset kept --to latest --shift 1,    exactly one of --to",
        "2, reset kept --to 100,                 write --offset 100",
        "2, reset kept --to -5,                  'write --shift -5, or a time'",
        "2, reset kept --to 1896100200,          --to @1896100200",
        "1, reset kept --to 2200-01-31,          'is in the future, so the group skips all records'",
        "2, reset kept --to soon,                is no time",
        "2, reset kept --offset -1,              is no offset",
        "2, reset kept --to latest --partition 0, --partition needs --topic",
        "2, reset kept --to latest --topic=,     --topic needs a name",
        "2, delete,                              name at least one group",
        "1, reset kept --offset 11,              'the offset 11 is outside orders-0, orders-1'",
        "1, reset kept --to latest --topic odrers, odrers",
        "1, reset kept --to latest --topic orders --partition 2, orders has no partition 2",
        "1, reset kept --shift 1 --topic other,  has no offsets here",
        "1, reset kpet --to latest --topic orders, there is no group kpet",
        "1, describe kpet,                       there is no group 'kpet'"
    })
    void aMistakeIsNamedAndChangesNothing(int exitCode, String line, String message) throws Exception {
        commitFourAndSix("kept");

        assertThat(user.run(exitCode, "groups " + line)).contains(message);
        assertThat(offsetsOf("kept")).containsExactly(4L, 6L);
    }
}
