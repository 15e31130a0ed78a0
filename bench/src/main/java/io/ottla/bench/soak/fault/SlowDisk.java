package io.ottla.bench.soak.fault;

import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Each write to a node's disk takes long. */
final class SlowDisk implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        TargetSettings node = strike.node().settings();
        Duration delay = Duration.ofMillis(strike.pick(List.of(20, 200, 1_500)));
        strike.remark("each write takes " + delay.toMillis() + " ms");
        try (SlowWrites unusedFault = SlowWrites.begin(node, node.dataFolder(), delay)) {
            strike.last(8, 25);
        }
    }
}
