package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node's process freezes, as in a long garbage collection. */
final class Pause implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.node().process().signal("STOP");
        strike.last(1, 12);
        strike.node().process().signal("CONT");
    }
}
