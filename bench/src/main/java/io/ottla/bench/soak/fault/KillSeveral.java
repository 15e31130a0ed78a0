package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Node;
import java.io.IOException;

/** All nodes that may restart are killed together, which ends the quorum. */
final class KillSeveral implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.remark("killing nodes " + strike.mortal().stream().map(Node::id).toList());
        for (Node node : strike.mortal()) {
            node.kill();
        }
        strike.last(0, 5);
        strike.mortal().forEach(Node::launch);
    }
}
