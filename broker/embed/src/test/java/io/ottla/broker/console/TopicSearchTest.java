package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.text.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests that the steps of a search cover each message once. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopicSearchTest {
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

    private void fill(String topic) throws Exception {
        user.createTopic(topic, 3);
        for (int number = 0; number < 8; number++) {
            user.produce(topic, number % 2 * 2, "{\"n\":" + number + "}");
        }
    }

    /** Returns the places of all matches. */
    private List<String> search(String topic, String query, String firstStep) throws Exception {
        List<String> places = new ArrayList<>();
        for (Object next = firstStep; next != null; ) {
            Map<String, Object> step = step(topic, query + "&next=" + next);
            for (Object message : (List<?>) step.get("messages")) {
                places.add(((Map<?, ?>) message).get("partition") + ":" + ((Map<?, ?>) message).get("offset"));
            }
            next = step.get("next");
        }
        return places;
    }

    private Map<String, Object> step(String topic, String query) throws Exception {
        return Json.object(
                user.get("/api/topics/" + topic + "/search?limit=1&" + query).body());
    }

    @Test
    void theStepsFindEachMatchOnce() throws Exception {
        fill("numbers");

        assertThat(search("numbers", "where=value.n%3E2", "")).containsExactly("0:2", "0:3", "2:1", "2:2", "2:3");
        assertThat(search("numbers", "where=value.n%3E2&find=5", "")).containsExactly("2:2");
        assertThat(search("numbers", "partition=2&offset=3", "")).containsExactly("2:3");
        assertThat(search("numbers", "time=99999999999999", "")).isEmpty();
        assertAnswer(user.get("/api/topics/numbers/messages?where=value.m=1"), 200, "'withoutField':8");
        assertAnswer(user.get("/api/topics/numbers/search?next=0:-1"), 400, "last response");
    }

    @Test
    void aSearchSkipsDeletedMessagesAndDoesNotChaseAProducer() throws Exception {
        fill("moving");
        Map<String, Object> first = step("moving", "");
        user.change("topics/moving/emptying", "{}");
        user.produce("moving", 0, "after its partition's turn began");
        user.produce("moving", 2, "before its partition's turn");

        assertThat(first).containsEntry("passed", 1L).containsEntry("left", 7L);
        assertThat(search("moving", "", (String) first.get("next"))).containsExactly("2:4");
    }
}
