package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Cluster;
import java.io.IOException;

/** A node's packets to one other node are dropped. Both still reach the third. */
final class CutLink implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        int from = strike.node().id();
        int to = strike.pick(Cluster.IDS.stream().filter(id -> id != from).toList());
        strike.remark("cutting the link to node " + to);
        strike.cluster().networks().cut(from, to);
        strike.last(3, 15);
        strike.cluster().networks().heal(from);
    }
}
