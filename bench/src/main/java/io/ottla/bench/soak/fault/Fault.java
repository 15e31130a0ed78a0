package io.ottla.bench.soak.fault;

import java.io.IOException;

/** Harms a node for a while, and then takes the cause away. The cluster has to do the rest. */
interface Fault {
    /** Calls {@link Strike#last} once, and leaves each node launched. */
    void cause(Strike strike) throws IOException, InterruptedException;
}
