package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node is away until the others have compacted away tombstones and markers that it lacks. */
final class LongAbsence implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.endNode();
        // The compacted topic keeps its tombstones for 20 s after their first compaction.
        strike.last(35, 45);
        strike.node().launch();
    }
}
