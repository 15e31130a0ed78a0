package io.ottla.broker.node;

import io.ottla.broker.api.sharestate.ShareStateHandlers;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.share.ShareCoordinatorSettings;
import io.ottla.broker.coordinator.share.ShareCoordinators;
import io.ottla.broker.coordinator.share.client.CoordinatorLink;
import io.ottla.broker.coordinator.share.client.ShareStateClient;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Lazy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The share coordinators, their APIs, and the way to those of all brokers. Each is made when it is first needed. */
final class ShareStateWiring implements BrokerPart {
    private final Node node;
    private final Lazy<ShareCoordinators> coordinators;
    private final Lazy<ShareStateClient> client;

    /** Set by {@link #follow}, and read on other threads. */
    private volatile ControllerAccess cluster;

    ShareStateWiring(Node node, PartitionService partitions, ReplicationWiring replication) {
        this.node = node;
        Optional<CoordinatorLink> others = replication.others().map(brokers -> link(brokers, replication));
        coordinators = new Lazy<>(() -> new ShareCoordinators(settings(), partitions, node.metrics()));
        client = new Lazy<>(() -> new ShareStateClient(
                node.id(),
                () -> partitions.views().current().image(),
                coordinators.get(),
                others,
                Handlers.coordinatorTopics(node.settings(), cluster.controller(), cluster.commands())
                        .ofShares(),
                partitions.partitions().shards().getLast()));
        node.parts().addAwaited("The share coordinators", this::stop);
    }

    /** The link has connections of its own: its answers wait for followers, and would hold up others. */
    private CoordinatorLink link(OtherBrokers brokers, ReplicationWiring replication) {
        PeerCalls peers = replication.callsUntilFenced();
        node.parts().add("The connections to share coordinators", peers::close);
        return new CoordinatorLink(peers, brokers::addressOf, brokers.timeoutMs());
    }

    private ShareCoordinatorSettings settings() {
        return ShareCoordinatorSettings.of(node.settings().configs());
    }

    /** Called on any thread, after {@link #follow}, and only when a share group needs its states. */
    ShareStates states() {
        return client.get();
    }

    @Override
    public void follow(ControllerAccess access) {
        cluster = access;
        access.controller().addListener((before, after, delta) -> {
            if (after.topics().topic(ShareCoordinators.TOPIC) != null) {
                coordinators.get().clusterChanged(after, delta);
            }
        });
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess access) {
        return ShareStateHandlers.of(coordinators);
    }

    @Override
    public void afterJoin() {
        node.parts()
                .add(
                        "The waits for share coordinators",
                        () -> client.ifMade().ifPresent(ShareStateClient::stopRepeating));
    }

    private CompletableFuture<Void> stop() {
        return coordinators.ifMade().map(ShareCoordinators::stop).orElse(CompletableFuture.completedFuture(null));
    }
}
