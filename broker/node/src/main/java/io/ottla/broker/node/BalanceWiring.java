package io.ottla.broker.node;

import io.ottla.broker.config.BalanceSettings;
import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.control.balance.Filler;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.shard.Waiting;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The thread that fills new brokers, if the settings ask for it. */
record BalanceWiring(Node node, NetworkWiring network, Optional<OtherBrokers> others) implements BrokerPart {
    private static final long STOP_PATIENCE_MS = 30_000;

    @Override
    public void begin() {
        long bytesPerSecond =
                BalanceSettings.of(node.settings().configs().given()).bytesPerSecond();
        if (bytesPerSecond > 0 && others.isPresent()) {
            start(others.get(), bytesPerSecond);
        }
    }

    private void start(OtherBrokers brokers, long bytesPerSecond) {
        PeerCalls peers = network.connections(network.toBrokers());
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        node.threads().startWaiter("balance", waiting -> {
            try {
                var client = new NodeClient(peers, brokers::addressOf, ClusterAdmin.ANSWER_TIMEOUT_MS, waiting);
                BrokerCalls calls = client.preferring(node.id());
                var filler = new Filler(node.id(), brokers.images(), () -> ClusterAdmin.ofNode(calls), bytesPerSecond);
                do {
                    filler.tick();
                } while (pause(waiting, stopped));
            } finally {
                ended.complete(null);
            }
        });
        node.parts().add("The filling of new brokers", () -> {
            stopped.complete(null);
            peers.close();
            node.threads().await(ended, STOP_PATIENCE_MS);
        });
    }

    /** Returns false if the thread is to end. */
    private boolean pause(Waiting waiting, CompletableFuture<Void> stopped) {
        try {
            waiting.await(stopped, node.settings().controller().brokerHeartbeatIntervalMs());
            return false;
        } catch (TimeoutException due) {
            return true;
        } catch (InterruptedException | ExecutionException e) {
            return false;
        }
    }
}
