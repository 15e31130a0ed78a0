package io.ottla.broker.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker without the metrics endpoint, the console, the schema registry, mirrors and OAUTHBEARER does not load the classes for them. */
@Timeout(120)
@Tag("full")
class AbsentWhenOffTest {
    /** The few classes by which a feature checks its keys, and waits for its first use. */
    private static final List<String> ENTRANCES = List.of(
            "Feature source:",
            ".schemas.SchemaValidator ",
            ".wiring.SchemaPart",
            ".wiring.TelemetryPart",
            ".ConsoleKeys",
            ".MetricsKeys ",
            ".MirrorKeys ",
            ".PluginKeys ",
            ".ProvisionKeys ",
            ".SchemasKeys ",
            ".TierKeys");

    @TempDir
    Path folder;

    @Test
    void aBrokerWithoutTheseFeaturesLoadsNoneOfTheirClasses() throws Exception {
        List<String> loaded = classesOfAStart();

        assertThat(loaded).anyMatch(line -> line.contains("io.ottla.broker.metrics.MetricsRegistry"));
        // The first JSON is the audit log's line about the rehearsal's topic.
        assertThat(loaded.stream().takeWhile(line -> !line.contains("audit.MetadataLines")))
                .noneMatch(line -> line.contains("tools.jackson"));
        assertThat(loaded)
                .filteredOn(line -> ENTRANCES.stream().noneMatch(line::contains))
                .noneMatch(line -> line.contains("io.ottla.broker.monitoring.prometheus")
                        || line.contains("io.ottla.broker.console")
                        || line.contains("io.ottla.broker.api.web")
                        || line.contains("io.ottla.broker.schemas.http")
                        || line.contains("io.ottla.broker.schemas")
                        || line.contains("io.ottla.registry")
                        || line.contains("SchemaValidation")
                        || line.contains("SchemaRules")
                        || line.contains("RecordView")
                        || line.contains("io.ottla.formats")
                        || line.contains("io.ottla.broker.status.lag")
                        || line.contains("io.ottla.broker.status.activity")
                        || line.contains("io.ottla.broker.status.hot")
                        || line.matches(".*io[.]ottla[.]broker[.](data|meter|status)[.]traffic.*")
                        || line.contains("io.ottla.broker.net.ConnectionTraffic")
                        || line.contains("io.ottla.broker.monitoring.jmx")
                        || line.contains("JmxPart")
                        || line.contains("MetricsPort")
                        || line.contains("io.ottla.broker.tier")
                        || line.contains("io.ottla.storage.remote")
                        || line.contains("io.ottla.storage.object")
                        || line.matches(".*] io[.]ottla[.]\\S*[mM]irror.*")
                        || line.contains("io.prometheus")
                        || line.contains("httpserver")
                        || line.contains("io.ottla.broker.net.http")
                        || line.contains("io.netty.handler.codec.http")
                        || line.contains(".balance.")
                        || line.contains("io.ottla.broker.testing")
                        || line.contains("io.ottla.broker.cli.LogFiles")
                        || line.contains("logback.core.rolling")
                        || line.contains("org.jose4j")
                        || line.contains("org.bouncycastle")
                        || line.contains("org.snakeyaml")
                        || line.matches(".*] io[.]ottla[.]\\S*[pP]rovision.*")
                        || line.matches(".*] io[.]ottla[.]\\S*[pP]lugin.*")
                        || line.contains("] org.apache.kafka")
                        || line.contains("com.google.protobuf")
                        || line.matches(".*Telemetry\\w*Handler.*")
                        || line.contains("io.ottla.broker.monitoring.health.FirstCatchUp")
                        || line.contains("io.ottla.broker.monitoring.health.Readiness"));
    }

    /** Starts brokers in another process, by {@link Rehearsal}. Returns the JVM's log of loaded classes, one a line. */
    private List<String> classesOfAStart() throws IOException, InterruptedException {
        Path classes = folder.resolve("classes");
        Process start = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:class+load:file=" + classes,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Rehearsal.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        assertThat(start.waitFor()).isZero();
        try (Stream<String> lines = Files.lines(classes)) {
            return lines.toList();
        }
    }
}
