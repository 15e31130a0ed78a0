package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import io.ottla.testkit.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A change of the bin does what its preview has shown, or nothing. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BinActionsTest {
    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() {
        broker = Ottla.start(ActionsTest.withConsole()
                .set(Writes.KEY, "all")
                .set("ottla.bin.retention.ms", "10800000")
                .build());
        user = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    /** Adds a record, and empties the topic. */
    private void addToBin(String topic, int recordsThen) throws Exception {
        user.produce(topic, 0, "value");
        user.change("topics/" + topic + "/emptying", "{}");
        user.await("/api/bin?find=" + topic, "'recordCount':" + recordsThen);
    }

    @Test
    void moreRecordsInTheBinNeedANewPreview() throws Exception {
        user.createTopic("growing", 1);
        addToBin("growing", 1);
        String undelete = user.preview("bin/growing/undelete", "{}").body();
        String purge = user.preview("bin/growing/purge", "{}").body();

        addToBin("growing", 2);

        assertAnswer(user.apply("bin/growing/undelete", undelete), 409, "make a new preview");
        assertAnswer(user.apply("bin/growing/purge", purge), 409, "make a new preview");
        assertThat(user.change("bin/growing/undelete", "{}")).contains("growing-restored", "\"recordCount\":2");
    }

    @Test
    void anUndeleteTakesNoOtherNameThanThatOfItsPreview() throws Exception {
        user.createTopic("taken", 1);
        addToBin("taken", 1);
        String plan = user.preview("bin/taken/undelete", "{}").body();

        user.createTopic("taken-restored", 1);

        assertAnswer(user.apply("bin/taken/undelete", plan), 422, "overwrites nothing");
        assertAnswer(user.apply("bin/taken/undelete", "{}"), 400, "must be the response to a preview");
        assertAnswer(user.preview("bin/taken/undelete", "{'id':'?'}"), 400, "id must be");
    }

    @Test
    void aRefusedDeletionLeavesTheBinOn() throws Exception {
        user.change("topics", "{'name':'safe','settings':{'ottla.deletion.protection.enabled':'true'}}");
        user.await("/api/topics/safe/settings", "protection");
        String plan = user.preview("topics/safe/deletion", "{'skipBin':true}").body();

        assertAnswer(user.apply("topics/safe/deletion", plan), 422, "protected");

        Await.until(() -> user.preview("topics/safe/deletion", "{}").body().contains("The bin keeps"));
    }
}
