package io.ottla.bench.queues;

import io.ottla.bench.turns.Turns;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;

/** Measures share groups and delayed topics. */
public final class Queues {
    private Queues() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Turns.run(arguments, (kind, folder, figures) -> {
            TargetSettings settings = TargetSettings.in(folder)
                    .with("offsets.topic.num.partitions", "50")
                    .with("share.coordinator.state.topic.num.partitions", "50")
                    .with("share.coordinator.state.topic.replication.factor", "1")
                    .with("share.coordinator.state.topic.min.isr", "1")
                    .with(ReferenceJvm.STOCK);
            try (Target target = kind.create(settings)) {
                target.start();
                new OneTurn(kind, target, figures).run();
            }
        });
    }
}
