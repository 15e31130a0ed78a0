package io.ottla.bench.soak.fault;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.accidents.FakeClock;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.util.List;

/** A copy of a running node starts beside it, with its id. */
final class Clone implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        Target copy = strike.node().copy(strike.random().nextBoolean());
        try (copy) {
            copy.launch();
            strike.last(10, 16);
            strike.remark(copy.isRunning() ? "the copy still runs" : "the copy has ended by itself");
        }
        FakeClock.removeSharedMemory(copy.pid());
        TemporaryFolders.delete(List.of(copy.dataFolder()));
    }
}
