package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node's disk is replaced by an empty one, which is formatted as the manual says. */
final class EmptiedDisk implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.endNode();
        strike.node().replaceDisk();
        strike.node().launch();
        strike.last(2, 10);
    }
}
