package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node is killed by SIGKILL. */
final class Kill implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.node().kill();
        strike.last(0, 8);
        strike.node().launch();
    }
}
