package io.ottla.bench.soak.fault;

import java.io.IOException;

/** A copy of a running node starts beside it, with its id. */
final class Clone implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.node().launchCopy(strike.random().nextBoolean());
        strike.last(10, 16);
        strike.node().removeCopy();
    }
}
