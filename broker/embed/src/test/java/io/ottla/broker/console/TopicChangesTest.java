package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the console empties and enlarges a topic exactly as its preview says. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopicChangesTest {
    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole().set(Writes.KEY, "all").build());
        user = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void emptyingKeepsWhatArrivesAfterThePreview() throws Exception {
        user.createTopic("full", 2);
        user.produce("full", 0, "early");
        user.produce("full", 1, "early");
        var plan = user.preview("topics/full/emptying", "{}");
        user.produce("full", 1, "late");

        assertAnswer(user.get("/api/topics/full/messages"), 200, "'searched':3");
        assertAnswer(user.apply("topics/full/emptying", plan.body()), 200, "'recordCount':2");
        assertThat(user.get("/api/topics/full/messages").body())
                .contains("late")
                .doesNotContain("early");
    }

    @Test
    void aLowerRetentionCountsItsRecords() throws Exception {
        String settings = "topics/brief/settings";
        user.createTopic("brief", 1);
        user.produce("brief", 0, "only");

        assertThat(user.preview(settings, "{'name':'retention.ms','value':'30d'}")
                        .body())
                .doesNotContain("loss");
        assertAnswer(user.preview(settings, "{'name':'retention.ms','value':'1d'}"), 200, "'none':true");
        var plan = user.preview(settings, "{'name':'retention.bytes','value':'0'}");
        assertAnswer(plan, 200, "1 of 1 record");
        assertAnswer(user.apply(settings, plan.body()), 200, "'value':'0'");
    }

    @Test
    void aNewTopicsRetentionWithoutAUnitGetsAWarning() throws Exception {
        var plan = user.preview("topics", "{'name':'week','settings':{'retention.ms':'168'}}");
        var withUnit = user.preview("topics", "{'name':'week','settings':{'retention.ms':'30s'}}");

        assertAnswer(plan, 200, "the last 168 milliseconds");
        assertThat(withUnit.body()).doesNotContain("warnings");
        assertAnswer(user.apply("topics", plan.body()), 200, "'name':'week'");
    }

    @Test
    void anEmptyTopicsRetentionWithoutAUnitGetsAWarning() throws Exception {
        String settings = "topics/fresh/settings";
        user.createTopic("fresh", 1);

        var plan = user.preview(settings, "{'name':'retention.ms','value':'168'}");

        assertAnswer(plan, 200, "the last 168 milliseconds");
        assertAnswer(user.apply(settings, plan.body()), 200, "'value':'168'");
    }

    @Test
    void aDefaultRetentionWithoutAUnitGetsAWarning() throws Exception {
        // The shared broker may have a protected topic, and then refuses a lower default.
        try (Ottla empty =
                Ottla.start(ActionsTest.withConsole().set(Writes.KEY, "all").build())) {
            ConsoleUser operator = ConsoleUser.of(empty);

            var ofAll = operator.preview("brokers/all/settings", "{'name':'log.retention.ms','value':'168'}");
            var ofOne = operator.preview("brokers/1/settings", "{'name':'log.retention.bytes','value':'10'}");

            assertAnswer(ofAll, 200, "log.retention.ms=168 keeps only");
            assertAnswer(ofOne, 200, "log.retention.bytes=10 keeps only");
        }
    }

    @ParameterizedTest
    @CsvSource({"cleanup.policy, compact", "ottla.deletion.protection.enabled, true"})
    void aSettingThatKeepsTheMessagesIsNamed(String key, String value) throws Exception {
        String emptying = "topics/" + value + "/emptying";
        user.change("topics", "{'name':'" + value + "','settings':{'" + key + "':'" + value + "'}}");
        user.await("/api/topics/" + value + "/search", "'problems':[]");

        assertAnswer(user.preview(emptying, "{}"), 422, key + "=" + value);
    }

    @ParameterizedTest
    @CsvSource({
        "topics, ottla.deletion.protection.enabled, false, true",
        "topics, ottla.delivery.delay.ms, 0, 500",
        "groups, ottla.share.order, none, key"
    })
    void aKeyThatKafkaLacksIsSetForTheFirstTime(String kind, String key, String before, String value) throws Exception {
        user.createTopic(key, 1);
        String settings = kind + "/" + key + "/settings";
        assertThat(user.get("/api/" + settings + "?changeable").body())
                .contains(key)
                .doesNotContain("ottla.mirror.");
        assertThat(user.get("/api/" + settings).body()).doesNotContain(key);

        String setting = "'name':'" + key + "','value':'" + value + "'";
        String plan = user.preview(settings, "{" + setting + "}").body();

        assertAnswer(user.apply(settings, plan), 200, "'before':'" + before + "'");
        user.await("/api/" + settings, setting);
    }

    @ParameterizedTest
    @CsvSource({
        "topics, ottla.acks.all.flush.enable, true, false",
        "groups, ottla.share.dead.letters.enable, true, false",
        "groups, ottla.share.retry.backoff.ms, 2000, 0"
    })
    void aKeyWithoutItsOwnValueShowsThatOfTheBroker(String kind, String key, String before, String value)
            throws Exception {
        var withSafeDefaults = ActionsTest.withConsole().set(Writes.KEY, "all").set("ottla.defaults", "ottla");
        try (Ottla safe = Ottla.start(withSafeDefaults.build())) {
            ConsoleUser owner = ConsoleUser.of(safe);
            owner.createTopic("paid", 1);
            String settings = kind + "/paid/settings";
            String named = "'name':'" + key + "','value':'";

            assertAnswer(owner.get("/api/" + settings + "?changeable"), 200, named + before + "'");
            var plan = owner.preview(settings, "{" + named + value + "'}");
            assertAnswer(owner.apply(settings, plan.body()), 200, "'before':'" + before + "'");
        }
    }

    @Test
    void partitionsAreAddedOnce() throws Exception {
        user.createTopic("narrow", 2);
        String plan =
                user.preview("topics/narrow/partitions", "{'partitions':5}").body();

        assertAnswer(user.apply("topics/narrow/partitions", plan), 200, "'before':2,'partitions':5");
        assertAnswer(user.apply("topics/narrow/partitions", plan), 422, "5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"emptying|{}", "partitions|{'partitions':9}"})
    void internalTopicsAndThoseWithAnotherIdStay(String change, String wish) throws Exception {
        String action = "topics/" + change + "/" + change;
        user.createTopic(change, 1);
        String plan = user.preview(action, wish).body().replace("\"id\":\"", "\"id\":\"former");

        assertAnswer(user.apply(action, plan), 409, "created again");
        assertAnswer(user.preview("topics/__consumer_offsets/" + change, wish), 400, "is internal");
    }
}
