package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.HostNames;
import io.ottla.broker.config.Listener;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.schemas.http.Gate;
import io.ottla.broker.schemas.http.RegistryEndpoint;
import io.ottla.registry.format.Format;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP listener of the schema registry. Used on the thread that starts the node. */
final class RegistryListener {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryListener.class);

    private final Node node;
    private final Endpoint wanted;
    private final PortSecurity security;
    private final Optional<TlsSockets> tls;
    private final RegistryEndpoint endpoint;

    /** Opens the port. Missing formats stop the start here, before anything is written. */
    RegistryListener(Node node, Optional<TlsEndpoints> endpoints) throws IOException {
        this.node = node;
        this.wanted = node.settings().schemasListener().orElseThrow();
        this.security = PortSecurity.ofRegistry(node, endpoints);
        this.tls = security.tls();
        List<Format> unused = SchemaStart.formats();
        try {
            this.endpoint = new RegistryEndpoint(
                    new InetSocketAddress(wanted.host(), wanted.port()),
                    HostNames.of(node.settings(), wanted),
                    tls,
                    node.metrics());
            endpoint.noteRefusalsIn(node.refusals());
        } catch (IOException e) {
            throw new IOException(
                    "the schema registry cannot be served at " + wanted + ": "
                            + BindFailure.reason(e, "--schemas PORT or the key ottla.schemas.listener"),
                    e);
        }
        node.parts().add("The port of the schema registry", endpoint::close);
    }

    /** The console reads and registers schemas without this listener. */
    OwnRegistry forConsole(BrokerRole broker) {
        SchemaService service = broker.schemas().service();
        return new OwnRegistry(
                service,
                new OwnRegistry.Routes(service::answer, service::rehearse),
                broker.network().authorizer(),
                node.settings().consoleSource().name(),
                node.clockMs());
    }

    /** Returns the registry's URL. */
    String serve(BrokerRole broker) {
        Listener source = security.source();
        NetworkWiring network = broker.network();
        endpoint.serve(
                broker.schemas().service(),
                new Gate(source.name(), security.logins(network), network.authorizer(), node.clockMs()));
        InetSocketAddress bound = endpoint.address();
        if (security.hasLogins() && tls.isEmpty() && !bound.getAddress().isLoopbackAddress()) {
            LOG.warn("Clients send passwords to the schema registry in the clear, and tokens too. Use a listener with"
                    + " SASL_SSL");
        }
        String url =
                (tls.isPresent() ? "https://" : "http://") + WebAddress.of(wanted, bound, source, security.certified());
        LOG.info("The schema registry is at {}", url);
        return url;
    }
}
