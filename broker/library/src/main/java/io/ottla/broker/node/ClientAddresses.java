package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NetworkSettings;
import io.ottla.broker.net.BoundListener;
import io.ottla.controller.image.ListenerEndpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The addresses of this broker's listeners, as clients and other nodes get them.
 *
 * @param hasPeers whether other nodes can connect to this node
 */
record ClientAddresses(NetworkSettings settings, boolean hasPeers) {
    /**
     * The listeners that are bound to every address and advertise no address. Their clients are sent to the address
     * that they have connected to.
     */
    Set<String> unadvertised() {
        return settings.listeners().stream()
                .filter(listener ->
                        listener.advertised().isEmpty() && listener.host().isEmpty())
                .map(Listener::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The addresses of the bound listeners, in their order, for clients on this machine. The host is {@code localhost}
     * for a listener that is bound to every address and advertises no address.
     */
    List<Endpoint> endpoints(List<BoundListener> bound) {
        return bound.stream()
                .map(open -> reachableAt(listenerOf(open), open, "localhost"))
                .toList();
    }

    /** The addresses of the bound listeners in the form for the broker's registration. */
    List<ListenerEndpoint> toRegister(List<BoundListener> bound) {
        return bound.stream().map(this::toRegister).toList();
    }

    private ListenerEndpoint toRegister(BoundListener bound) {
        Listener listener = listenerOf(bound);
        String ownName = listener.host().isEmpty() ? ownName(hasPeers) : listener.host();
        Endpoint endpoint = reachableAt(listener, bound, ownName);
        return new ListenerEndpoint(
                bound.name(),
                endpoint.host(),
                endpoint.port(),
                listener.securityProtocol().id());
    }

    private Listener listenerOf(BoundListener bound) {
        return settings.listener(bound.name()).orElseThrow();
    }

    /**
     * The advertised address, or else the bound address. An advertised port of 0 stands for the bound port.
     *
     * @param ownName the host of a listener that is bound to every address
     */
    private static Endpoint reachableAt(Listener listener, BoundListener bound, String ownName) {
        String host = listener.host().isEmpty() ? ownName : listener.host();
        Endpoint told = listener.advertised().orElse(new Endpoint(host, 0));
        return told.port() == 0 ? new Endpoint(told.host(), bound.address().getPort()) : told;
    }

    /**
     * The host name that other nodes get for a listener that is bound to every address. As in Kafka, this is the
     * machine's canonical name. Finding the name may take a DNS request.
     *
     * @param hasPeers whether other nodes can connect to this node. If not, the name is {@code localhost}
     */
    static String ownName(boolean hasPeers) {
        try {
            return hasPeers ? InetAddress.getLocalHost().getCanonicalHostName() : "localhost";
        } catch (UnknownHostException nameless) {
            return "localhost";
        }
    }
}
