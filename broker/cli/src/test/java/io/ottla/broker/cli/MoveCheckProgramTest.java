package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command asks a broker with TLS, logins and ACLs. */
@Tag("full")
class MoveCheckProgramTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    private static Path folder;

    private static Ottla broker;

    @BeforeAll
    static void start() {
        PrintStream unread = new PrintStream(OutputStream.nullOutputStream());
        new CertificatesProgram("localhost", unread, unread).run("certificates", "--output", folder.toString());
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_SSL://localhost:0")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.location", folder.resolve("broker.pem").toString())
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("listener.name.sasl_ssl.plain.sasl.jaas.config", MODULE + "user_admin=secret user_guest=secret;")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static String check(int exitCode, String clientLine, String... serverLines) throws IOException {
        Path client = Files.write(
                folder.resolve("own.properties"),
                List.of(
                        "security.protocol=SASL_SSL",
                        "sasl.mechanism=PLAIN",
                        "sasl.jaas.config=" + MODULE + "username=admin password=secret;",
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + folder.resolve("ca.pem"),
                        clientLine));
        Path server = Files.write(folder.resolve("node.properties"), List.of(serverLines));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int actual = new MoveCheckProgram(out, out)
                .run(
                        "move-check",
                        "--bootstrap-server=" + broker.bootstrapServers(),
                        "--command-config=" + client,
                        "--config=" + server);
        assertThat(actual).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    @Test
    void aFolderWithoutKafkasDataIsNamed(@TempDir Path used, @TempDir Path empty) throws IOException {
        Files.createFile(used.resolve("meta.properties"));
        assertThat(check(0, "", "log.dirs=" + used + "," + empty))
                .contains("no data of Kafka in " + empty)
                .doesNotContain(used.toString());
    }

    @Test
    void aUsableFilePassesAndItsFolderIsLeftAlone() throws IOException {
        assertThat(check(0, "", "log.dirs=" + folder.resolve("data"))).contains("Brokers: 1.", "No obstacle");
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void eachRefusedLineOfTheFileIsAnObstacle() throws IOException {
        assertThat(check(1, "", "principal.builder.class=com.example.Own", "log.segment.bytes=1000"))
                .contains("line 1: principal.builder.class", "line 2: wrong value for log.segment", "Obstacles: 2");
    }

    @Test
    void aMechanismThatWouldBeTurnedOffIsAnObstacle() throws IOException {
        assertThat(check(
                        1,
                        "",
                        "listeners=SASL_PLAINTEXT://localhost:0",
                        "sasl.enabled.mechanisms=SCRAM-SHA-512,OAUTHBEARER"))
                .contains("does not offer OAUTHBEARER", "Correct or remove sasl.enabled.mechanisms");
    }

    @Test
    void aMissingCertificateIsAnObstacle() throws IOException {
        assertThat(check(1, "", "listeners=SSL://localhost:0", "ssl.keystore.location=" + folder.resolve("none.p12")))
                .contains("none.p12");
    }

    @Test
    void aFileWithoutItsOptionGetsTheOptionsOfTheCommand() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        new MoveCheckProgram(out, out)
                .run("move-check", "--bootstrap-server=" + broker.bootstrapServers(), "a.properties");
        assertThat(bytes.toString(UTF_8)).contains("write --command-config a.properties or --config a.properties");
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.jaas.config=" + MODULE + "username=guest password=secret;, the right DescribeConfigs",
        "sasl.jaas.config=" + MODULE + "username=nobody password=secret;, refuses the login",
        "sasl.jaas.config=secret, line 6: wrong value for sasl.jaas.config",
        "sasl.mechanism=OTHER, line 6: wrong value for sasl.mechanism:",
        "security.protocol=PLAINTEXT, --command-config",
        "security.protocol=PLAINTEXT, used no TLS and no login",
        "security.protocol=SSL, used TLS and no login",
        "ssl.truststore.location=, from an authority that is not trusted"
    })
    void aClusterThatCannotBeAskedGetsNoVerdict(String clientLine, String message) throws IOException {
        assertThat(check(2, clientLine, "node.id=1")).contains(message).doesNotContain("secret", "bstacle");
    }
}
