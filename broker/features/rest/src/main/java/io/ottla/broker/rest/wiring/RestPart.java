package io.ottla.broker.rest.wiring;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerNetwork;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.PortSecurity;
import io.ottla.broker.part.WebAddress;
import io.ottla.broker.part.WebPort;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.rest.RestKeys;
import io.ottla.broker.rest.form.RegistryAccess;
import io.ottla.broker.rest.http.Entrance;
import io.ottla.broker.rest.http.HeapRoom;
import io.ottla.broker.rest.http.RestEndpoint;
import io.ottla.broker.rest.http.Services;
import io.ottla.broker.rest.http.Throttles;
import io.ottla.broker.rest.send.Leaders;
import io.ottla.broker.rest.send.Producer;
import io.ottla.broker.schemas.wiring.RegistryPort;
import io.ottla.controller.Controller;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port of the REST proxy. Used on the thread that starts the node. */
final class RestPart implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(RestPart.class);

    private final Node node;
    private final Endpoint wanted;
    private PortSecurity security;
    private Optional<TlsSockets> tls;
    private RestEndpoint endpoint;
    private boolean mayHaveOtherBrokers;

    RestPart(Node node) {
        this.node = node;
        this.wanted = RestKeys.address(node.settings()).orElseThrow();
    }

    @Override
    public void bind(Optional<TlsEndpoints> endpoints) throws IOException {
        security = new PortSecurity(node, RestKeys.source(node.settings()), endpoints);
        tls = security.tls();
        try {
            endpoint = new RestEndpoint(
                    new InetSocketAddress(wanted.host(), wanted.port()), tls, node.metrics(), node.refusals());
        } catch (IOException e) {
            throw new IOException(
                    "the REST proxy cannot be served at " + wanted + ": "
                            + BindFailure.reason(e, "the key " + OttlaKeys.REST_LISTENER),
                    e);
        }
        node.parts().add("The port of the REST proxy", endpoint::close);
    }

    @Override
    public void follow(ControllerAccess cluster) {
        mayHaveOtherBrokers = cluster.link().isPresent();
    }

    @Override
    public void serve(OpenNode opened, Controller controller) {
        Broker broker = opened.broker().orElseThrow();
        BrokerNetwork network = broker.network();
        String listener = security.source().name();
        var leaders = new Leaders(
                broker.partitions().views()::current,
                broker.handlers(),
                otherBrokers(broker),
                listener,
                node.clockMs());
        endpoint.serve(new Services(
                new Entrance(listener, security.logins(network), network.authorizer(), node.clockMs()),
                new Throttles(broker.quotas(), node.machine()::steadyMs),
                new Producer(leaders, node.machine()::steadyMs),
                opened.parts().find(RegistryPort.class).map(port -> new RegistryAccess(port.service())),
                new HeapRoom(Runtime.getRuntime().maxMemory()),
                node.metrics()));
        // Requests end before the broker stops, so that none waits for a handler that is gone.
        node.parts().add("The requests of the REST proxy", endpoint::close);

        if (security.hasLogins()
                && tls.isEmpty()
                && !endpoint.address().getAddress().isLoopbackAddress()) {
            LOG.warn(
                    "Clients send passwords to the REST proxy in the clear, and tokens too. Use a listener with SASL_SSL");
        }
        LOG.info("The REST proxy is at {}", webPort().orElseThrow().url());
    }

    private Optional<Leaders.Others> otherBrokers(Broker broker) {
        if (!mayHaveOtherBrokers) {
            return Optional.empty();
        }
        PeerCalls peers =
                broker.network().busyConnections(broker.network().toBrokers().named(Entrance.CLIENT_ID));
        node.parts().add("The connections of the REST proxy", peers::close);
        return Optional.of(new Leaders.Others(peers, broker.replication()::addressOf));
    }

    @Override
    public Optional<WebPort> webPort() {
        Endpoint address = WebAddress.of(wanted, endpoint.address(), security.source(), security.certified());
        return Optional.of(new WebPort(OttlaKeys.REST_LISTENER, address, tls.isPresent()));
    }
}
