package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The console lists and replays letters with the rights of its user. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplayRightsTest {
    private Ottla broker;
    private ConsoleUser admin;

    /** Has the rights that the manual names, for the target {@code jobs}. May read {@code wages}. */
    private ConsoleUser alice;

    /** May read the letters and write to {@code jobs}, but has no right to the progress. */
    private ConsoleUser bob;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=pw user_alice=pw user_bob=pw;")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("transaction.state.log.num.partitions", "1")
                .set("ottla.bin.retention.ms", "3600000")
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "admin")
                .build());
        admin = ConsoleUser.of(broker, "admin", "pw");
        alice = ConsoleUser.of(broker, "alice", "pw");
        bob = ConsoleUser.of(broker, "bob", "pw");
        String acls = Stream.of(
                        "alice READ TOPIC dead",
                        "alice WRITE TOPIC jobs",
                        "alice READ TOPIC wages",
                        "alice CREATE TOPIC ottla-replay.dead",
                        "alice READ TOPIC ottla-replay.dead",
                        "alice WRITE TOPIC ottla-replay.dead",
                        "alice WRITE TRANSACTIONAL_ID ottla-replay.dead",
                        "alice READ TOPIC undeleted",
                        "alice READ TOPIC ottla-replay.undeleted",
                        "bob READ TOPIC dead",
                        "bob WRITE TOPIC jobs")
                .map(acl -> "{'principal':'User:%s','operation':'%s','kind':'%s','resource':'%s'}"
                        .formatted((Object[]) acl.split(" ", -1)))
                .collect(Collectors.joining(","));
        admin.change("acls", "{'add':[" + acls + "]}");
        for (String topic : List.of("dead", "jobs", "wages")) {
            admin.createTopic(topic, 1);
        }
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private String addLetter(String source, String error) throws Exception {
        String headers = SendBackTest.headers(source, "0", "999") + "&header=__dlq.errors.message:" + error;
        return SendBackTest.offsetIn(admin.post("/api/topics/dead/messages?" + headers, "copy"));
    }

    private String planOf(String error, String sources) throws Exception {
        String preview =
                admin.preview("topics/dead/replay", "{'error':'" + error + "'}").body();
        return preview.replaceFirst(
                ".*(\"id\":.*),\"applied.*", "{$1,'error':'" + error + "','sources':[" + sources + "]}");
    }

    @Test
    void aReplayWritesOnlyWhereItsUserMayAndHasConfirmed() throws Exception {
        addLetter("jobs", "early");
        addLetter("wages", "early");
        String unconfirmed = planOf("early", "");
        String plan = planOf("early", "'jobs','wages'");
        addLetter("jobs", "early-but-after-the-preview");

        assertThat(alice.apply("topics/dead/replay", unconfirmed).body()).contains("\"routes\":[]", "not confirmed");
        assertThat(bob.apply("topics/dead/replay", plan).statusCode()).isEqualTo(403);
        assertThat(alice.apply("topics/dead/replay", plan).body())
                .contains("\"target\":\"jobs\",\"count\":1}]", "you may not write to wages");
    }

    @Test
    void aUserWithoutRightsToTheProgressStillListsAndSendsBack() throws Exception {
        String offset = addLetter("jobs", "single");

        assertThat(bob.get("/api/topics/dead/letters").body()).contains("single", "all letters count as waiting");
        assertThat(bob.post("/api/topics/dead/messages?once&back=0:" + offset, "")
                        .body())
                .contains("\"offset\"", "not marked as replayed");
    }

    /** Only the topic's settings tell where the progress of its earlier replays lies. */
    @Test
    void aReplayOfAnUndeletedTopicNeedsTheRightToSeeItsSettings() throws Exception {
        admin.createTopic("undeleted", 1);
        admin.produce("undeleted", 0, "letter");
        admin.change("topics/undeleted/deletion", "{}");
        admin.await("/api/bin?find=undeleted", "'recordCount':1");
        admin.change("bin/undeleted/undelete", "{}");

        assertThat(alice.preview("topics/undeleted/replay", "{}").body()).contains("DescribeConfigs");
        assertThat(alice.get("/api/topics/undeleted/letters").body())
                .contains("all letters count as waiting", "DescribeConfigs");
    }

    @Test
    void theErrorsOfATopicNeedTheRightToReadIt() throws Exception {
        assertThat(bob.get("/api/topics/jobs/letters").statusCode()).isEqualTo(403);
    }

    @Test
    void aPreviewAsksForNoSettingsThatItsUserMayNotSee() throws Exception {
        addLetter("jobs", "quiet");

        try (LogLines refusals = new LogLines("kafka.authorizer.logger")) {
            assertThat(alice.preview("topics/dead/replay", "{'error':'quiet'}").body())
                    .contains("\"target\":\"jobs\"");
            assertThat(refusals.everything()).doesNotContain("DESCRIBE_CONFIGS on TOPIC");
        }
    }
}
