package io.ottla.broker.node;

import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.deadletter.DeadLetterWriter;
import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.deadletter.LetterSender;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import java.util.Optional;

/** The writer of dead letters. It has connections of its own, since its answers wait for followers. */
final class DeadLetterWiring {
    private final int nodeId;
    private final PartitionService service;
    private final Optional<BatchSender.Remote> remote;

    DeadLetterWiring(Node node, PartitionService service, ReplicationWiring replication) {
        Optional<OtherBrokers> others = replication.others();
        this.nodeId = node.id();
        this.service = service;
        this.remote = others.isEmpty()
                ? Optional.empty()
                : Optional.of(remote(node, replication.callsUntilFenced(), others.get()));
    }

    private static BatchSender.Remote remote(Node node, PeerCalls peers, OtherBrokers others) {
        node.parts().add("The connections for dead letters", peers::close);
        return new BatchSender.Remote(peers, others::addressOf, others.timeoutMs());
    }

    BatchSender batches() {
        return new BatchSender(nodeId, service.partitions(), remote);
    }

    /** Makes the writer. Called once, on any thread. */
    DeadLetters letters(ControllerAccess cluster) {
        var sender = new LetterSender(batches(), cluster.commands()::createTopics, cluster.commands()::alterConfigs);
        return new DeadLetterWriter(service.partitions(), service.views()::current, sender);
    }
}
