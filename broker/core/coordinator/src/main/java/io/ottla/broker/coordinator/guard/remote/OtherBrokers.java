package io.ottla.broker.coordinator.guard.remote;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the addresses of other brokers, and sends requests to them. Any thread may use it.
 *
 * @param nodeId this broker
 * @param listener the name of the listener for brokers ({@code inter.broker.listener.name})
 * @param markerPeers the connections for transaction markers. The answer to a marker waits for the partition's
 *     followers, and each connection answers in order. So a slow follower would hold up all other answers
 * @param peers the connections for all other requests
 * @param timeoutMs how long a request waits for its answer
 */
public record OtherBrokers(
        int nodeId,
        String listener,
        Supplier<ClusterImage> images,
        PeerCalls markerPeers,
        PeerCalls peers,
        int timeoutMs) {

    /** Returns the address of a partition's leader. Empty if this broker leads it, or if the leader is unknown. */
    Optional<PeerAddress> leaderOf(TopicPartition partition) {
        ClusterImage image = images.get();
        PartitionRegistration known = image.topics().partition(partition.topic(), partition.partition());
        if (known == null || known.leader() == nodeId) {
            return Optional.empty();
        }
        return addressOf(known.leader());
    }

    /** Returns where a broker listens for other brokers. Empty if it is not registered. */
    public Optional<PeerAddress> addressOf(int brokerId) {
        ClusterImage image = images.get();
        BrokerRegistration broker = image.nodes().broker(brokerId);
        ListenerEndpoint endpoint = broker == null ? null : broker.listeners().get(listener);
        return endpoint == null
                ? Optional.empty()
                : Optional.of(new PeerAddress(image.clusterId(), brokerId, endpoint.host(), endpoint.port()));
    }

    /** Sends a request. Any thread may call {@code then} with the outcome, even before this method returns. */
    <R> void call(PeerAddress broker, PeerCall<R> call, Consumer<Outcome<R>> then) {
        peers.call(broker, call, then);
    }

    /** Like {@link #call}, for a request that writes markers. */
    <R> void callForMarkers(PeerAddress broker, PeerCall<R> call, Consumer<Outcome<R>> then) {
        markerPeers.call(broker, call, then);
    }

    /** Closes all connections, but does not wait until they are closed. */
    public void close() {
        markerPeers.close();
        peers.close();
    }
}
