package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code ottla mirror} with Kafka's clients. The tests share two brokers, and each has topics of its own. */
@Tag("full")
@Timeout(120)
class MirrorTest {
    private static MirrorSites sites;
    private static MirrorSites.Site source;
    private static MirrorSites.Site mirror;

    @BeforeAll
    static void start() {
        sites = new MirrorSites(
                Map.of("log.retention.ms", "123456789"), Map.of(), Map.of("ottla.console.listener", "127.0.0.1:0"));
        source = sites.source;
        mirror = sites.mirror;
    }

    @AfterAll
    static void stop() {
        sites.close();
    }

    private static void mirror(String topic) {
        sites.succeed("start", "old", "--topics", topic);
        sites.awaitCopy(topic);
    }

    private static String promote(String topic) {
        return sites.succeed("promote", "old", "--topic", topic, "--quiet-seconds", "0");
    }

    @Test
    void recordsSettingsAndGroupsKeepTheirOffsets() throws Exception {
        source.create("orders", Map.of("segment.ms", "9000000", "min.insync.replicas", "1"));
        source.send("orders", "deleted", "first");
        try (var producer = source.producer(Map.of("transactional.id", "orders"))) {
            producer.initTransactions();
            for (String value : List.of("aborted", "committed")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", value)).get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        TopicPartition partition = new TopicPartition("orders", 0);
        source.admin
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        source.commit("billing", "orders", new OffsetAndMetadata(2, Optional.of(0), "note"));
        source.admin
                .alterShareGroupOffsets("queue", Map.of(partition, 4L))
                .all()
                .get();
        Await.until(() -> source.end("orders") == 6);
        mirror("orders");
        source.admin
                .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                .all()
                .get();

        assertThat(promote("orders")).contains("Promoted 1 topic: orders");

        assertThat(mirror.send("orders", "own")).isEqualTo(6);
        assertThat(mirror.read("orders", "new")).containsExactly("1=first", "4=committed", "6=own");
        assertThat(mirror.committed("billing", "orders")).isEqualTo(new OffsetAndMetadata(2, "note"));
        var queue = mirror.admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()));
        assertThat(queue.all().get().get("queue").get(partition).startOffset()).isEqualTo(4);
        assertThat(mirror.offset("orders", OffsetSpec.earliest())).isEqualTo(1);
        assertThat(mirror.config("orders", "retention.ms")).isEqualTo("123456789");
        assertThat(mirror.config("orders", "segment.ms")).isEqualTo("9000000");
        assertThat(mirror.admin
                        .describeTopics(List.of("orders"))
                        .allTopicNames()
                        .get()
                        .get("orders")
                        .partitions())
                .hasSize(2);
    }

    @Test
    void aGroupThatWasDeletedHereGetsItsOffsetsAgainAtThePromotion() throws Exception {
        source.create("rehearsed", Map.of());
        source.send("rehearsed", "a");
        source.commit("rehearsal", "rehearsed", new OffsetAndMetadata(0));
        mirror("rehearsed");
        // Another choice begins the next round at once.
        sites.succeed("start", "old", "--topics", "rehearsed.*");
        Await.until(() -> mirror.committed("rehearsal", "rehearsed") != null);

        mirror.admin.deleteConsumerGroups(List.of("rehearsal")).all().get();
        promote("rehearsed");

        assertThat(mirror.committed("rehearsal", "rehearsed")).isEqualTo(new OffsetAndMetadata(0));
    }

    @Test
    void aGroupThatIsSetBackAtTheSourceFollowsUnlessItHasReadOnHere() throws Exception {
        source.create("replayed", Map.of());
        source.send("replayed", "a", "b", "c");
        mirror("replayed");
        for (String group : List.of("replay", "moved")) {
            source.commit(group, "replayed", new OffsetAndMetadata(2));
        }
        sites.succeed("start", "old", "--topics", "replayed.*");
        Await.until(
                () -> mirror.committed("replay", "replayed") != null && mirror.committed("moved", "replayed") != null);
        mirror.commit("moved", "replayed", new OffsetAndMetadata(3));

        for (String group : List.of("replay", "moved")) {
            source.commit(group, "replayed", new OffsetAndMetadata(0));
        }
        promote("replayed");

        assertThat(mirror.committed("replay", "replayed").offset()).isZero();
        assertThat(mirror.committed("moved", "replayed").offset()).isEqualTo(3);
    }

    @Test
    void aPromotionIsRefusedUntilTheStateOfAnApplicationIsCopiedToo() throws Exception {
        source.create("words", Map.of());
        source.create("counter-sums-changelog", Map.of());
        source.commit("counter", "words", new OffsetAndMetadata(0));
        mirror("words");
        Promotions promotions = new Promotions(sites);

        promotions.follow(promotions.refuse("topic:counter-sums-changelog", "--topic", "words"));

        promotions.succeed("--topic", "words,counter-sums-changelog");
    }

    /** The group has read other records at these offsets. */
    @Test
    void aDivergedPartitionGetsNoMoreOffsets() throws Exception {
        for (String topic : List.of("split", "split-not")) {
            source.create(topic, Map.of());
            source.send(topic, "a");
        }
        sites.succeed("start", "old", "--topics", "split.*");
        sites.awaitCopy("split");
        mirror.configure("split", "ottla.mirror.stopped", "0:diverged");

        source.commit("split", "split", new OffsetAndMetadata(1));
        promote("split-not");

        assertThat(mirror.committed("split", "split")).isNull();
        sites.succeed("promote", "old", "--topic", "split", "--now");
    }

    @Test
    void aThrottledMirrorCopiesInSmallSteps() throws Exception {
        source.create("slow", Map.of());
        try (var producer = source.producer(Map.of())) {
            for (int i = 0; i < 200; i++) {
                var unused = producer.send(new ProducerRecord<>("slow", "x".repeat(10_000)));
            }
        }

        sites.succeed("start", "old", "--topics", "slow", "--throttle", "20kB");

        Await.until(() -> mirror.end("slow") > 0);
        assertThat(mirror.end("slow")).isLessThan(200);
        mirror("slow");
    }

    @Test
    void aMirrorIsReadOnly() throws Exception {
        source.create("frozen", Map.of());
        source.send("frozen", "first");
        mirror("frozen");

        assertThatThrownBy(() -> mirror.send("frozen", "own"))
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("ottla mirror promote old");
        assertThatThrownBy(() -> mirror.admin
                        .createPartitions(Map.of("frozen", NewPartitions.increaseTo(2)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThatThrownBy(() -> mirror.admin
                        .deleteRecords(Map.of(new TopicPartition("frozen", 0), RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThatThrownBy(() -> mirror.configure("frozen", "ottla.mirror.source", null))
                .hasCauseInstanceOf(InvalidConfigurationException.class);
        try (var producer = mirror.producer(Map.of("transactional.id", "frozen"))) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>("frozen", "own")).get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            producer.abortTransaction();
        }
        Await.until(() -> mirror.admin
                .describeTransactions(List.of("frozen"))
                .description("frozen")
                .get()
                .state()
                .toString()
                .equals("CompleteAbort"));
        assertThat(mirror.end("frozen")).isEqualTo(1);
        // A leader reports only four times a second.
        Await.until(() -> sites.succeed("status").matches("(?s).*frozen +copying +1 +0 .*"));
        Await.until(() -> status(mirror.broker).contains("The mirror of old is 0 records and "));
    }

    @Test
    void theConsoleShowsAMirrorUntilItsPromotion() throws Exception {
        source.create("shown", Map.of());
        source.send("shown", "first");
        mirror("shown");

        Await.until(() -> page("shown")
                .matches(".*'mirror':\\{'source':'old','state':'copying','lag':0,'lagMs':\\d+,'reportCount':1,.*"));
        promote("shown");
        Await.until(() -> page("shown").matches("\\{'name':'shown'(?!.*'mirror').*"));
        assertThat(sites.succeed("start", "OLD", "--topics", "show[n,]{1,2}|\\d*", "--dry-run"))
                .contains("promoted, and get no more records unless you delete them here: shown");
    }

    /** The JSON of a topic's page, with apostrophes for quotes. */
    private static String page(String topic) throws Exception {
        URI address = URI.create("http://" + mirror.broker.consoleEndpoint().orElseThrow() + "/api/topics/" + topic);
        try (HttpClient browser = HttpClient.newHttpClient()) {
            return browser.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                    .body()
                    .replace('"', '\'');
        }
    }

    @Test
    void aBrokerThatLacksTheSourceOfAMirrorIsReported(@TempDir Path data) throws Exception {
        source.create("orphaned", Map.of());
        Settings.Builder settings = Settings.builder().listen("127.0.0.1", 0).data(data);
        Settings without = settings.build();
        settings.set("ottla.mirror.Old.bootstrap.servers", source.broker.bootstrapServers());
        try (Ottla broker = Ottla.start(settings.build())) {
            String address = "--bootstrap-server=" + broker.bootstrapServers();
            CommandRun.of(MirrorProgram::new, "mirror", "start", "old", "--topics", "orphaned", address);
            assertThat(status(broker)).doesNotContain("copies nothing");
        }
        try (Ottla broker = Ottla.start(without)) {
            assertThat(status(broker)).contains("Broker 1 copies nothing from old");
        }
    }

    private static String status(Ottla broker) {
        return CommandRun.of(StatusProgram::new, "status", "--bootstrap-server", broker.bootstrapServers())
                .out();
    }

    @Test
    void movedProducersWaitForThePromotion() throws Exception {
        source.create("held", Map.of());
        source.send("held", "first");
        mirror("held");
        sites.succeed("promote", "old", "--topic", "held", "--prepare");
        try (var producer = mirror.producer(Map.of("batch.size", 0))) {
            var sent = IntStream.range(0, 5)
                    .mapToObj(i -> producer.send(new ProducerRecord<>("held", "own " + i)))
                    .toList();
            source.send("held", "last");

            promote("held");

            assertThat(sent.getLast().get().offset()).isEqualTo(6);
        }
        assertThat(mirror.read("held", "new"))
                .containsExactly("0=first", "1=last", "2=own 0", "3=own 1", "4=own 2", "5=own 3", "6=own 4");
    }

    @Test
    void aConsumerThatKnowsTheSourcesEpochGoesOnWhereItWas() throws Exception {
        source.create("known", Map.of());
        source.send("known", "a", "b", "c");
        mirror("known");
        promote("known");
        mirror.send("known", "d");

        mirror.commit("within", "known", new OffsetAndMetadata(2, Optional.of(0), ""));
        mirror.commit("beyond", "known", new OffsetAndMetadata(4, Optional.of(0), ""));

        assertThat(readAll("within")).containsExactly("c", "d");
        assertThat(readAll("beyond")).containsExactly("d");
    }

    private static List<String> readAll(String group) {
        List<String> values = new ArrayList<>();
        try (var consumer = mirror.consumer(group)) {
            consumer.assign(List.of(new TopicPartition("known", 0)));
            while (!values.contains("d")) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    @Test
    void aConsumerAheadOfTheMirrorWaitsForIt() throws Exception {
        source.create("ahead", Map.of());
        source.send("ahead", "a");
        mirror("ahead");
        TopicPartition partition = new TopicPartition("ahead", 0);
        List<String> values = new ArrayList<>();
        try (var consumer = mirror.consumer("ahead")) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, new OffsetAndMetadata(2, Optional.of(0), ""));
            consumer.poll(Duration.ofMillis(300)).forEach(record -> values.add(record.value()));
            source.send("ahead", "b", "c");
            while (!values.contains("c")) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
            }
        }
        assertThat(values).containsExactly("c");
    }

    @Test
    void aPromotionAtOnceAbortsOpenTransactionsAndSaysWhatIsLost() throws Exception {
        source.create("failover", Map.of());
        try (var producer = source.producer(Map.of("transactional.id", "failover"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("failover", "open")).get();
            mirror("failover");
            Await.until(() -> sites.succeed("status", "--json").contains("\"openTransactions\":1"));

            String out = sites.succeed("promote", "old", "--topic", "failover", "--now");

            assertThat(out).contains("failover: complete up to ", "abort 1 open transaction", "Promoted 1 topic");
            mirror.send("failover", "own");
            producer.commitTransaction();
        }
        assertThat(mirror.read("failover", "new")).containsExactly("2=own");
        assertThat(sites.succeed("promote", "old", "--topic", "failover", "--now"))
                .contains("All topics are promoted");
        assertThat(sites.run("promote", "old", "--topic", "failover", "--cancel")
                        .err())
                .contains("cannot be undone");
    }

    @Test
    void startChangesNothingIfANameIsTaken() throws Exception {
        source.create("taken", Map.of());
        source.create("taken-not", Map.of());
        mirror.create("taken", Map.of());

        CommandRun run = sites.run("start", "old", "--topics", "taken.*");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("the topic taken exists here");
        assertThat(sites.succeed("start", "old", "--topics", "taken-not", "--dry-run"))
                .contains("taken-not", "Nothing was changed");
        assertThat(sites.succeed("status")).doesNotContain("taken");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            start new --topics a;             1; knows no source named new, only old
            start old --topics *;             2; no regular expression
            start old --topics a,b;           2; orders|payments
            start old --topics a*;            2; write '.*' for any text
            start old --topics a --groups b,c; 2; orders|payments
            stop old;                         2; begin with start, status, promote or reverse
            --json status;                    2; begin with start, status, promote or reverse
            promote old --nov;                2; --nov
            promote old new;                  2; 'new'
            start old;                        2; --topics
            promote new;                      1; no topic is a mirror of new
            promote old --now --cancel;       2; give only one
            promote old --accept orders;      2; such as topic:orders
            status new;                       1; no source named new
            """)
    void aWrongCommandIsExplained(String words, int exitCode, String message) {
        CommandRun run = sites.run(words.split(" "));

        assertThat(run.err()).contains(message);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }
}
