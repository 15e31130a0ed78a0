package io.ottla.broker.api.discovery;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ListenerEndpoint;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the address at which a client can reach a broker. This is the address that the broker advertises on the
 * client's listener. The broker that runs this code may advertise none. For this broker, a client then gets the address
 * to which it has connected.
 *
 * @param nodeId the id of this broker
 * @param unadvertised the listeners of this broker that are open on all addresses and advertise none
 */
public record NodeAddresses(int nodeId, Set<String> unadvertised) {

    public NodeAddresses {
        unadvertised = Set.copyOf(unadvertised);
    }

    /** The broker's address for this client; empty when the broker lacks the client's listener. */
    public Optional<Node> nodeOf(BrokerRegistration broker, ConnectionInfo client) {
        if (broker.id() == nodeId && unadvertised.contains(client.listenerName())) {
            String host = withoutScope(client.local().getAddress());
            return Optional.of(new Node(nodeId, host, client.local().getPort(), broker.rack(), broker.fenced()));
        }
        ListenerEndpoint endpoint = broker.listeners().get(client.listenerName());
        return endpoint == null
                ? Optional.empty()
                : Optional.of(new Node(broker.id(), endpoint.host(), endpoint.port(), broker.rack(), broker.fenced()));
    }

    /** The scope of an IPv6 address names a network interface of this machine, which means nothing to the client. */
    private static String withoutScope(InetAddress address) {
        String text = address.getHostAddress();
        int scope = text.indexOf('%');
        return scope < 0 ? text : text.substring(0, scope);
    }
}
