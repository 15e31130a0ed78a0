package io.ottla.broker.cli.move;

import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.storage.budget.StateBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the state of brokers with the budget that Ottla would have in their place. The launcher gives this command
 * the same heap as a node.
 */
public record HeapCheck(ClientSecurity security, ClusterSurvey.Result cluster) {
    private static final long MIB = 1 << 20;
    /** The state takes so much of the advised budget, which is well below the level of the warning. */
    private static final int ADVISED_PERCENT = 70;

    private static final long HEAP_STEP_MIB = 64;

    /** @param node the settings of the node on this machine. Other brokers are then left out */
    public List<Finding> findings(Optional<NodeConfig> node) {
        List<ClusterFacts.Broker> brokers = cluster.facts().brokers();
        for (ClusterFacts.Broker broker : brokers) {
            if (node.isPresent() && node.get().node().nodeId() == broker.id()) {
                return check(broker, node.get().storage().logDirs(), node.get().stateBytesMax());
            }
        }
        // The heap of a controller tells nothing about that of a broker.
        return node.isPresent()
                ? List.of()
                : brokers.stream()
                        .flatMap(broker -> check(broker, List.of(), defaultLimitBytes()).stream())
                        .toList();
    }

    private static long defaultLimitBytes() {
        return StateBudget.defaultBytes(Runtime.getRuntime().maxMemory());
    }

    private List<Finding> check(ClusterFacts.Broker broker, List<Path> logDirs, long limitBytes) {
        String subject = "broker " + broker.id();
        List<PeerAddress> address = cluster.metadata().brokers().stream()
                .filter(each -> each.nodeId() == broker.id())
                .map(each -> new PeerAddress(each.host(), each.port()))
                .toList();
        try {
            StateTally tally = new Connector(security)
                    .askAny(address, connection -> new StateSurvey(cluster, broker, connection).take(logDirs));
            return Stream.concat(
                            Stream.of(verdict(subject, tally, limitBytes)),
                            tally.gaps().stream().map(gap -> Finding.note(subject, gap)))
                    .toList();
        } catch (IOException e) {
            return List.of(Finding.note(subject, "the heap that its state needs is unknown: " + e.getMessage()));
        }
    }

    private static Finding verdict(String subject, StateTally tally, long limitBytes) {
        long advisedBytes = tally.bytes() * 100 / ADVISED_PERCENT;
        long heapMib = HEAP_STEP_MIB * (1 + advisedBytes / StateBudget.defaultBytes(HEAP_STEP_MIB * MIB));
        String text = "its state needs a heap of " + heapMib + " MB. It takes about " + Math.ceilDiv(tally.bytes(), MIB)
                + " MiB, and the node would have a budget of " + limitBytes / MIB + " MiB (" + tally.counts() + ")";
        if (tally.bytes() <= limitBytes) {
            return Finding.note(subject, text);
        }
        String key = limitBytes == defaultLimitBytes() ? "" : ", and remove " + StateBudget.KEY;
        return Finding.obstacle(
                subject, text, "Set OTTLA_HEAP=" + heapMib + "m or more, for the node and for this check" + key + ".");
    }
}
