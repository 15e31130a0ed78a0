package io.ottla.bench.queues;

import io.ottla.bench.turns.Turns;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;
import java.nio.file.Path;

/** Measures share groups and delayed topics. */
public final class Queues {
    private Queues() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Turns.run(arguments, (kind, folder, figures) -> {
            try (Target target = kind.create(settingsIn(folder))) {
                target.start();
                new OneTurn(kind, target, figures).run();
            }
        });
    }

    static TargetSettings settingsIn(Path folder) {
        return TargetSettings.in(folder)
                .with("offsets.topic.num.partitions", "50")
                .with("share.coordinator.state.topic.num.partitions", "50")
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1")
                .with(ReferenceJvm.STOCK);
    }
}
