package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ottla topics alter} changes only what it is told to, and does harm only by force. */
@Timeout(60)
class AlterTopicTest {
    private static Ottla broker;
    private static ShortFormUser user;

    @BeforeAll
    static void start() {
        broker = Ottla.start(
                Settings.builder().temporaryData().listen("127.0.0.1", 0).build());
        user = ShortFormUser.at(broker.endpoints().getFirst());
        user.run(0, "topics create plain _schemas -p 2");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void otherSettingsStay() {
        user.run(0, "topics create kept segment.ms=1h compression.type=zstd");

        assertThat(user.run(0, "topics alter kept retention.ms=30d --unset compression.type"))
                .isEqualTo("Changed the topic kept: reset compression.type (was zstd), retention.ms=2592000000\n");

        assertThat(user.run(0, "topics describe kept"))
                .contains("segment.ms=3600000", "retention.ms=2592000000")
                .doesNotContain("zstd");
        assertThat(user.run(0, "topics alter kept retention.ms=720h")).contains("nothing to change");
    }

    @ParameterizedTest
    @CsvSource({
        "shorter, retention.ms=1d,        'retention.ms goes from 2592000000 to 86400000, which may delete records'",
        "default, --unset retention.ms,   'retention.ms goes from 2592000000 to 604800000, which may delete records'",
        "smaller, retention.bytes=10GB,   'retention.bytes goes from -1 to 10000000000, which may delete records'",
        "policy,  cleanup.policy=compact, changes the records that are kept",
        "wider,   --partitions 3,         more partitions move keys"
    })
    void aHarmNeedsForce(String topic, String change, String harm) {
        user.run(0, "topics create " + topic + " retention.ms=30d");
        String before = user.run(0, "topics describe " + topic);
        String command = "topics alter " + topic + " " + change;

        assertThat(user.run(1, command + " segment.ms=2h")).contains(harm, "this needs --force");
        assertThat(user.run(0, command + " --dry-run --json")).contains(harm, "\"applied\":false", "Would ");
        user.run(0, command + " --dry-run --force");
        assertThat(user.run(0, "topics describe " + topic)).isEqualTo(before);

        assertThat(user.run(0, command + " --force --json")).contains(harm, "\"applied\":true");
        assertThat(user.run(0, "topics describe " + topic)).isNotEqualTo(before);
    }

    @Test
    void oneRefusedTopicKeepsTheOthersAsTheyAre() {
        user.run(0, "topics create narrow");
        user.run(0, "topics create wide -p 4");

        assertThat(user.run(1, "topics alter narrow wide -p 3 --force"))
                .contains("wide has 4 partitions, and cannot shrink to 3");

        assertThat(user.run(0, "topics list")).containsPattern("\nnarrow +1 ");
    }

    @ParameterizedTest
    @CsvSource({
        "2, plain,                               name a change",
        "2, plain retention.ms 7d,               looks like a setting",
        "2, plain segment.ms=1h --unset segment.ms, given twice",
        "1, missing segment.ms=1h,               there is no topic missing",
        "1, plain retention=7d --force,          retention",
        "1, plain compression.type=rar,          rar",
        "1, plain --unset retention.mss,         has no setting retention.mss",
        "1, plain leader.replication.throttled.replicas=*, left to moves and mirrors",
        "1, _schemas -p 3 --force,               holds state of the cluster itself"
    })
    void aMistakeIsNamed(int exitCode, String line, String message) {
        assertThat(user.run(exitCode, "topics alter " + line)).contains(message).doesNotContain("Changed", "Grew");
    }
}
