package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the output and exit codes of {@code ottla topics}, {@code produce}, {@code consume}, {@code groups} and
 * {@code configs} with those of Kafka's tools. Log lines and random ids may differ. Both use Ottla brokers: one broker
 * for Ottla's tools, and one for Kafka's.
 */
@Tag("long")
class CommandLineToolsTest {

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void allCallsEndAsWithKafkasTools(@TempDir Path folder, @TempDir Path ofKafka) throws Exception {
        List<Invocation> invocations = invocations();
        assertThat(invocations).hasSizeGreaterThanOrEqualTo(40);
        try (Target one = start(folder.resolve("one"));
                Target two = start(folder.resolve("two"))) {
            SoftAssertions all = new SoftAssertions();
            for (Invocation invocation : invocations) {
                // Both tools run at once, since they spend much of their time waiting.
                var byKafka = new FutureTask<>(() -> invocation.byKafka(two.bootstrap(), ofKafka));
                Thread.ofPlatform().start(byKafka);
                all.assertThat(invocation.byOttla(one.bootstrap(), folder))
                        .as(invocation.toString())
                        .isEqualTo(byKafka.get());
            }
            all.assertAll();
        }
    }

    private static Target start(Path folder) throws IOException {
        Target target = TargetKind.OTTLA.create(TargetSettings.in(Files.createDirectory(folder)));
        target.start();
        return target;
    }

    private static List<Invocation> invocations() throws IOException {
        try (InputStream file = CommandLineToolsTest.class.getResourceAsStream("/distribution/invocations.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Invocation::parse)
                    .toList();
        }
    }
}
