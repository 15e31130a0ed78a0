package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.console.action.Actions;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.net.LogLines;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the creation of topics and the change of settings, and the switch for all changes. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ActionsTest {
    private Ottla broker;
    private ConsoleUser user;

    static Settings.Builder withConsole() {
        return Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", ":0")
                .set("offsets.topic.num.partitions", "1");
    }

    static void assertAnswer(HttpResponse<String> answer, int status, String text) {
        assertThat(answer.body().replace('"', '\'')).contains(text);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    }

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(
                withConsole().set(Writes.KEY, "all").set("num.partitions", "3").build());
        user = ConsoleUser.of(broker);
        user.apply("topics", "{'name':'t'}");
        user.await("/api/topics/t/settings", "'settings'");
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void actionsAreOffByDefault() throws Exception {
        try (Ottla other =
                Ottla.start(withConsole().set("ottla.schemas.listener", ":0").build())) {
            ConsoleUser viewer = ConsoleUser.of(other);
            for (String action : List.of(
                    "topics",
                    "topics/t/deletion",
                    "topics/t/emptying",
                    "bin/t/undelete",
                    "bin/t/purge",
                    "topics/t/partitions",
                    "subjects",
                    "topics/t/settings",
                    "brokers/1/settings",
                    "groups/g/offsets",
                    "groups/g/deletion")) {
                assertAnswer(viewer.apply(action, "{'name':'t'}"), 403, "ottla.console.writes=all");
            }
            assertAnswer(viewer.get("/api/brokers/1/settings"), 403, "ottla.console.writes=all");
        }
    }

    @Test
    void sendingCanBeSwitchedOff() throws Exception {
        try (Ottla other = Ottla.start(withConsole().set(Writes.KEY, " None").build())) {
            assertAnswer(
                    ConsoleUser.of(other).post("/api/topics/t/messages", ""), 403, "ottla.console.writes=messages");
        }
    }

    @Test
    void onlyTheConfirmationCreatesATopic() throws Exception {
        var plan = user.preview("topics", "{'name':'new','settings':{'cleanup.policy':'compact'}}");

        assertAnswer(plan, 200, "'partitions':3,'replicas':1");
        assertAnswer(user.apply("topics", "\uFEFF" + plan.body()), 200, "'applied':true");
        user.await("/api/topics/new/settings", "compact");
        assertAnswer(user.apply("topics", plan.body()), 409, "already exists");
    }

    @ParameterizedTest
    @CsvSource({
        "topics/t, retention.ms",
        "groups/g, consumer.session.timeout.ms",
        "brokers/1, log.roll.ms",
        "brokers/all, log.cleaner.backoff.ms"
    })
    void aSettingIsChangedOnceAndRemoved(String owner, String name) throws Exception {
        String action = owner + "/settings";
        String plan =
                user.preview(action, "{'name':'" + name + "','value':'54321'}").body();

        assertAnswer(user.apply(action, plan), 200, "'applied':true");
        user.await("/api/" + action, "54321");
        assertAnswer(user.apply(action, plan), 409, "has changed since the preview");
        assertAnswer(user.apply(action, "{'name':'" + name + "','value':null}"), 200, "'before':'54321'");
    }

    @Test
    void timesAndSizesMayHaveUnits() throws Exception {
        assertAnswer(user.preview("topics/t/settings", "{'name':'segment.ms','value':'2h'}"), 200, "'value':'7200000'");
        assertAnswer(
                user.preview("topics", "{'name':'u','settings':{'retention.bytes':'10GB'}}"),
                200,
                "'retention.bytes':'10000000000'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics               | name=u                                  | 400 | must be a JSON object
            topics               | {'name':'u','partition':2}              | 400 | no field partition
            topics               | {'name':'u','replicas':65537}           | 400 | replicas must be
            topics               | {'name':'u','replicas':2}               | 422 | topic u:
            topics               | {'name':'a b'}                          | 422 | topic a b:
            topics/t/settings    | {'name':'segment.ms'}                   | 400 | value must be
            topics/t/settings    | {'name':'segment.ms','value':'soon'}    | 422 | segment.ms
            topics/t/settings    | {'name':'segment.ms','value':null}      | 409 | is not set for topic t
            topics/t/settings    | {'name':'segment','value':'1'}          | 400 | no setting segment
            topics/u/settings    | {'name':'segment.ms','value':'1'}       | 404 | topic u:
            brokers/1/settings   | {'name':'ssl.key.password','value':'p'} | 400 | is a secret
            brokers/1/settings   | {'name':'node.id','value':'2'}          | 400 | restart it
            brokers/one/settings | {}                                      | 404 | no broker one
            """)
    void aWrongWishIsRefusedWithItsReason(String action, String wish, int status, String reason) throws Exception {
        assertAnswer(user.preview(action, wish), status, reason);
    }

    @Test
    void aLargeBodyIsNotParsed() throws Exception {
        assertAnswer(user.preview("topics", " ".repeat(Fields.BYTES_MAX) + "{}"), 413, "at most");
    }

    @Test
    void aFailedChangeIsLoggedWithoutItsValue() throws Exception {
        try (LogLines log = new LogLines(Actions.class.getName())) {
            user.apply("brokers/1/settings", "{'name':'ssl.key.password','value':'sesame'}");

            assertThat(log.everything())
                    .contains("brokers/1/settings", "is a secret")
                    .doesNotContain("sesame");
        }
    }

    @Test
    void theLevelAllChangesNoUsersAndRights() throws Exception {
        assertAnswer(user.apply("users", "{'name':'admin','password':'mine'}"), 403, "ottla.console.writes=admin");
        for (String action : List.of("acls", "quotas", "users/admin/deletion")) {
            assertAnswer(user.apply(action, "{}"), 403, "ottla.console.writes=admin");
        }
    }
}
