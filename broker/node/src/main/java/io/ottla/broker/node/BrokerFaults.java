package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.data.follow.CopiedPartitions;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.data.repair.Repairs;
import io.ottla.broker.data.repair.ReplicaStatus;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Faults;
import io.ottla.broker.part.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the faults of a broker's parts. */
record BrokerFaults(
        Node node,
        BrokerRole broker,
        StallWiring stalls,
        RepairWiring repair,
        ReplicationWiring replication,
        List<BrokerPart> parts)
        implements Faults {
    @Override
    public boolean isDiskHanging() {
        return stalls.trouble().isPresent();
    }

    @Override
    public Optional<String> outage() {
        return stalls.outage();
    }

    @Override
    public List<ReplicaStatus> troubledReplicas() {
        return repair.repairs().map(Repairs::snapshot).orElse(List.of());
    }

    @Override
    public List<KeptOffsets> keptOffsets() {
        return replication.copied().map(CopiedPartitions::kept).orElse(List.of());
    }

    @Override
    public List<Sign> signs() {
        List<Sign> signs = new ArrayList<>(Signs.ofReplicas(troubledReplicas()));
        signs.addAll(Signs.ofKept(keptOffsets()));
        signs.addAll(Signs.ofBudget(node.budget()));
        signs.addAll(Signs.ofMissingSources(broker.partitions().views().current()));
        signs.addAll(Signs.ofRestores(broker.partitions().views().current()));

        broker.network()
                .tls()
                .map(TlsEndpoints::certificates)
                .orElse(Map.of())
                .forEach((listener, own) -> Signs.ofCertificate(
                                "the listener " + listener, own, node.machine().nowMs())
                        .ifPresent(signs::add));
        parts.forEach(part -> signs.addAll(part.signs()));
        return signs;
    }
}
