package io.ottla.broker.schemas.wiring;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.HostNames;
import io.ottla.broker.config.Listener;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.part.BrokerNetwork;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.PortSecurity;
import io.ottla.broker.part.WebAddress;
import io.ottla.broker.part.WebPort;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.schemas.SchemasKeys;
import io.ottla.broker.schemas.TopicRules;
import io.ottla.broker.schemas.http.Gate;
import io.ottla.broker.schemas.http.RegistryEndpoint;
import io.ottla.controller.Controller;
import io.ottla.registry.format.Format;
import io.ottla.registry.topic.SchemaTopic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP listener of the schema registry. Used on the thread that starts the node. */
public final class RegistryPort implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryPort.class);

    private final Node node;
    private final Endpoint wanted;
    private final SchemaPart registry;
    private PortSecurity security;
    private Optional<TlsSockets> tls;
    private RegistryEndpoint endpoint;

    RegistryPort(Node node, SchemaPart registry) {
        this.node = node;
        this.registry = registry;
        this.wanted = SchemasKeys.address(node.settings()).orElseThrow();
    }

    /** Missing formats stop the start here, before anything is written. */
    @Override
    public void bind(Optional<TlsEndpoints> endpoints) throws IOException {
        security = new PortSecurity(node, SchemasKeys.source(node.settings()), endpoints);
        tls = security.tls();
        List<Format> unused = SchemaStart.formats();
        try {
            endpoint = new RegistryEndpoint(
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

    /** With the cluster's defaults, the registry's topic would lose its schemas. */
    @Override
    public void follow(ControllerAccess cluster) {
        node.hooks().planTopic(SchemaTopic.NAME, () -> TopicRules.newTopic(SchemaStart.replicas(node, cluster)));
    }

    /** Does not wait for the topic of schemas, which may have no leader. */
    @Override
    public void serve(OpenNode opened, Controller controller) {
        Listener source = security.source();
        BrokerNetwork network = opened.broker().orElseThrow().network();
        endpoint.serve(
                service(), new Gate(source.name(), security.logins(network), network.authorizer(), node.clockMs()));
        InetSocketAddress bound = endpoint.address();
        if (security.hasLogins() && tls.isEmpty() && !bound.getAddress().isLoopbackAddress()) {
            LOG.warn("Clients send passwords to the schema registry in the clear, and tokens too. Use a listener with"
                    + " SASL_SSL");
        }
        LOG.info("The schema registry is at {}", webPort().orElseThrow().url());
    }

    @Override
    public Optional<WebPort> webPort() {
        Endpoint address = WebAddress.of(wanted, endpoint.address(), security.source(), security.certified());
        return Optional.of(new WebPort("ottla.schemas.listener", address, tls.isPresent()));
    }

    /** The registry behind this port, for callers in this process. */
    public SchemaService service() {
        return registry.service();
    }
}
