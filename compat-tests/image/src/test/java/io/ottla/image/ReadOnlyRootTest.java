package io.ottla.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the image with only its data folder writable. The steps are in a script that the archives share. */
@Cell(client = "Container engine", target = TargetKind.OTTLA)
class ReadOnlyRootTest {
    private static final Path ROOT = Path.of(System.getProperty("ottla.root"));
    private static final Path EXPORTER =
            ROOT.resolve("compat-tests/image/target/dependency/jmx_prometheus_javaagent.jar");

    @Test
    @DisplayName("a read-only root, with the JMX exporter and all codecs")
    void theBrokerAndTheToolsWorkWithTheExporterAndAllCodecs(Engine engine) {
        Engine.Answer tried = engine.run(
                "run",
                "--rm",
                "--network=none",
                "--read-only",
                "--tmpfs=/tmp:ro",
                "--tmpfs=/var/tmp:ro",
                "--tmpfs=/data:noexec,mode=1777",
                "--env=KAFKA_LOG_DIRS=/data/log",
                "--env=KAFKA_OTTLA_SCHEMAS_LISTENER=0.0.0.0:8081",
                "--volume=" + EXPORTER + ":/exporter.jar:ro",
                "--volume=" + ROOT.resolve("package/try-read-only") + ":/try:ro",
                Engine.IMAGE,
                "bash",
                "/try",
                "/etc/kafka/docker/run");

        assertThat(tried.exitCode()).as(tried.text()).isZero();
    }
}
