package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command asks three nodes with logins and ACLs, while Kafka's producers write a topic for each codec. */
@Tag("full")
@Timeout(180)
class HotProgramTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    /** Broker 3 does not count the traffic of users. */
    private static final String TRAFFIC =
            "(?s)\\d +-  user \"admin\"\\R.*\\d +-    client \"app-none\"\\R.*brokers are left out[^\\n]*: 3";

    @TempDir
    private static Path folder;

    private static OttlaCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = OttlaCluster.start(
                List.of(0, 0, 0),
                (id, settings) -> settings.set(
                                "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                        .set("inter.broker.listener.name", "PLAINTEXT")
                        .set("sasl.enabled.mechanisms", "PLAIN")
                        .set("sasl.mechanism.inter.broker.protocol", "PLAIN")
                        .set(
                                "listener.name.plaintext.plain.sasl.jaas.config",
                                MODULE + "username=admin password=secret"
                                        + " user_admin=secret user_reader=secret user_viewer=secret;")
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("ottla.traffic.accounting.enable", Boolean.toString(id != 3))
                        .set("super.users", "User:admin;User:ANONYMOUS"));
        try (Admin admin = Admin.create(login("admin"))) {
            admin.createAcls(List.of(right("reader", AclOperation.READ), right("viewer", AclOperation.DESCRIBE)))
                    .all()
                    .get();
            admin.createTopics(CODECS.stream()
                            .map(codec -> new NewTopic(codec, 3, (short) 3)
                                    .configs(Map.of("cleanup.policy", codec.equals("lz4") ? "compact" : "delete")))
                            .toList())
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void keysAndClientsAreNamedOnlyToReaders() throws Exception {
        List<KafkaProducer<String, String>> producers =
                CODECS.stream().map(HotProgramTest::producer).toList();
        try (ScheduledExecutorService threads = Executors.newScheduledThreadPool(4)) {
            write(producers);
            Future<?> traffic = threads.scheduleWithFixedDelay(() -> write(producers), 0, 100, TimeUnit.MILLISECONDS);
            List<String> ofAdmin = Stream.concat(CODECS.stream().map(HotProgramTest::finding), Stream.of(TRAFFIC))
                    .toList();
            Future<String> admin = threads.submit(() -> reportWith("admin", ofAdmin));
            Future<String> reader =
                    threads.submit(() -> reportWith("reader", List.of(finding("zstd")), "--topic=zstd"));
            Future<String> viewer = threads.submit(() -> reportWith("viewer", List.of("Hot: zstd-")));

            assertThat(admin.get()).containsOnlyOnce("The topic is compacted");
            assertThat(reader.get()).contains("compound key", "Salting");
            assertThat(viewer.get())
                    .contains("the right Read", "only your own traffic")
                    .doesNotContain("whale", "app-", "admin", "gzip");
            assertThat(traffic).isNotDone();
        } finally {
            producers.forEach(KafkaProducer::close);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "admin, --topic=missing, 1, there is no topic 'missing'",
        "reader, --topic=gzip, 1, you may not see",
        "nobody, --topic=gzip, 1, refuses the login",
        "admin, --apply, 2, ottla hot --help"
    })
    void aRefusalNamesItsCause(String user, String option, int exitCode, String message) throws Exception {
        assertThat(run(exitCode, user, option)).contains(message);
    }

    private static String finding(String codec) {
        return codec + "-\\d on broker \\d, hot.*\\R +3\\d% .* key \"whale\"\\R.* client \"app-" + codec
                + "\", user \"admin\"";
    }

    /** Tries several times, since a busy machine may stop the producers during a search. */
    private static String reportWith(String user, List<String> patterns, String... options) throws Exception {
        for (int attempt = 1; ; attempt++) {
            String report = run(0, user, options);
            if (patterns.stream()
                    .allMatch(
                            pattern -> Pattern.compile(pattern).matcher(report).find())) {
                return report;
            }
            assertThat(attempt)
                    .as("attempts to find %s in %s", patterns, report)
                    .isLessThan(8);
        }
    }

    private static String run(int exitCode, String user, String... options) throws Exception {
        Path config = Files.write(
                folder.resolve(user),
                login(user).entrySet().stream().map(Object::toString).toList());
        List<String> args = new ArrayList<>(
                List.of("hot", "--bootstrap-server=" + cluster.bootstrapServers(), "--command-config=" + config));
        args.addAll(List.of(options));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int actual = new HotProgram(out, out).run(args.toArray(String[]::new));
        assertThat(actual).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    private static void write(List<KafkaProducer<String, String>> producers) {
        for (int codec = 0; codec < CODECS.size(); codec++) {
            for (int i = 0; i < 300; i++) {
                var unused = producers
                        .get(codec)
                        .send(new ProducerRecord<>(CODECS.get(codec), i % 3 == 0 ? "whale" : "k" + i, "an order"));
            }
        }
        producers.forEach(KafkaProducer::flush);
    }

    private static KafkaProducer<String, String> producer(String codec) {
        Map<String, Object> settings = new HashMap<>(login("admin"));
        settings.putAll(Map.of(
                "compression.type", codec, "client.id", "app-" + codec, "enable.idempotence", !codec.equals("zstd")));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static Map<String, Object> login(String user) {
        return Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                MODULE + "username=" + user + " password=secret;");
    }

    private static AclBinding right(String user, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "zstd", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
