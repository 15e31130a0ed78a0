package io.ottla.broker.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which parts of a log a report shows. */
class LogFilterTest {
    private static final String TIME = "2026-03-01 12:00:00.123 ";
    private static final String OWN = TIME + "WARN  LogDirs - ";

    private final Censor censor = new Censor();

    private List<String> filtered(String log) {
        return new LogFilter(Set.of("LogDirs", "LoginOutcomes", "Ottla"), censor)
                .apply(log.lines().toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OWN + "Could not open /var/lib/ottla/orders-0/00000000000000000000.log of q8WvS0b1TmKc3xJd9uYHfA",
                OWN + "Took /data offline: java.io.IOException: No space left on device",
                TIME + "WARN  Ottla - config.providers is ignored: no listener has TLS or logins",
                TIME + "ERROR Ottla - ottla: cannot start: port 9092 is in use",
                "ottla: cannot start: port 9092 is in use",
                "Ottla 1.2.0 ready at localhost:9092, data in /data",
                "\tat java.base/java.lang.Thread.run(Thread.java:1474)"
            })
    void ottlasOwnWordsStay(String line) {
        assertThat(filtered(line)).containsExactly(line, "# Lines of an unknown form that were left out: 0");
    }

    @Test
    void aWrongPasswordIsNamedAsTheReason() {
        String refused = TIME + "INFO  LoginOutcomes - Refused the login of 127.0.0.1:4711: PLAIN: the password of ";

        assertThat(filtered(refused + "\"ann\" is wrong")).startsWith(refused + "[hidden] is wrong");
    }

    @Test
    void theSecretsOfPluginsAndOfBrokenLinesAreLearnt() {
        censor.learn(Map.of("my.plugin.api.token", "sesame-1", "user_alice", "\"sesame-2\";"));

        assertThat(filtered(OWN + "got sesame-1 and sesame-2")).startsWith(OWN + "got [hidden] and [hidden]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sesame",
                TIME + "INFO  VaultProvider - got sesame",
                TIME + "INFO  LoginOutcomes - Refused the login of 127.0.0.1:4711: sesame has expired",
                TIME + "INFO  LoginOutcomes - Refused the login of 127.0.0.1:4711: PLAIN: sesame: the password of \"",
                TIME + "WARN  Ottla - unknown key open.sesame (server.properties, line 3) is ignored",
                "ottla: unknown key open.sesame (server.properties, line 3) is ignored",
                TIME + "DEBUG LogDirs - read sesame",
                TIME + "INFO  Ottla - a plug-in prints sesame",
                TIME + "ERROR VaultProvider - failed\njava.io.IOException: sesame\nsesame",
                OWN + "failed: java.lang.NumberFormatException: sesame",
                OWN + "failed\nCaused by: org.example.VaultException: sesame",
                OWN + "failed: java.io.IOException: org.example.VaultException: sesame",
                OWN + "Refused the login of \"open sesame\": wrong password",
                OWN + "Refused \"open\" sesame\" again",
                OWN + "Module required username=a password=sesame;",
                OWN + "Module required user_alice=sesame;",
                OWN + "cannot read https://user:sesame@example.org/keys",
                OWN + "cannot read https://example.org/keys?signed=sesame",
                OWN + "skipped a record with key=sesame",
                OWN + "skipped a record with value: open sesame",
                OWN + "sent Bearer sesame",
                OWN + "got eyJhbGciOiJub25lIn0.sesame.",
                OWN + "signed by wJalrXUtnFEMI/K7MDENG/sesameCYEXAMPLEKEY"
            })
    void aSecretIsLeftOut(String log) {
        assertThat(filtered(log)).noneMatch(line -> line.contains("sesame"));
    }

    @Test
    void theSecretsOfTheSettingsAreHiddenInAnyMessage() {
        censor.learn(Map.of(
                "ssl.key.password", "first-secret",
                "sasl.jaas.config", "Module required username=\"operator\" password=\"second one\" user_b=third-one;"));

        assertThat(filtered(OWN + "operator tried first-secret, second one and third-one"))
                .contains(OWN + "operator tried [hidden], [hidden] and [hidden]");
    }

    @Test
    void aForeignEventKeepsItsTimeAndItsExceptionsClass() {
        assertThat(filtered(TIME + "ERROR Vault - failed\norg.example.VaultException: sesame\nmore"))
                .containsExactly(
                        TIME + "ERROR Vault - [hidden]",
                        "org.example.VaultException",
                        "# Lines of an unknown form that were left out: 1");
    }

    @Test
    void onlyTheEndOfALongLogIsRead(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("log"), "first\n" + "x".repeat(RecentLog.BYTES_MAX) + "\nlast\n");

        List<String> lines = RecentLog.inFile(file);

        assertThat(lines.size()).isEqualTo(2);
        assertThat(lines.getLast()).isEqualTo("last");
    }
}
