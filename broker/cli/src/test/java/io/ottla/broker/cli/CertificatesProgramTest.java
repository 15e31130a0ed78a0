package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the command {@code ottla certificates}: its files, messages and exit codes. */
class CertificatesProgramTest {
    private static final int DNS = 2;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path temp;

    private int run(String... options) {
        out.reset();
        err.reset();
        List<String> arguments = new ArrayList<>(List.of("certificates", "--output", folder().toString()));
        arguments.addAll(List.of(options));
        return new CertificatesProgram(
                        "this-machine",
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(arguments.toArray(String[]::new));
    }

    private Path folder() {
        return temp.resolve("certificates");
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(folder())) {
            for (Path each : all.toList()) {
                files.put(each.getFileName().toString(), Files.readString(each));
            }
        }
        return files;
    }

    private X509Certificate certificate(String file) throws Exception {
        String text = Files.readString(folder().resolve(file));
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new java.io.ByteArrayInputStream(
                        text.substring(text.indexOf("-----BEGIN CERT")).getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void upTo825DaysSuitApplesSystemsAndMoreGetAWarning() throws Exception {
        assertThat(run("--days", "825")).isZero();
        X509Certificate broker = certificate("broker.pem");
        assertThat(Duration.between(
                        broker.getNotBefore().toInstant(), broker.getNotAfter().toInstant()))
                .isBetween(Duration.ofDays(824), Duration.ofDays(825).minusSeconds(1));
        assertThat(err.size()).isZero();

        assertThat(run("--days", "1000", "--replace")).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("macOS and iOS", "--days 825");
    }

    @Test
    void theAuthoritySignsBrokersAndClients() throws Exception {
        assertThat(run("--client", "alice,bob")).isZero();
        X509Certificate authority = certificate("ca.pem");
        for (String file : List.of("broker.pem", "alice.pem", "bob.pem")) {
            X509Certificate signed = certificate(file);
            signed.verify(authority.getPublicKey());
            signed.checkValidity();
            assertThat(signed.getSubjectX500Principal().getName()).isEqualTo("CN=" + file.replace(".pem", ""));
            assertThat(signed.getIssuerX500Principal()).isEqualTo(authority.getSubjectX500Principal());
        }
    }

    @Test
    void brokerCertificatesNameTheMachineAndTheGivenHosts() throws Exception {
        assertThat(run("--host", "kafka.example", "--host", "10.0.0.7")).isZero();
        List<String> names = certificate("broker.pem").getSubjectAlternativeNames().stream()
                .filter(name -> name.getFirst().equals(DNS))
                .map(name -> (String) name.getLast())
                .toList();
        assertThat(names).containsExactly("localhost", "this-machine", "kafka.example");
        assertThat(certificate("broker.pem").getSubjectAlternativeNames().toString())
                .contains("127.0.0.1", "10.0.0.7");
    }

    @Test
    void onlyTheOwnerMayReadTheFiles() throws IOException {
        assertThat(run()).isZero();
        try (Stream<Path> all = Files.list(folder())) {
            for (Path each : all.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                        .as(each.toString())
                        .isEqualTo("rw-------");
            }
        }
        assertThat(files())
                .containsOnlyKeys("ca.pem", "broker.pem", "broker.properties", "client.pem", "client.properties");
    }

    @Test
    void existingFilesAreReplacedOnlyOnRequest() throws IOException {
        Files.createDirectories(folder());
        Files.writeString(folder().resolve("client.pem"), "mine");
        assertThat(run()).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("client.pem exists already", "--replace");
        assertThat(files()).containsOnly(Map.entry("client.pem", "mine"));

        assertThat(run("--replace")).isZero();
        assertThat(files().get("client.pem")).contains("BEGIN CERTIFICATE");
    }

    @ParameterizedTest
    @CsvSource({
        "--host,    kafka:9092, is not a host name or address",
        "--client,  ../alice,   cannot be a client",
        "--client,  broker,     cannot be a client",
        "--client,  CA,         cannot be a client",
        "--client,  Broker,     cannot be a client",
        "--client,  'bob,Bob',  differs from another client only in capital letters",
        "--days,    0,          is not a number from 1",
        "--colour,  red,        see 'ottla certificates --help'"
    })
    void wrongOptionsWriteNothing(String option, String value, String message) {
        assertThat(run(option, value)).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains(message).hasLineCount(1);
        assertThat(folder()).doesNotExist();
    }
}
