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

/** Tests that the console registers schemas, and sends JSON by them. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaWritesTest {
    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole()
                .set(Writes.KEY, "all")
                .set("ottla.schemas.listener", ":0")
                .build());
        user = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private static String wish(String subject, String schema) {
        return "{'subject':'" + subject + "','schema':'" + schema + "'}";
    }

    @Test
    void aPreviewChecksTheSchemaAndRegistersNothing() throws Exception {
        var plan = user.preview("subjects", wish("a/b c+?", "id"));

        assertAnswer(plan, 200, "'version':1,'known':false");
        assertAnswer(user.get("/api/subjects/a%2Fb%20c+%3F"), 404, "no subject");
        assertAnswer(user.apply("subjects", plan.body()), 200, "'version':1");
        assertAnswer(user.get("/api/subjects/a%2Fb%20c+%3F"), 200, "'latest':1");
        assertAnswer(user.preview("subjects", wish("a/b c+?", "id")), 200, "'version':1,'known':true");
        assertAnswer(user.preview("subjects", wish("a/b c+?", "id amount")), 409, "amount");
    }

    @Test
    void aVersionSinceThePreviewOutdatesIt() throws Exception {
        String plan = user.preview("subjects", wish("raced", "id note?")).body();
        user.change("subjects", wish("raced", "id"));

        assertAnswer(user.apply("subjects", plan), 409, "the subject has changed");
    }

    @Test
    void aDoubtAboutTheEncodingIsTold() throws Exception {
        String messages = "/api/topics/unsure/messages?encode";
        user.createTopic("unsure", 1);
        user.change("subjects", wish("unsure-value", "id?"));

        assertAnswer(
                user.post(messages, "{\"fields\":[\"doubtful\"]}"), 200, "'doubts':['The value may be misread. It is");
        assertThat(user.post(messages, "{\"fields\":[]}").body())
                .contains("offset")
                .doesNotContain("doubts");
    }

    @Test
    void jsonIsEncodedByTheLatestOrTheChosenVersion() throws Exception {
        String messages = "/api/topics/orders/messages?";
        String json = "{\"fields\":[\"id\"]}";
        user.createTopic("orders", 1);
        assertAnswer(user.post(messages + "encode", json), 404, "no subject orders-value");
        user.change("subjects", wish("orders-value", "id"));
        user.change("subjects", wish("orders-value", "id note?"));

        assertAnswer(user.post(messages + "encode", "{\"fields\":[\"other\"]}"), 422, "does not fit");
        assertAnswer(user.post(messages + "valueVersion=3", json), 404, "there is no");
        assertAnswer(user.post(messages + "encode&key=plain", json), 200, "'offset':0");
        assertAnswer(user.post(messages + "valueVersion=1", json), 200, "'offset':1");
        assertAnswer(user.post(messages + "encode&key=plain&tombstone", ""), 200, "'offset':2");
        assertAnswer(user.get(messages + "where=key=plain+and+value.fields=id"), 200, "'version':2");
        assertAnswer(user.get(messages + "offset=1&limit=1"), 200, "'version':1");
    }
}
