package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move must not change what a file says about records, logins or rights. */
class KafkasReadingTest {
    @TempDir
    private Path folder;

    private TrialStart compare(String lines) throws IOException {
        Path file = Files.writeString(folder.resolve("my.properties"), "node.id=1\n" + lines);
        return TrialStart.ofKafkasReading(file, PropertiesFile.read(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOG.RETENTION.HOURS=1", "export log.retention.hours=1", "KAFKA_LOG_RETENTION_HOURS=1"})
    void aLineThatOverridesKafkasOwnIsRefused(String line) throws IOException {
        assertThat(compare("log.retention.hours=-1\n" + line).refusals())
                .singleElement()
                .asString()
                .contains("line 3: Kafka ignores this line");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allow.everyone.if.no.acl.found=\"true\"",
                "super.users='User:hush'",
                "listener.name.a.plain.sasl.jaas.config=a.B required user_a=\"hush-ü\";"
            })
    void anotherReadingOfLoginsOrRightsIsRefused(String line) throws IOException {
        assertThat(compare(line).refusals())
                .singleElement()
                .asString()
                .contains("line 2: Kafka reads another value")
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker.rack='a'", "broker.rack=zürich", "super.users=User:a;User:b;"})
    void otherSpellingsGetAWarning(String line) throws IOException {
        TrialStart trial = compare(line);

        assertThat(trial.refusals()).isEmpty();
        assertThat(trial.warnings()).hasSize(1);
    }
}
