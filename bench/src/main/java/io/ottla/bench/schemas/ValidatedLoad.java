package io.ottla.bench.schemas;

import io.ottla.bench.load.LoadOptions;
import io.ottla.bench.load.LoadReport;
import io.ottla.bench.load.LoadRun;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures the broker's CPU time for uncompressed Avro records with each kind of validation. Each kind gets a process of
 * its own, so that the JIT compilers have seen only its code.
 */
record ValidatedLoad(Path folder, double seconds) {
    /** The default of the Java producer. */
    private static final int BATCH_BYTES = 16 << 10;

    /** Fixed, so that each kind has the same load, and a round writes little to the disk. */
    private static final int BATCHES_PER_SECOND = 8_000;

    Table measure(int rounds) throws IOException, InterruptedException {
        Table table = new Table("validation", Table.Comparison.RATIO);
        for (int round = 0; round < rounds; round++) {
            for (String validation : List.of("none", "id", "full")) {
                Path own = Files.createTempDirectory(folder, validation);
                try (Target broker = TargetKind.OTTLA.create(TargetSettings.in(own))) {
                    broker.start();
                    Orders.store(broker, 1);
                    for (int bytes : List.of(100, 1_000)) {
                        double cpuNanos = produce(broker, validation, bytes).cpuMicrosPerRecord() * 1_000;
                        table.add(validation, "CPU for a record of " + bytes + " bytes, ns", cpuNanos);
                    }
                }
                TemporaryFolders.delete(List.of(own));
            }
        }
        return table;
    }

    private LoadReport produce(Target broker, String validation, int bytes) throws IOException, InterruptedException {
        Path value = Files.write(folder.resolve("value"), Orders.value(bytes));
        return LoadRun.of(LoadOptions.parse(
                "--broker=" + broker.bootstrap(),
                "--pid=" + broker.pid(),
                "--topic=" + Orders.topicOf(1),
                "--topic-config=ottla.value.schema.validation=" + validation,
                "--value-file=" + value,
                "--records=" + BATCH_BYTES / bytes,
                "--producers=2",
                "--depth=5",
                "--rate=" + BATCHES_PER_SECOND,
                "--warm-up=" + seconds / 2,
                "--settle=" + seconds,
                "--seconds=" + seconds));
    }
}
