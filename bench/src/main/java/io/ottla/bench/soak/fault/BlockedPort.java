package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Node;
import java.io.IOException;

/** A firewall drops all packets for a node's broker port. Its heartbeats go on. */
final class BlockedPort implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        Node node = strike.node();
        strike.cluster().networks().block(node.id(), node.settings().port());
        strike.last(5, 15);
        strike.cluster().networks().heal(node.id());
    }
}
