package io.ottla.broker.mirror.source;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.message.MetadataResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A cluster that this broker copies from, and what is known of its brokers. Any thread may use it. */
public final class SourceCluster {
    /** A quota at the source can name the mirror by this. */
    public static final String CLIENT_ID = "ottla-mirror";

    /** The time for a request, beyond what a fetch is allowed to wait. */
    public static final int TIMEOUT_MS = 10_000;

    private final String name;
    private final List<PeerAddress> bootstrap;
    private final Supplier<PeerCalls> connections;
    private volatile Map<Integer, PeerAddress> brokers = Map.of();

    /** @param connections makes new connections, with the source's TLS and login. The caller closes them */
    public SourceCluster(String name, List<PeerAddress> bootstrap, Supplier<PeerCalls> connections) {
        this.name = name;
        this.bootstrap = List.copyOf(bootstrap);
        this.connections = connections;
    }

    public String name() {
        return name;
    }

    public PeerCalls newConnections() {
        return connections.get();
    }

    /** The addresses to ask for metadata. A bootstrap address may lead to this cluster by now, so the brokers' own follow. */
    public List<PeerAddress> anyOf() {
        Stream<PeerAddress> known = brokers.values().stream().map(each -> new PeerAddress(each.host(), each.port()));
        return Stream.concat(bootstrap.stream(), known).distinct().toList();
    }

    /** Notes the brokers in an answer that is known to come from the source. */
    public void learn(MetadataResponse metadata) {
        Map<Integer, PeerAddress> found = new TreeMap<>();
        metadata.brokers()
                .forEach(each -> found.put(
                        each.nodeId(), new PeerAddress(metadata.clusterId(), each.nodeId(), each.host(), each.port())));
        brokers = found;
    }

    public Optional<PeerAddress> addressOf(int brokerId) {
        return Optional.ofNullable(brokers.get(brokerId));
    }

    /** Says why an address has given no answer. */
    public static String describe(PeerAddress address, Outcome<?> outcome) {
        String why = switch (outcome) {
            case Outcome.Refused<?> refused -> refused.refusal().detail();
            case Outcome.TimedOut<?> late -> "no response in time";
            case Outcome.Disconnected<?> broken -> broken.why();
            case Outcome.Closed<?> closed -> "this broker stops";
            case Outcome.Answered<?> answered -> "its response is of no use";
        };
        return "cannot ask " + address + ": " + why;
    }

    public static String describeStranger(PeerAddress address, String clusterId, String expectedId) {
        return address + " belongs to the cluster " + clusterId + ", but the source was " + expectedId;
    }
}
