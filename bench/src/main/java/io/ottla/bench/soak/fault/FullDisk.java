package io.ottla.bench.soak.fault;

import java.io.IOException;

/** Another program takes all the space on a node's disk. */
final class FullDisk implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.node().disk().fillUp();
        strike.last(3, 15);
        strike.node().disk().makeRoom();
    }
}
