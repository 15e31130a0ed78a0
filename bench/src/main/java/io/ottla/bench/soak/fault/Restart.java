package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node is stopped by SIGTERM, and hands over its partitions. */
final class Restart implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.node().stop();
        strike.last(0, 5);
        strike.node().launch();
    }
}
