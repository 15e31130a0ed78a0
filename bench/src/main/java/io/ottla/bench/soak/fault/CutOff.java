package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A node loses its links to the other two. Clients still reach it. */
final class CutOff implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.cluster().networks().cutOff(strike.node().id());
        strike.last(3, 15);
        strike.cluster().networks().heal(strike.node().id());
    }
}
