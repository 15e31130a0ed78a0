package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node starts without the mount of the tiered store, and gets it later. */
final class WrongMount implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.endNode();
        strike.node().unmountStore();
        strike.node().launch();
        // Within this time, the node is back in sync and leads again.
        strike.last(25, 35);
        strike.node().mountStore();
    }
}
