package io.ottla.broker.node;

import io.ottla.broker.api.sign.CrossingReadsSign;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.zone.Zones;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import java.util.List;

/** The racks of clients, and the traffic between zones. Only a broker with a rack or a replica selector has this part. */
final class ZoneWiring implements BrokerPart {
    private final Node node;
    private final Zones zones;

    ZoneWiring(Node node, Partitions partitions, boolean hasSelector) {
        this.node = node;
        this.zones = new Zones(node.settings().node().rack(), hasSelector, node.metrics());
        zones.configure(node.settings().configs());
        partitions.serveBy(zones);
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.whenConfigured(node, zones::configure);
    }

    @Override
    public List<Sign> signs() {
        return zones.crossingReads(node.machine().nowMs()).stream()
                .map(CrossingReadsSign::of)
                .toList();
    }
}
