package io.ottla.bench.soak.cluster;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A single node that mirrors topics of the cluster. It has no faults of its own, and takes clients without TLS. */
public final class SecondSite implements AutoCloseable {
    private static final String SOURCE = "soak";

    private final Target node;

    /** @param toSource the settings of a client of the cluster */
    SecondSite(Path folder, Map<String, Object> toSource) {
        TargetSettings settings = TargetSettings.in(folder)
                .with("log.retention.check.interval.ms", "2000")
                .with("log.roll.ms", "15000");
        for (Map.Entry<String, Object> each : toSource.entrySet()) {
            settings = settings.with(
                    "ottla.mirror." + SOURCE + "." + each.getKey(),
                    each.getValue().toString());
        }
        node = TargetKind.OTTLA.create(settings);
        node.launch();
    }

    /** Returns false if the command has failed, as it does while the source lacks the topic. */
    public boolean mirror(String topic) {
        node.awaitReady();
        List<String> command = List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString(),
                "mirror",
                "start",
                SOURCE,
                "--topics=" + topic,
                "--bootstrap-server=" + node.bootstrap());
        return ToolProcess.run(command, null, Duration.ofMinutes(2)).exitCode() == 0;
    }

    public Map<String, Object> clientSettings() {
        return Map.of("bootstrap.servers", node.bootstrap(), "security.protocol", "PLAINTEXT");
    }

    @Override
    public void close() {
        node.close();
    }
}
