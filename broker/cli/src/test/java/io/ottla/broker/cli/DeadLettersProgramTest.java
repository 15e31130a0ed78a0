package io.ottla.broker.cli;

import static io.ottla.broker.cli.LetterSite.letter;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeadLettersProgramTest {
    private final LetterSite site = new LetterSite();

    @AfterAll
    void stop() {
        site.close();
    }

    private String run(int exitCode, String line) {
        return site.user.run(exitCode, "dead-letters " + line);
    }

    private void fill(String source, int count) throws Exception {
        site.create(2, source, source + "-dlq");
        site.send(count, number -> letter(source + "-dlq", source, number, number % 3 == 0 ? "Timeout" : "Invalid"));
    }

    private void assertEachArrivedOnce(String topic, int count) {
        assertThat(site.lines(topic).stream().sorted())
                .containsExactlyElementsOf(IntStream.range(0, count)
                        .mapToObj(LetterSite::lineOf)
                        .sorted()
                        .toList());
    }

    @Test
    void laterConditionsFindTheSkippedLettersAndRepeatNone() throws Exception {
        fill("orders", 30);

        assertThat(run(0, "replay orders-dlq --dry-run"))
                .containsPattern("30 +orders +orders")
                .contains("Would replay 30");
        assertThat(site.admin.listTopics().names().get()).doesNotContain("ottla-replay.orders-dlq");
        assertThat(run(0, "replay orders-dlq --error timeOUT")).contains("Replayed 10 letters");
        assertThat(run(0, "list orders-dlq"))
                .containsPattern("20 +0 +orders +sink .* Invalid: at")
                .containsPattern("0 +10 +orders .* Timeout");
        assertThat(run(0, "replay orders-dlq --where value.n<6")).contains("Replayed 4 letters. Skipped 2");
        assertThat(run(0, "replay orders-dlq --group other")).contains("Replayed 0", "No waiting letter matches");
        assertThat(run(0, "replay orders-dlq --until 1h")).contains("Replayed 0");
        assertThat(run(0, "replay orders-dlq --count 5 --since 1h")).contains("Replayed 5");
        assertThat(run(0, "replay orders-dlq --json")).contains("\"count\":11", "\"replayedBefore\":19");
        assertThat(run(0, "replay orders-dlq")).contains("Replayed 0");
        assertThat(run(0, "list")).contains("orders-dlq: 0 waiting").doesNotContain("ottla-replay");

        assertEachArrivedOnce("orders", 30);
    }

    @Test
    void aTopicThatIsCreatedAgainHasNoProgress() throws Exception {
        fill("again", 4);
        run(0, "replay again-dlq");
        site.user.run(0, "topics delete again-dlq --force");
        site.create(2, "again-dlq");
        site.send(4, number -> letter("again-dlq", "again", number, "Timeout"));

        assertThat(run(0, "replay again-dlq")).contains("Replayed 4");
    }

    @Test
    void aSecondReplayTakesOverAndNothingIsDoubled() throws Exception {
        fill("twice", 1_000);
        var slow = CompletableFuture.supplyAsync(() -> run(1, "replay twice-dlq --rate 2"));
        Await.until(() -> !site.lines("twice").isEmpty());

        run(0, "replay twice-dlq");

        assertThat(slow.get()).contains("another replay of this topic has taken over");
        assertEachArrivedOnce("twice", 1_000);
    }

    @Test
    void aTopicThatALetterNamesMustBeConfirmed() throws Exception {
        site.create(2, "forged-dlq", "wages", "leak");
        site.send(1, any -> new ProducerRecord<>("wages", 0, "boss", "secret"));
        List<String> sources = List.of("wages", "__consumer_offsets", "forged-dlq", "missing");
        site.send(4, number -> letter("forged-dlq", sources.get(number), number, "\u001b[31mRed"));
        var pointer = new ProducerRecord<String, String>("forged-dlq", null);
        Map.of("topic", "wages", "partition", "0", "offset", "0")
                .forEach((name, value) -> pointer.headers().add("__dlq.errors." + name, value.getBytes(UTF_8)));
        site.send(1, any -> pointer);

        assertThat(run(0, "list forged-dlq")).contains("?[31mRed").doesNotContain("\u001b");
        assertThat(run(1, "replay forged-dlq")).contains("Replayed 0", "source wages, which you have not confirmed");
        assertThat(run(1, "replay forged-dlq --source __consumer_offsets,forged-dlq,missing"))
                .contains("Replayed 0", "is internal", "dead-letter topic itself", "no topic missing");
        assertThat(run(1, "replay forged-dlq --to leak")).contains("Replayed 4", "left 1 letter");
        assertThat(site.lines("leak")).noneMatch(line -> line.contains("secret"));
        assertThat(site.lines("wages")).hasSize(1);
    }

    @Test
    void aRefusedRecordStaysAndTheOthersArrive() throws Exception {
        site.create(1, "large-dlq");
        site.user.run(0, "topics create large -p 2 max.message.bytes=2000");
        site.send(100, number -> {
            var letter = letter("large-dlq", "large", number, "Timeout");
            if (number == 41) {
                letter.headers().add("long", new byte[3_000]);
            }
            return letter;
        });

        assertThat(run(1, "replay large-dlq"))
                .contains("Replayed 99", "first at 0:41: large refuses the record with MESSAGE_TOO_LARGE");
        assertThat(site.lines("large").stream().filter(line -> line.startsWith("1 ")))
                .containsExactlyElementsOf(IntStream.range(0, 100)
                        .filter(it -> it % 2 == 1 && it != 41)
                        .mapToObj(LetterSite::lineOf)
                        .toList());
        assertThat(run(1, "replay large-dlq")).contains("Replayed 0", "Skipped 99");
    }

    @Test
    void abortedLettersAreNoLetters() throws Exception {
        site.create(2, "undone", "undone-dlq");
        try (var producer = site.producer(Map.of("transactional.id", "sink"))) {
            producer.initTransactions();
            for (int number : List.of(7, 0, 8, 1)) {
                producer.beginTransaction();
                producer.send(letter("undone-dlq", "undone", number, "Timeout")).get();
                Runnable end = number < 2 ? producer::commitTransaction : producer::abortTransaction;
                end.run();
            }
        }
        assertThat(site.lines("undone-dlq")).hasSize(2);

        run(0, "replay undone-dlq");

        assertEachArrivedOnce("undone", 2);
    }

    @Test
    void aRetryTopicGetsTheRecordsInPlaceOfTheSource() throws Exception {
        fill("billing", 6);
        site.user.run(0, "topics create billing-retry -p 3 ottla.delivery.delay.ms=1s");

        assertThat(run(0, "replay billing-dlq --to billing-retry"))
                .contains("Replayed 6", "delivers each record after 1 second");

        Await.until(() -> site.lines("billing-retry").size() == 6);
        assertThat(site.lines("billing")).isEmpty();
    }

    /** The second group's letters have no copy, so the count of replays is only in the record that they point to. */
    @ParameterizedTest
    @CsvSource({"jobs, dlq.of.jobs", "tasks, dlq.tasks"})
    void aRecordThatKeepsFailingStays(String source, String letters) throws Exception {
        site.create(1, source);
        if (!letters.startsWith("dlq.of.")) {
            site.user.run(0, "topics create " + letters + " errors.deadletterqueue.group.enable=true");
            site.nameLetterTopic(source, letters);
        }
        var job = new ProducerRecord<>(source, "key", "job");
        job.headers().add("trace", "t".getBytes(UTF_8));
        site.send(1, any -> job);
        var text = new StringDeserializer();
        var settings = site.settings(
                Map.of("group.id", source, "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 20));
        try (var worker = new KafkaShareConsumer<>(settings, text, text)) {
            worker.subscribe(List.of(source));
            for (int round = 1; round <= 3; round++) {
                while (!site.admin.listTopics().names().get().contains(letters)
                        || site.lines(letters).size() < round) {
                    worker.poll(Duration.ofMillis(100))
                            .forEach(record -> worker.acknowledge(record, AcknowledgeType.REJECT));
                    worker.commitSync();
                }
                assertThat(run(round < 3 ? 0 : 1, "replay " + letters + " --max-replays 2"))
                        .contains(round < 3 ? "Replayed 1 letter" : "failed again after 2 replays");
            }
        }

        assertThat(site.lines(source))
                .containsExactly(
                        "0 key job trace=t", "0 key job trace=t ottla.replays=1", "0 key job trace=t ottla.replays=2");
    }

    @ParameterizedTest
    @CsvSource({
        "2, replay, exactly one",
        "2, replay a --error=, must not be empty",
        "2, replay a --rate 0, whole number",
        "2, list a --where nonsense, --where",
        "1, replay nowhere, cannot read the topic nowhere"
    })
    void aWrongUseIsNamed(int exitCode, String line, String cause) {
        assertThat(run(exitCode, line)).contains(cause);
    }
}
