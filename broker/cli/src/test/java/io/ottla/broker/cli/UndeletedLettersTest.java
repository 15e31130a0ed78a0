package io.ottla.broker.cli;

import static io.ottla.broker.cli.LetterSite.letter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A dead-letter topic that comes back from the bin keeps the progress of its replays. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UndeletedLettersTest {
    private final LetterSite site = new LetterSite();

    @AfterAll
    void stop() {
        site.close();
    }

    private String run(String line) {
        return site.user.run(0, line);
    }

    /** Writes six letters in two batches, and replays the first four. */
    private void replaySome(String source) throws Exception {
        site.create(2, source);
        site.create(1, source + "-dlq");
        for (int first : List.of(0, 3)) {
            site.send(3, number -> letter(source + "-dlq", source, first + number, "Timeout"));
        }
        run("dead-letters replay " + source + "-dlq --count 4");
    }

    private void deleteAndUndelete(String topic) {
        run("topics delete --force " + topic);
        undelete(topic, "");
    }

    private void undelete(String topic, String options) {
        Await.until(() -> run("bin list").contains(topic + " "));
        run("topics undelete " + topic + options);
    }

    private void assertEachArrivedOnce(String topic, int count) {
        assertThat(site.lines(topic))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, count).mapToObj(LetterSite::lineOf).toList());
    }

    @Test
    void aReplayGoesOnAfterEachUndelete() throws Exception {
        replaySome("orders");

        deleteAndUndelete("orders-dlq");
        assertThat(run("dead-letters list orders-dlq")).contains("orders-dlq: 2 waiting");
        run("dead-letters replay orders-dlq --count 1");
        deleteAndUndelete("orders-dlq");
        run("dead-letters replay orders-dlq");

        assertEachArrivedOnce("orders", 6);
    }

    /** The topic's keys name only the topic before it, and no replay has stored a progress for that one. */
    @Test
    void aReplayThatCannotFindItsProgressAfterTwoUndeletesSendsNothing() throws Exception {
        replaySome("bills");
        deleteAndUndelete("bills-dlq");
        deleteAndUndelete("bills-dlq");

        site.user.run(1, "dead-letters replay bills-dlq");

        assertEachArrivedOnce("bills", 4);
        assertThat(run("dead-letters list bills-dlq")).contains("bills-dlq: 6 waiting");
        run("topics delete --force ottla-replay.bills-dlq");
        run("dead-letters replay bills-dlq");
        assertThat(site.lines("bills")).hasSize(10);
    }

    /** Only three letters come back, so a new one takes the offset of a letter that was replayed. */
    @Test
    void theProgressCoversOnlyTheLettersThatCameBack() throws Exception {
        replaySome("jobs");
        var before = Map.of(new TopicPartition("jobs-dlq", 0), RecordsToDelete.beforeOffset(3));
        site.admin.deleteRecords(before).all().get();

        undelete("jobs-dlq", " --as former");
        site.send(1, _ -> letter("former", "jobs", 4, "Timeout"));
        run("dead-letters replay former --source jobs");

        assertEachArrivedOnce("jobs", 5);
    }
}
