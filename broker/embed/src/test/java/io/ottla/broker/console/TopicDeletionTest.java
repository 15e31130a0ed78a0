package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests that the console deletes the very topic of its preview, and no messages after a preview without any. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopicDeletionTest {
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

    private void create(String topic) throws Exception {
        assertAnswer(user.apply("topics", "{'name':'" + topic + "','partitions':2}"), 200, "'applied':true");
        awaitPreview(topic, "\"recordCount\":0");
    }

    private String awaitPreview(String topic, String text) throws Exception {
        String answer;
        do {
            answer = user.preview("topics/" + topic + "/deletion", "{}").body();
        } while (!answer.contains(text));
        return answer;
    }

    private void send(String topic, int partition) throws Exception {
        assertAnswer(user.post("/api/topics/" + topic + "/messages?partition=" + partition, "a"), 200, "offset");
    }

    @Test
    void thePreviewCountsTheRecordsAndTheConfirmationAlsoDeletesLaterOnes() throws Exception {
        create("old");
        send("old", 0);
        send("old", 1);
        send("old", 1);

        var plan = user.preview("topics/old/deletion", "{}");

        assertAnswer(plan, 200, "'partitionCount':2,'recordCount':3");
        send("old", 0);
        assertAnswer(user.apply("topics/old/deletion", plan.body()), 200, "'recordCount':4,'applied':true");
        awaitPreview("old", "error");
        assertAnswer(user.apply("topics/old/deletion", plan.body()), 404, "topic old");
    }

    @Test
    void aTopicThatWasCreatedAgainSinceThePreviewStays() throws Exception {
        create("again");
        String plan = awaitPreview("again", "id");
        assertAnswer(user.apply("topics/again/deletion", plan), 200, "'applied':true");
        awaitPreview("again", "error");
        create("again");

        assertAnswer(user.apply("topics/again/deletion", plan), 409, "was created again");
        assertAnswer(user.preview("topics/again/deletion", "{}"), 200, "'partitionCount':2");
    }

    @Test
    void aTopicThatWasEmptyInThePreviewStaysWithItsFirstRecord() throws Exception {
        create("used");
        String plan = awaitPreview("used", "id");
        send("used", 0);

        assertAnswer(user.apply("topics/used/deletion", plan), 409, "was empty");
        assertAnswer(user.apply("topics/used/deletion", "{}"), 400, "must be the response to a preview");
        assertAnswer(user.preview("topics/used/deletion", "{}"), 200, "'recordCount':1");
    }

    @Test
    void internalTopicsAreRefusedInBothSteps() throws Exception {
        String action = "topics/__consumer_offsets/deletion";

        assertAnswer(user.preview(action, "{}"), 400, "is internal");
        assertAnswer(user.apply(action, "{'topic':'__consumer_offsets'}"), 400, "is internal");
    }

    @Test
    void theTopicOfTheRegistryIsRefused() throws Exception {
        user.createTopic("_schemas", 1);

        assertAnswer(user.preview("topics/_schemas/deletion", "{}"), 400, "is internal");
    }
}
