package io.ottla.bench.crowd;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.ClusterBuilder;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceJvm;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The cluster of a case: three nodes with both roles, each with the default heap of its program. */
final class Nodes {
    private Nodes() {}

    static ClusterBuilder of(TargetKind kind, Path folder) {
        return ProcessCluster.in(folder)
                .kind(kind)
                .quorum(Quorum.STATIC)
                .replicated()
                .set("offsets.topic.num.partitions", "50")
                .configure(node -> node.with(ReferenceJvm.STOCK));
    }

    /** TLS without logins, on the listeners of the brokers and of the controllers. */
    static NodeSecurity tls(Path certificates) {
        NodeSecurity strictest = NodeSecurity.strictest(certificates, List.of());
        Map<String, String> ofNodes = new HashMap<>(strictest.ofNodes());
        ofNodes.keySet().removeIf(key -> !key.startsWith("ssl."));
        ofNodes.put("listener.security.protocol.map", "SSL:SSL,CONTROLLER:SSL");
        ofNodes.put("security.inter.broker.protocol", "SSL");
        Map<String, Object> ofClients = new HashMap<>(strictest.ofClients());
        ofClients.keySet().removeIf(key -> !key.startsWith("ssl."));
        ofClients.put("security.protocol", "SSL");
        return new NodeSecurity("SSL", ofNodes, ofClients, List.of());
    }

    static InetSocketAddress addressOf(Target node) {
        return new InetSocketAddress(node.settings().host(), node.settings().port());
    }

    /** The sums of the nodes that run. */
    static ProcessUsage usageOf(ProcessCluster cluster) {
        return ProcessUsage.of(cluster.nodes().stream()
                .filter(Target::isRunning)
                .map(Target::pid)
                .toList());
    }
}
