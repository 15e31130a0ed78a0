package io.ottla.compat.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.OnBothTargets;
import io.ottla.compat.SecureTarget;
import io.ottla.compat.SecureTarget.Access;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ottla read} and {@code ottla write}, and how the short names of Kafka's tools fail. */
class RecordCommandsTest extends OnBothTargets {
    private static final int COPIED = Integer.getInteger("copy.records", 1_000_000);
    private static final int PARTITIONS = 3;
    private static final Duration AT_MOST = Duration.ofMinutes(20);

    @TempDir
    private Path folder;

    /** Runs a script in which {@code ottla} is the launcher, and {@code $AT} names the broker. */
    private ToolResult shell(String script) {
        List<String> command = List.of(
                "env",
                "-u",
                "OTTLA_PROFILE",
                "OTTLA_HEAP=128m",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CONFIG_HOME=" + folder,
                "LAUNCHER=" + Installation.ottlaHome().resolve("bin/ottla"),
                "AT=--bootstrap-server=" + target.bootstrap(),
                "bash",
                "-c",
                "set -o pipefail; cd \"$XDG_CONFIG_HOME\"; ottla() { sh \"$LAUNCHER\" \"$@\"; }; " + script);
        return ToolProcess.run(command, null, AT_MOST);
    }

    private ToolResult succeeds(String script) {
        ToolResult result = shell(script);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result;
    }

    private void fails(String script, String... words) {
        ToolResult result = shell(script);
        assertThat(result.errors()).as(script).contains(words);
        assertThat(result.exitCode()).as(result::toString).isOne();
    }

    private static Admin admin(Target broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    private static String create(Target broker, String topic, Map<String, String> configs) throws Exception {
        try (Admin admin = admin(broker)) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
        return topic;
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(further);
        settings.put("bootstrap.servers", target.bootstrap());
        settings.put("max.in.flight.requests.per.connection", 1);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns the options for a listener. */
    private String options(SecureTarget secure, Access listener, Map<String, String> changes) throws IOException {
        Properties settings = new Properties();
        settings.putAll(secure.clientSettings(listener));
        settings.putAll(changes);
        return options(secure.bootstrap(listener), settings);
    }

    private String options(String address, Properties settings) throws IOException {
        Path file = Files.createTempFile(folder, "client", ".properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
        return " --bootstrap-server " + address + " --command-config " + file.getFileName();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void recordsOfAllKindsPassThroughAPipeToAnotherCluster() throws Exception {
        String registry = " --schema-registry localhost:" + FreePorts.pick();
        var settings = TargetSettings.in(Files.createDirectory(folder.resolve("other")))
                .with("ottla.schemas.listener", registry.replace(" --schema-registry ", ""));
        try (Target other = TargetKind.OTTLA.create(settings)) {
            other.start();
            String topic = create(other, create(target, uniqueTopic("copied"), Map.of()), Map.of());
            succeeds("echo '\"string\"' > text.avsc; ottla schemas register " + topic + "-value text.avsc" + registry);
            Random random = new Random(1);
            long nowMs = System.currentTimeMillis();
            try (var producer = producer(Map.of("compression.type", "lz4"))) {
                for (int index = 0; index < COPIED; index++) {
                    var unused = producer.send(anyRecord(topic, random, nowMs));
                }
            }

            // Most values lack the schema of the target's subject.
            ToolResult copy = succeeds("ottla read " + topic + " --json $AT" + registry + " | tee >(grep -c"
                    + " valueSchemaId > decoded) | ottla write " + topic + " --force --bootstrap-server "
                    + other.bootstrap()
                    + registry);

            assertThat(copy.errors()).contains("wrote " + COPIED + " records").doesNotContain("the same values");
            assertThat(digests(other, topic)).isEqualTo(digests(target, topic));
            Await.until(() -> Files.readString(folder.resolve("decoded")).matches("[1-9]\\d*\n"));
            ToolResult head = succeeds("ottla read " + topic + " --json --raw $AT | head -n 1");
            assertThat(head.lines()).hasSize(1);
            assertThat(head.errors()).isEmpty();
        }
    }

    private static ProducerRecord<byte[], byte[]> anyRecord(String topic, Random random, long nowMs) {
        var record = new ProducerRecord<>(
                topic, random.nextInt(PARTITIONS), nowMs - random.nextInt(100_000), anyBytes(random), anyBytes(random));
        for (int left = random.nextInt(4); left > 0; left--) {
            record.headers().add(List.of("", "h", "ä\"\n").get(random.nextInt(3)), anyBytes(random));
        }
        return record;
    }

    private static byte[] anyBytes(Random random) {
        byte[] binary = new byte[random.nextInt(5_000) == 0 ? 300_000 : random.nextInt(60)];
        return switch (random.nextInt(8)) {
            case 0 -> null;
            case 1 -> new byte[0];
            case 2 -> {
                random.nextBytes(binary);
                yield binary;
            }
            case 3 -> ("\uFEFF\0\r\n\u001b\u009b\\\"ä\uD83D\uDE00\uFFFD" + random.nextInt()).getBytes(UTF_8);
            case 4 -> ("{ \"id\": " + random.nextLong() + ", \"total\": 1.50 }").getBytes(UTF_8);
            case 5 -> "null".getBytes(UTF_8);
            // An Avro string with the schema 1, and one whose length has more bytes than it needs.
            case 6 -> new byte[] {0, 0, 0, 0, 1, 2, (byte) random.nextInt(128)};
            default -> new byte[] {0, 0, 0, 0, 1, (byte) 0x82, 0, 'a'};
        };
    }

    /** Returns a hash of each partition's records in their order. */
    private static Map<Integer, Long> digests(Target broker, String topic) {
        Map<Integer, Long> digests = new HashMap<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrap());
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new TopicPartition(topic, number))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long count = consumer.endOffsets(partitions).values().stream()
                    .mapToLong(end -> end)
                    .sum();
            assertThat(count).isEqualTo(COPIED);
            while (count > 0) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    long hash = Objects.hash(
                            record.timestamp(),
                            Arrays.hashCode(record.key()),
                            Arrays.hashCode(record.value()),
                            Arrays.hashCode(record.headers().toArray()));
                    digests.merge(record.partition(), hash, (before, next) -> before * 1_000_003 + next);
                    count--;
                }
            }
        }
        return digests;
    }

    @Test
    void readingStopsAtTheLastCommittedRecord() throws Exception {
        String topic = create(target, uniqueTopic("transactions"), Map.of());
        try (var producer = producer(Map.of("transactional.id", topic, "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            for (String value : List.of("first", "second", "aborted", "open")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, 0, null, value.getBytes(UTF_8)))
                        .get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else if (!value.equals("open")) {
                    producer.commitTransaction();
                }
            }

            assertThat(succeeds("ottla read $AT --stop-early --since 1h --until now " + topic)
                            .lines())
                    .containsExactly("first", "second");
            assertThat(succeeds("ottla read $AT --stop-early --last 1 " + topic).lines())
                    .containsExactly("second");
            assertThat(succeeds("ottla read $AT --last 2 --uncommitted " + topic)
                            .lines())
                    .containsExactly("aborted", "open");
            producer.abortTransaction();
        }
    }

    @Test
    void followingFindsNewPartitions() throws Exception {
        String topic = create(target, uniqueTopic("followed"), Map.of());
        succeeds("printf 'older\\nold\\n' | ottla write $AT --partition 1 " + topic);
        Path output = Files.createFile(folder.resolve("followed"));
        var reader = CompletableFuture.runAsync(
                () -> succeeds("ottla read $AT --last 1 -f --count 3 " + topic + " > followed"));
        Await.until(() -> Files.size(output) > 0);

        try (Admin admin = admin(target)) {
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(PARTITIONS + 1)))
                    .all()
                    .get();
        }
        succeeds("echo new | ottla write $AT " + topic + "; echo newer | ottla write $AT --partition 3 " + topic);

        reader.get();
        assertThat(Files.readAllLines(output)).containsExactlyInAnyOrder("old", "new", "newer");
    }

    /** Each match comes in another response, and all responses together exceed the heap. */
    @Test
    void theLastMatchesOfALargeTopicFitInASmallHeap() throws Exception {
        String topic = create(target, uniqueTopic("sparse"), Map.of());
        try (var producer = producer(Map.of())) {
            for (int index = 0; index < 20_000; index++) {
                var record = new ProducerRecord<>(topic, 0, ("k" + index % 100).getBytes(UTF_8), new byte[10_000]);
                record.headers().add("h", new byte[1]);
                var unused = producer.send(record);
            }
        }

        assertThat(succeeds("ottla read $AT --raw --last 200 --where 'key = k7' --format {key} " + topic)
                        .lines())
                .hasSize(200);
    }

    /** The empty partition makes the search go back a second time. */
    @Test
    void theLastMillionRecordsFitInASmallHeap() throws Exception {
        String topic = create(target, uniqueTopic("long"), Map.of());
        String widen = "ottla topics $AT --force --alter --topic " + topic + " --partitions ";
        succeeds(widen + "7 && seq 4500000 | ottla write $AT " + topic + " && " + widen + "8");

        assertThat(succeeds("ottla read $AT --last 1000000 " + topic + " | wc -l")
                        .lines())
                .containsExactly("1000000");
    }

    @Test
    void anExhaustedHeapIsNotReportedAmongTheRecords() throws Exception {
        String topic = create(target, uniqueTopic("heap"), Map.of());

        ToolResult result = shell("printf %016000000d 0 | OTTLA_HEAP=48m ottla write $AT " + topic);

        assertThat(result.errors()).contains("OutOfMemoryError");
        assertThat(result.lines()).isEmpty();
    }

    @Test
    void readingCreatesNoTopic() throws Exception {
        String topic = uniqueTopic("misspelt");

        fails("ottla read $AT " + topic, "there is no topic");
        try (Admin admin = admin(target)) {
            assertThat(admin.listTopics().names().get()).doesNotContain(topic);
        }
    }

    @Test
    void aRefusedRecordFailsTheCommand() throws Exception {
        String topic = create(target, uniqueTopic("small"), Map.of("max.message.bytes", "1000"));

        succeeds("seq 5000 | ottla write $AT " + topic);
        fails("printf 'a\\n%02000d\\n' 0 | ottla write $AT --key k " + topic, "line 2: ", "(records written: 1)");
        fails("printf '%02000d\\n' 0 | ottla produce $AT --topic " + topic, "(records written: 0)");
    }

    @Test
    void aRefusedLoginOrAMissingRightFailsTheCommand(SecureTarget secure) throws IOException {
        String topic = Access.PLAIN.topic(uniqueTopic("refused"));
        String login =
                secure.clientSettings(Access.PLAIN).get("sasl.jaas.config").toString();
        String wrong =
                options(secure, Access.PLAIN, Map.of("sasl.jaas.config", login.replace(SecureTarget.PASSWORD, "x")));
        String anonymous = options(secure, Access.TLS, Map.of());

        for (String command : List.of("echo a | ottla produce --topic ", "ottla consume --topic ", "ottla read ")) {
            fails(command + topic + wrong, "ottla: the broker refuses the login");
            fails(command + topic + anonymous, "ottla: the user lacks the right for the topic " + topic);
        }
        fails("ottla groups --list" + wrong, "Authentication failed");
    }

    @Test
    void aListenerThatDoesNotFitIsNamedWithItsRemedy(SecureTarget secure) throws IOException {
        String withoutLogin = options(secure, Access.PLAIN, Map.of("security.protocol", "SSL"));
        String withoutTls = " --bootstrap-server " + secure.bootstrap(Access.TLS);
        Properties tls = new Properties();
        tls.put("security.protocol", "SSL");
        Properties login = new Properties();
        login.putAll(secure.clientSettings(Access.PLAIN));

        fails("ottla topics --list" + withoutLogin, "wants a login", "security.protocol=SASL_SSL");
        fails("ottla consume --topic t --timeout-ms 1" + withoutLogin, "wants a login");
        fails("ottla groups --list" + withoutTls, "wants TLS");
        fails("echo a | ottla produce --topic t" + withoutTls, "wants TLS");
        fails("ottla configs --describe --entity-type topics" + options(target.bootstrap(), tls), "has no TLS");
        fails("ottla topics --list" + options(secure.bootstrap(Access.TLS), login), "the listener has no logins");
        fails("ottla read t" + options(secure.bootstrap(Access.TLS), login), "the listener has no logins");
        fails("ottla read t --bootstrap-server localhost:" + FreePorts.pick(), "no broker listens at");
        // These settings have what the remedies name.
        succeeds("ottla topics --list" + options(secure, Access.SCRAM, Map.of()));
    }

    @Test
    void readingNeedsNoRightForAGroup(SecureTarget secure) throws Exception {
        String topic = Access.SCRAM.topic(uniqueTopic("groupless"));
        String user = options(secure, Access.SCRAM, Map.of());
        AclBinding denial = new AclBinding(
                new ResourcePattern(ResourceType.GROUP, "console-consumer-", PatternType.PREFIXED),
                new AccessControlEntry("User:" + SecureTarget.USER, "*", AclOperation.ALL, AclPermissionType.DENY));
        Map<String, Object> settings = secure.clientSettings(Access.TLS);
        settings.put("bootstrap.servers", secure.bootstrap(Access.TLS));
        try (Admin admin = Admin.create(settings)) {
            admin.createAcls(List.of(denial)).all().get();
            try {
                succeeds("echo a | ottla write " + topic + user);
                String consume = "ottla consume --from-beginning --max-messages 1" + user;

                fails(consume + " --group console-consumer-1 --topic " + topic, "lacks the ACL Read for the group");
                assertThat(succeeds(consume + " --topic " + topic).lines()).containsExactly("a");
                assertThat(succeeds(consume + " --include '" + topic + "|x'").lines())
                        .containsExactly("a");
                assertThat(succeeds("ottla read " + topic + user).lines()).containsExactly("a");
            } finally {
                admin.deleteAcls(List.of(denial.toFilter())).all().get();
            }
        }
    }
}
