package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The options of Kafka's tools get the guards of the short forms. */
@Timeout(120)
class GuardedToolsTest {
    private static Ottla broker;
    private static ShortFormUser user;

    /** Of the two similar topics, only orders-eu has a record. */
    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("offsets.topic.num.partitions", "1")
                .build());
        user = ShortFormUser.at(broker.endpoints().getFirst());
        user.run(0, "topics create orders.eu orders-eu");
        user.run(0, "topics create retries ottla.delivery.delay.ms=1h");
        Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(client)) {
            producer.send(new ProducerRecord<>("orders-eu", "value")).get();
            producer.send(new ProducerRecord<>("retries", "value")).get();
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("orders-eu", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                            setting("share.isolation.level", "read_committed"),
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            setting("log.retention.ms", "2592000000")))
                    .all()
                    .get();
        }
        // The command returns when the broker has applied all earlier changes.
        user.run(0, "topics create last");
    }

    private static List<AlterConfigOp> setting(String key, String value) {
        return List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics --delete --topic orders-eu                                   | loses up to 1 record
            topics --delete --topic retries                                     | not yet due
            topics -delete -topic=orders.*                                      | orders-eu loses
            topics --delete --topic orders.eu,orders-eu                         | orders-eu loses
            topics --alter --topic orders.eu --partitions 2                     | move keys
            topics --create --topic new --config retention.ms=168               | 168 milliseconds
            configs --alter --topic orders.eu --add-config retention.ms=168     | may delete records
            configs --alter --entity-type topics --entity-name orders.eu --add-config segment.ms=5,cleanup.policy=[compact,delete] | to compact,delete
            configs --alter --broker-defaults --add-config log.retention.ms=168 | in all topics
            configs --alter --entity-type brokers --entity-default --delete-config log.retention.ms | from 2592000000 to 604800000
            configs --alter --broker 1 --add-config unclean.leader.election.enable=true | may lose records
            configs --alter --group workers --add-config share.isolation.level=read_uncommitted | aborted records
            groups --delete --group billing                                     | loses its offsets
            groups --delete --all-groups                                        | billing loses its offsets
            groups --delete-offsets --group billing --topic orders-eu           | loses its offsets in orders-eu
            groups --reset-offsets --group billing --topic orders-eu:0 --to-offset 99 --execute | is outside orders-eu-0
            groups --reset-offsets --group billing --all-topics --to-datetime 2999-01-01T00:00:00.000 --execute | in the future
            """)
    void aHarmNeedsForce(String line, String harm) {
        assertThat(user.run(1, "__guard " + line)).contains(harm, "this needs --force");
        assertThat(user.run(0, "__guard " + line + " --force")).contains(harm);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics --delete --topic __consumer_offsets --force                  | state of the cluster
            topics --alter --topic __consumer.* --partitions 9 --force          | state of the cluster
            topics --create --topic last --partitions 6 --config cleanup.policy=compact --if-not-exists | 1 partition, not 6; cleanup.policy=delete, not compact
            topics --alter --topic last --partitions many                       | wrong value
            groups --reset-offsets --group nobody --all-topics --to-latest --execute | there is no group
            groups --delete --group nobody                                      | there is no group
            """)
    void aProblemEndsTheCommand(String line, String problem) {
        assertThat(user.run(1, "__guard " + line)).contains(problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics --delete --topic orders.eu",
                "topics --delete --topic gone --if-exists",
                "topics --create --topic last --replica-assignment 1 --if-not-exists",
                "topics --create --topic --force --config retention.ms=86400000",
                "configs --alter --topic orders-eu --add-config retention.ms=-1,leader.replication.throttled.replicas=*",
                "configs --alter --broker-defaults --add-config log.flush.interval.messages=1",
                "configs --alter --entity-type users --entity-name shop --add-config producer_byte_rate=5",
                "groups --reset-offsets --group billing --all-topics --to-earliest --execute",
                "groups --reset-offsets --group new --topic last --to-offset 0 --execute"
            })
    void aHarmlessChangePassesInSilence(String line) {
        assertThat(user.run(0, "__guard " + line)).isEmpty();
    }

    @Test
    void aNameIsNoPatternInAListing() {
        assertThat(user.run(0, "topics --json --describe --topic orders.eu")).doesNotContain("orders-eu");
        assertThat(user.run(0, "topics --json --list --topic orders.*")).contains("orders-eu", "orders.eu");
    }
}
