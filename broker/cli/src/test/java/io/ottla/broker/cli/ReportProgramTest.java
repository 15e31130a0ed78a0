package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.report.LocalParts;
import io.ottla.broker.config.Settings;
import io.ottla.broker.text.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ottla report}. Each planted secret and record has the word "sesame". */
@Tag("full")
@Timeout(120)
class ReportProgramTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String LOG = """
            2026-03-01 12:00:00.123 WARN  LogDirs - the disk is full
            2026-03-01 12:00:00.124 WARN  LogDirs - somebody wrote sesame-of-admin here
            2026-03-01 12:00:00.124 WARN  LogDirs - and sesame-of-user there
            2026-03-01 12:00:00.125 INFO  VaultProvider - got sesame
            """;

    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private int report(Map<String, String> variables, String... options) {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Stream<String> arguments = Stream.concat(Stream.of("report", "--output=" + archive()), Stream.of(options));
        return new ReportProgram(new LocalParts(folder, variables), out, out).run(arguments.toArray(String[]::new));
    }

    private Path archive() {
        return folder.resolve("report.zip");
    }

    private Map<String, String> parts() throws IOException {
        Map<String, String> parts = new TreeMap<>();
        try (ZipFile zip = new ZipFile(archive().toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                parts.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return parts;
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Path write(String name, Map<String, String> settings) throws IOException {
        StringBuilder text = new StringBuilder();
        settings.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        return write(name, text.toString());
    }

    /** Also adds a group that lags, so that the status repeats its name. */
    private static void addTopicWithRecord(Map<String, String> client) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>copyOf(client));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>copyOf(client), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "7654321"))))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", 0, System.currentTimeMillis() - 600_000, "sesame", "sesame"))
                    .get();
            var start = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0, "sesame"));
            admin.alterConsumerGroupOffsets("of token=tahini", start).all().get();
        }
    }

    private static Map<String, String> nodeWithSecrets() {
        return new TreeMap<>(Map.of(
                "listeners",
                "SASL_PLAINTEXT://localhost:0",
                "security.inter.broker.protocol",
                "SASL_PLAINTEXT",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                PLAIN + "user_admin=\"sesame-of-admin\";",
                "sasl.oauthbearer.token.endpoint.url",
                "https://localhost/token?client=sesame",
                "auto.create.topics.enable",
                "false",
                "offsets.topic.num.partitions",
                "1",
                "ottla.metrics.listener",
                "localhost:0"));
    }

    @Test
    void aReportOnANodeHasAllPartsAndNoSecret() throws Exception {
        Map<String, String> node = nodeWithSecrets();
        try (Ottla broker = Ottla.start(Settings.builder(node).temporaryData().build())) {
            Map<String, String> client = Map.of(
                    "bootstrap.servers",
                    broker.bootstrapServers(),
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "ssl.key.password",
                    "sesame-of-user",
                    "sasl.mechanism",
                    "PLAIN",
                    "sasl.jaas.config",
                    PLAIN + "username=\"admin\" password=\"sesame-of-admin\";");
            addTopicWithRecord(client);
            node.put(
                    "ottla.metrics.listener",
                    ":" + broker.metricsEndpoint().orElseThrow().port());
            node.put("listeners", "SASL_PLAINTEXT://" + broker.bootstrapServers());
            write("config/server.properties", node);
            write("logs/server.log", LOG);

            int exitCode = report(
                    Map.of("KAFKA_SSL_KEY_PASSWORD", "sesame-of-key", "OTHER", "sesame"),
                    "--log=" + folder.resolve("logs"),
                    "--command-config=" + write("client.properties", client));

            assertThat(exitCode).as(printed.toString(UTF_8)).isZero();
        }
        Map<String, String> parts = parts();
        assertThat(parts.get("contents.txt")).doesNotContain("missing");
        assertThat(parts.get("status.txt")).contains("Group of token=[hidden]").doesNotContain("tahini");
        assertThat(Json.object(parts.get("status.json")).toString())
                .contains("group=of token=[hidden]")
                .doesNotContain("tahini");
        assertThat(parts.get("brokers/1/settings.txt")).contains("auto.create.topics.enable=false", "url=[hidden]");
        assertThat(parts.get("brokers/1/versions.txt")).contains("feature metadata.version is at level");
        assertThat(parts.get("topics/settings.txt")).endsWith("[orders]\nretention.ms=7654321\n");
        assertThat(parts.get("topics/partitions.txt")).contains("orders-0 leader 1");
        assertThat(parts.get("node/settings.txt")).contains("mechanisms=PLAIN", "ssl.key.password=[hidden]");
        assertThat(parts.get("node/metrics.txt")).contains("ottla_requests_total");
        assertThat(parts.get("node/log.txt")).contains("the disk is full", "somebody wrote [hidden] here");
        assertThat(parts.toString() + printed).doesNotContain("sesame");
        assertThat(Files.getPosixFilePermissions(archive())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void whileTheClusterIsDownTheRestIsWrittenWithTheCauses() throws Exception {
        // The port is taken, but nothing listens there.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "localhost:" + closed.getLocalPort();

            int exitCode = report(
                    Map.of(),
                    "--bootstrap-server=" + address,
                    "--metrics=" + address,
                    "--config=" + folder.resolve("lost.properties"),
                    "--log=" + write("out.log", LOG),
                    "--json");

            assertThat(exitCode).as(printed.toString(UTF_8)).isZero();
            assertThat(parts().get("contents.txt"))
                    .contains(
                            "missing status: cannot ask " + address,
                            "missing brokers and topics: cannot ask " + address,
                            "missing node/settings.txt: there is no file",
                            ".txt: cannot read http://" + address);
        }
        assertThat(parts().get("node/log.txt")).contains("the disk is full");
        assertThat(printed.toString(UTF_8))
                .contains("{\"file\":\"" + archive() + "\",\"missing\":[\"node/settings.txt: ");
    }

    @Test
    void anExistingFileStays() throws Exception {
        write("report.zip", "earlier");

        assertThat(report(Map.of(), "--bootstrap-server=127.0.0.1:1")).isEqualTo(ExitCode.FAILED);
        assertThat(printed.toString(UTF_8)).contains("exists already");
        assertThat(archive()).hasContent("earlier");
    }
}
