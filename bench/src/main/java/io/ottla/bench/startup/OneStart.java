package io.ottla.bench.startup;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Measures how soon a broker on an empty folder acknowledges its first record, and how much memory it takes after some
 * idle time.
 */
public final class OneStart {
    private final Duration idle;

    public OneStart(Duration idle) {
        this.idle = idle;
    }

    /** Starts the broker that {@code create} makes, measures it, and ends it. */
    public Measurement of(Function<TargetSettings, Target> create) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ottla-bench");
        try (Target target = create.apply(TargetSettings.in(folder).with(ReferenceJvm.STOCK))) {
            FirstRecord client = new FirstRecord(target.settings().port());
            long startNanos = System.nanoTime();
            target.launch();
            client.await();
            double firstRecordMs = (System.nanoTime() - startNanos) / 1e6;
            Thread.sleep(idle);
            double idleMib = ResidentMemory.kibOf(target.pid()) / 1024.0;
            return new Measurement(firstRecordMs, idleMib);
        } finally {
            TemporaryFolders.delete(List.of(folder));
        }
    }
}
