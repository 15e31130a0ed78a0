package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The short forms on a broker without an authorizer and without logins. */
@Timeout(60)
class TopicFormsTest {
    private static Ottla broker;
    private static ShortFormUser user;

    @BeforeAll
    static void start() {
        broker = Ottla.start(
                Settings.builder().temporaryData().listen("127.0.0.1", 0).build());
        user = ShortFormUser.at(broker.endpoints().getFirst());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void aCreatedTopicIsListedAndDescribed() {
        assertThat(user.run(0, "topics create orders -p 2 cleanup.policy=compact,delete"))
                .isEqualTo("Created the topic orders with 2 partitions of 1 replica\n");

        assertThat(user.run(0, "topics list")).containsPattern("\norders +2 +1 +in sync +0 KiB +none in .*\n");
        assertThat(user.run(0, "topics describe orders"))
                .contains("\n  cleanup.policy=compact,delete\n")
                .endsWith("1          1       1         1        0             0\n");
        assertThat(user.run(0, "topics describe orders --json")).contains("\"startOffset\":0,\"endOffset\":0}");
    }

    @Test
    void oneRefusedTopicKeepsTheOthersFromBeingCreated() {
        user.run(0, "topics create first");

        assertThat(user.run(1, "topics create second first")).contains("already exists");
        assertThat(user.run(1, "topics describe second")).contains("there is no topic second");
        assertThat(user.run(0, "topics create second first --if-not-exists"))
                .contains("Created the topic second", "first exists");
    }

    @Test
    void aTopicThatExistsMustBeAsAskedFor() {
        user.run(0, "topics create prices");

        assertThat(user.run(1, "topics create prices spare -p 6 cleanup.policy=compact --if-not-exists"))
                .contains("1 partition, not 6", "cleanup.policy=delete, not compact");
        user.run(1, "topics describe spare");
        assertThat(user.run(1, "topics create prices -r 3 --if-not-exists")).contains("1 replica, not 3");
        user.run(0, "topics create prices -p 1 cleanup.policy=delete segment.ms=7d --if-not-exists");
    }

    @Test
    void policiesMayComeInAnyOrder() {
        user.run(0, "topics create both cleanup.policy=compact,delete");

        user.run(0, "topics create both cleanup.policy=delete,compact --if-not-exists");
    }

    @Test
    void anInheritedFsyncCounts() {
        try (Ottla safe = Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("ottla.defaults", "ottla")
                .build())) {
            ShortFormUser owner = ShortFormUser.at(safe.endpoints().getFirst());
            owner.run(0, "topics create paid");

            assertThat(owner.run(1, "topics alter paid ottla.acks.all.flush.enable=false"))
                    .contains("from true to false", "--force");
            owner.run(0, "topics create paid ottla.acks.all.flush.enable=true --if-not-exists");
            owner.run(1, "topics create paid ottla.acks.all.flush.enable=false --if-not-exists");
        }
    }

    @ParameterizedTest
    @CsvSource({"retention.ms=168", "retention.ms=0", "retention.ms=604800", "retention.bytes=10"})
    void aRetentionThatSeemsToLackItsUnitNeedsForce(String setting) {
        String create = "topics create brief-" + setting.replace('=', '-') + " " + setting;

        assertThat(user.run(1, create)).contains(setting + " keeps only", "this needs --force");
        user.run(0, create + " --force");
    }

    @Test
    void aShortRetentionIsTakenIfItIsClearlyMeant() {
        user.run(0, "topics create with-unit retention.ms=5s retention.bytes=10kB");
        user.run(0, "topics create whole-minutes retention.ms=600000 retention.bytes=-1");
    }

    @Test
    void aTopicWithRecordsIsDeletedOnlyByForce() throws Exception {
        user.run(0, "topics create full empty");
        Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("full", "value")).get();
        }

        assertThat(user.run(1, "topics delete empty full")).contains("full loses up to 1 record; this needs --force");
        assertThat(user.run(0, "topics delete empty --json")).contains("\"action\":\"delete-topic\"");
        user.run(0, "topics delete full --force");
        assertThat(user.run(0, "topics list")).doesNotContain("full", "empty");
    }

    @Test
    void timesAndSizesMayHaveUnits() {
        user.run(
                0,
                "topics create units retention.ms=7d segment.bytes=100MiB segment.ms=1h30m retention.bytes=unlimited");

        assertThat(user.run(0, "topics describe units"))
                .contains(
                        "retention.ms=604800000\n",
                        "segment.bytes=104857600\n",
                        "segment.ms=5400000\n",
                        "retention.bytes=-1\n");
    }

    @ParameterizedTest
    @CsvSource({
        "capital, retention.ms,          7D,           604800000",
        "long,    retention.ms,          2592000000ms, 2592000000",
        "no-lag,  min.compaction.lag.ms, 0s,           0",
        "no-size, retention.bytes,       0GB,          0"
    })
    void aValueWithOneMeaningIsTaken(String topic, String key, String typed, long stored) {
        user.run(0, "topics create " + topic + " " + key + "=" + typed);

        assertThat(user.run(0, "topics describe " + topic)).contains(key + "=" + stored + "\n");
    }

    @Test
    void aNameMayFollowASetting() {
        assertThat(user.run(0, "topics create 4g retention.ms=60000 minor 5g")).contains("4g", "minor", "5g");
    }

    @Test
    void theAddressComesFromTheClientsFileUnlessAnOptionGivesOne(@TempDir Path folder) throws IOException {
        user.run(0, "topics create addressed");
        String saved = Character.toString(0xfeff) + "bootstrap.servers = "
                + broker.bootstrapServers().replace(":", "\\:") + " \r\n";
        Path file = Files.writeString(folder.resolve("client.properties"), saved);
        Path wrong = Files.writeString(folder.resolve("wrong.properties"), "bootstrap.servers=127.0.0.1:no-port");
        var withoutAddress = new ShortFormUser(List.of());

        assertThat(withoutAddress.run(2, "topics list --command-config " + wrong))
                .contains("bootstrap.servers", "no-port");
        assertThat(withoutAddress.run(0, "topics list --command-config " + file))
                .contains("addressed");
        assertThat(user.run(0, "topics list --command-config " + wrong)).contains("addressed");
    }

    @ParameterizedTest
    @CsvSource({
        "2, topics create a=1,                     name at least one topic",
        "2, topics create a/b,                     Topic name is invalid",
        "2, topics create a -r 65537,              not a whole number from 1 to 32767",
        "2, topics create a 6,                     write -p 6",
        "2, topics create a cleanup.policy compact, cleanup.policy looks like a setting",
        "2, topics create a min-insync-replicas,   looks like a setting",
        "2, topics create a retention 7d,          7d looks like a value",
        "2, topics create a cleanup.policy= delete, delete looks like a value",
        "2, topics create a retention.ms=7 days,   days looks like a value",
        "2, topics create a retention.ms=30 min,   min looks like a value",
        "2, topics create a retention.ms=1 Year,   Year looks like a value",
        "2, topics create a retention.bytes=10 G,  G looks like a value",
        "2, topics create a retention.ms=1h 30min, 30min looks like a value",
        "2, topics create a retention.ms=0x,       retention.ms: '0x' is no duration",
        "2, topics create a retention.ms=1H30M,    retention.ms: '1H30M' is no duration",
        "2, topics create a retention.ms=7M,       retention.ms: '7M' is no duration",
        "2, topics create a retention.bytes=10G,   50MB or 1.5GiB",
        "2, topics create a b=1 b=2,               given twice",
        "2, topics delete a --dry-run,             --dry-run",
        "2, acls grant ann --read a --deny,        --deny",
        "2, topics craete a,                       did you mean create?",
        "1, topics create a retention=1,           retention",
        "1, acls grant ann --read a,               the cluster has no authorizer",
        "1, acls list,                             the cluster has no authorizer",
        "2, acls grant ann,                        name a right",
        "2, acls grant ann --read *a,              no topic can match",
        "2, acls revoke ann --all --read a,        does not go with",
        "2, users add ann,                         --password-file",
        "2, users add ann hush,                    exactly one user",
        "2, users add ann -p hush,                 can see a command line",
        "2, users add ann --password-file -,       the password is empty",
        "2, users add ann --password-file missing, no such file",
        "1, users remove nobody,                   there is no user nobody"
    })
    void aMistakeIsNamed(int exitCode, String line, String message) {
        assertThat(user.run(exitCode, line)).contains(message).doesNotContain("hush");
    }
}
