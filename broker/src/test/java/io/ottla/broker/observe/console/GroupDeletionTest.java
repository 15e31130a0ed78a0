package io.ottla.broker.observe.console;

import static io.ottla.broker.observe.console.ActionsTest.assertAnswer;

import io.ottla.broker.Ottla;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.observe.console.action.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the console deletes the group of its preview, whatever its name, unless the group has been used since. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GroupDeletionTest {
    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole().set(Writes.KEY, "all").build());
        user = ConsoleUser.of(broker);
        Traffic.produce(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "g, groups/g/deletion?",
        "a/b, groups/a%2Fb/deletion?",
        ".., groups/-/deletion?name=..&",
        "'', groups/-/deletion?name=&"
    })
    void onlyTheConfirmationDeletesAGroup(String name, String action) throws Exception {
        Traffic.commit(broker, name, 1);

        var plan = user.preview(action, "{}");

        assertAnswer(plan, 200, "'group':'" + name + "','partitionCount':1");
        assertAnswer(user.preview(action + "apply", plan.body()), 200, "'applied':true");
        assertAnswer(user.preview(action, "{}"), 404, "there is no group " + name);
    }

    @Test
    void aGroupThatHasCommittedSinceThePreviewStays() throws Exception {
        Traffic.commit(broker, "used", 0);
        String plan = user.preview("groups/used/deletion", "{}").body();
        Traffic.commit(broker, "used", 1);

        assertAnswer(user.apply("groups/used/deletion", plan), 409, "make a new preview");
        assertAnswer(user.apply("groups/used/deletion", "{}"), 400, "must be the answer to a preview");
        assertAnswer(user.preview("groups/used/deletion", "{}"), 200, "'partitionCount':1");
    }
}
