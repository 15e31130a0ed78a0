package io.ottla.compat.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.OttlaShell;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code ottla read} and {@code ottla write} give and store the right data, or say what is missing. */
@Tag("long")
class RecordEdgesTest {
    /** Prints each value that compaction would leave. */
    private static final String LAST_VALUES = " $AT --format '{partition}/{key} {value}'"
            + " | awk '{ last[$1] = $2 } END { for (key in last) if (last[key] != \"\") print last[key] }'";

    private static Target broker;
    private static OttlaShell shell;
    private static String registry;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        registry = "localhost:" + FreePorts.pick();
        broker = TargetKind.OTTLA.create(TargetSettings.in(Files.createDirectory(folder.resolve("broker")))
                .with("ottla.schemas.listener", registry));
        broker.start();
        shell = new OttlaShell(folder, "--bootstrap-server=" + broker.bootstrap() + " --schema-registry=" + registry);
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
    }

    private static void create(String topic, int partitions, Map<String, String> configs) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(further);
        settings.put("bootstrap.servers", broker.bootstrap());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes 60 keys as librdkafka does while the topic has this many partitions. */
    private static void produceByCrc32(String topic, int partitions, long timestampMs, String value) {
        try (var producer = producer(Map.of())) {
            for (int key = 1; key <= 60; key++) {
                CRC32 hash = new CRC32();
                hash.update(Integer.toString(key).getBytes(UTF_8));
                int partition = (int) (hash.getValue() % partitions);
                var unused = producer.send(new ProducerRecord<>(topic, partition, timestampMs, "" + key, value));
            }
        }
    }

    @Test
    void tombstonesDeleteTheKeysOfAnotherClientInAGrownTopic() throws Exception {
        create("deleted", 6, Map.of());
        produceByCrc32("deleted", 4, System.currentTimeMillis(), "old");
        produceByCrc32("deleted", 6, System.currentTimeMillis(), "new");

        assertThat(shell.succeeds("seq 60 | ottla write $AT deleted --tombstones && ottla read deleted" + LAST_VALUES)
                        .lines())
                .isEmpty();
    }

    @Test
    void aCopyOfAGrownTopicEndsWithTheNewValues() throws Exception {
        create("grown", 3, Map.of());
        create("wider", 6, Map.of());
        produceByCrc32("grown", 2, System.currentTimeMillis() - 1_000, "old");
        produceByCrc32("grown", 3, System.currentTimeMillis(), "new");

        String copy = "ottla read $AT grown --json | ottla write $AT wider && ottla read wider" + LAST_VALUES;

        assertThat(shell.succeeds(copy).lines()).hasSize(60).containsOnly("new");
    }

    @Test
    void aMisspeltNameCreatesNoTopic() throws Exception {
        create("prices", 1, Map.of());

        ToolResult result = shell.run("echo 1 | ottla write $AT pricse");

        assertThat(result.errors()).contains("'prices'");
        assertThat(result.exitCode()).isOne();
        assertThat(shell.succeeds("echo 1 | ottla write $AT pricse --force").errors())
                .contains("has created the topic 'pricse'");
    }

    /** The two registries have the fields in different orders. */
    @Test
    void aCopiedPriceAndCountKeepTheirPlaces() throws Exception {
        String schema = """
                {"type":"record","name":"Sale","fields":[{"name":"%s","type":"int"},{"name":"%s","type":"int"}]}""";
        Files.writeString(shell.folder().resolve("source.avsc"), schema.formatted("price", "count"));
        Files.writeString(shell.folder().resolve("target.avsc"), schema.formatted("count", "price"));
        String otherRegistry = "localhost:" + FreePorts.pick();
        var settings = TargetSettings.in(Files.createDirectory(shell.folder().resolve("other")))
                .with("ottla.schemas.listener", otherRegistry);
        try (Target other = TargetKind.OTTLA.create(settings)) {
            other.start();
            String there = " --bootstrap-server " + other.bootstrap() + " --schema-registry " + otherRegistry;

            ToolResult copy = shell.succeeds("ottla schemas register sales-value source.avsc" + there
                    + " >&2 && ottla schemas register sales-value target.avsc $AT >&2"
                    + " && echo '{\"price\":250,\"count\":3}' | ottla write sales --encode" + there
                    + " && ottla read sales --json" + there + " | ottla write $AT sales && ottla read $AT sales");

            assertThat(copy.lines()).containsExactly("{\"count\":3,\"price\":250}");
        }
    }

    /** sed rounds the number as jq 1.6 does. */
    @Test
    void aRoundedLongKeepsItsDigitsBesideAnEdit() throws Exception {
        create("ids", 1, Map.of());
        Files.writeString(shell.folder().resolve("id.avsc"), """
                {"type":"record","name":"R","fields":[{"name":"id","type":"long"},{"name":"n","type":"int"}]}""");
        shell.succeeds("ottla schemas register ids-value id.avsc --schema-registry " + registry
                + " && echo '{\"id\":1234567890123456789,\"n\":1}' | ottla write $AT ids --encode"
                + " && ottla read $AT ids --json | sed s/456789,/456800,/ > rounded");

        ToolResult copy = shell.succeeds(
                "(cat rounded; sed 's/\"n\":1/\"n\":2/' rounded) | ottla write $AT ids && ottla read $AT ids");

        assertThat(copy.lines())
                .containsExactly(
                        "{\"id\":1234567890123456789,\"n\":1}",
                        "{\"id\":1234567890123456789,\"n\":1}",
                        "{\"id\":1234567890123456789,\"n\":2}");
        assertThat(copy.errors()).contains("has rounded numbers");
    }

    @Test
    void anOpenTransactionIsNamed() throws Exception {
        create("open", 1, Map.of());
        try (var producer = producer(Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("open", "hidden")).get();

            ToolResult result = shell.run("ottla read $AT open --last 3");

            assertThat(result.errors()).contains("an open transaction");
            assertThat(result.exitCode()).isOne();
            producer.abortTransaction();
        }
    }

    /** The reader is stopped meanwhile, so it sees neither the missing topic nor the short log. */
    @Test
    void followingEndsAtATopicThatWasCreatedAgain() throws Exception {
        create("anew", 1, Map.of());

        ToolResult result = shell.run("echo 1 | ottla write $AT anew;"
                + " sh \"$LAUNCHER\" read $AT anew -f --count 3 > followed & reader=$!;"
                + " await() { until grep -q $1 followed; do kill -0 $reader || exit 9; sleep 0.1; done; };"
                + " await 1; echo 2 | ottla write $AT anew; await 2; kill -STOP $reader;"
                + " ottla topics --delete --topic anew --force --bootstrap-server " + broker.bootstrap() + ";"
                + " seq 11 20 | ottla write $AT anew; kill -CONT $reader; wait $reader");

        assertThat(Files.readAllLines(shell.folder().resolve("followed"))).containsExactly("1", "2");
        assertThat(result.errors()).contains("was deleted and created again");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void followingAQuietTopicEndsWithItsPipe() throws Exception {
        create("quiet", 1, Map.of());

        String script = "echo a | ottla write $AT quiet && timeout 60 sh \"$LAUNCHER\" read $AT quiet -f | head -n 1";

        assertThat(shell.succeeds(script).lines()).containsExactly("a");
    }

    @Test
    void theLinesOfLargeRecordsAreWrittenAgain() throws Exception {
        create("large", 1, Map.of("max.message.bytes", "20000000"));

        ToolResult copy = shell.succeeds("head -c 3000000 /dev/zero | ottla write $AT large --whole"
                + " && head -c 16000000 /dev/zero | tr '\\0' '\"' | ottla write $AT large"
                + " && ottla read $AT large --json --raw > large.jsonl && ottla write $AT large large.jsonl"
                + " && ottla read $AT large --format {value:size}");

        assertThat(copy.lines()).containsExactly("3000000", "16000000", "3000000", "16000000");
    }

    @Test
    void aRecordAboveTheTopicsLimitIsRefusedWithTheLimitsName() throws Exception {
        create("small", 1, Map.of());

        ToolResult result = shell.run("head -c 2000000 /dev/zero | ottla write $AT small --whole");

        assertThat(result.errors()).contains("max.message.bytes");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void aCopyTellsWhatTheTopicDoesToItsTimestamps() throws Exception {
        create("stamped", 1, Map.of("message.timestamp.type", "LogAppendTime"));
        create("brief", 1, Map.of("retention.ms", "3600000"));
        String write = "echo '{\"value\":\"a\",\"timestamp\":1700000000000}' | ottla write $AT --json ";

        assertThat(shell.succeeds(write + "stamped").errors()).contains("LogAppendTime");
        // This broker has Kafka's defaults, so its retention counts from the timestamp.
        assertThat(shell.run(write + "brief").errors()).contains("retention.ms=3600000", "(records written: 0)");
    }

    @Test
    void oldRecordsPassIfTheBrokerCountsFromTheirArrival() throws Exception {
        var settings = TargetSettings.in(Files.createDirectory(shell.folder().resolve("safe")))
                .with("ottla.defaults", "ottla");
        try (Target safe = TargetKind.OTTLA.create(settings)) {
            safe.start();

            ToolResult copy = shell.succeeds("echo '{\"value\":\"a\",\"timestamp\":1700000000000}'"
                    + " | ottla write old --json --schema-registry " + registry + " --bootstrap-server "
                    + safe.bootstrap());

            assertThat(copy.errors()).doesNotContain("retention");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void plainLinesIntoWriteEndBeforeAKey() throws Exception {
        create("keyed", 1, Map.of());

        assertThat(shell.succeeds("echo v | ottla write $AT keyed --key k && ottla read $AT keyed | cat")
                        .errors())
                .doesNotContain("--json");
        assertThat(shell.run("ottla read $AT keyed | ottla write $AT keyed").errors())
                .contains("would lose its key", "wrote 0 records");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void keysDoNotBecomePartOfValues() throws Exception {
        create("pairs", 1, Map.of());
        shell.succeeds("echo v | ottla write $AT pairs --key k");

        assertThat(shell.run("ottla read $AT pairs --keys | ottla write $AT pairs")
                        .errors())
                .contains("add --keys", "wrote 0 records");
        assertThat(shell.succeeds("ottla read $AT pairs --keys | ottla write $AT pairs --keys")
                        .errors())
                .contains("wrote 1 record");
    }

    @Test
    void aSavedTopicDoesNotLackItsWaitingRecordsInSilence() throws Exception {
        create("retries", 1, Map.of("ottla.delivery.delay.ms", "3600000"));
        shell.succeeds("echo v | ottla write $AT retries");

        ToolResult saved = shell.run("ottla read $AT retries --json");

        assertThat(saved.errors()).contains("not yet due", "--stop-early");
        assertThat(saved.exitCode()).isEqualTo(1);
        shell.succeeds("ottla read $AT retries --json --stop-early && ottla read $AT retries --json --until 2h");
    }

    /** The first records of all partitions together exceed the heap. */
    @Test
    void largeRecordsOfManyPartitionsAreMerged() throws Exception {
        create("wide", 200, Map.of());
        try (var producer = producer(Map.of())) {
            for (int partition = 0; partition < 200; partition++) {
                producer.send(new ProducerRecord<>("wide", partition, "k" + partition, "x".repeat(900_000)))
                        .get();
            }
        }

        assertThat(shell.succeeds("export OTTLA_HEAP=128m; ottla read $AT wide --format {key}")
                        .lines())
                .hasSize(200);
    }

    @Test
    void aBrokerThatIsSlowAtFirstCausesNoDoubt() {
        shell.succeeds("echo one | ottla write $AT busy");

        ToolResult result = shell.succeeds(
                "kill -STOP %1$d; (sleep 12; kill -CONT %1$d) & ottla read $AT busy".formatted(broker.pid()));

        assertThat(result.lines()).containsExactly("one");
        assertThat(result.errors()).isEmpty();
    }

    /** The reader waits at its full pipe meanwhile, and the new topic is long enough for the old offsets. */
    @Test
    void aSlowReadFailsAtATopicThatWasCreatedAgain() throws Exception {
        create("swapped", 1, Map.of());
        String fill = "seq -f %099g 100000 | ottla write $AT swapped";

        ToolResult result = shell.run(fill + "; ottla read $AT swapped | { head -c 1 > /dev/null;"
                + " ottla topics --delete --topic swapped --force --bootstrap-server " + broker.bootstrap() + "; "
                + fill
                + "; cat > /dev/null; }");

        assertThat(result.errors()).contains("created again");
    }

    /** More than a pipe holds, so that the writer has begun when the partitions are added. */
    @Test
    void aSlowWriteNamesPartitionsThatWereAddedMeanwhile() throws Exception {
        create("growing", 2, Map.of());

        ToolResult result =
                shell.run("{ seq 100000; sleep 2; ottla topics --alter --topic growing --force --partitions 3"
                        + " --bootstrap-server " + broker.bootstrap() + " >&2; } | ottla write $AT growing --key k");

        assertThat(result.errors()).contains("has got more partitions");
        assertThat(result.exitCode()).isOne();
    }
}
