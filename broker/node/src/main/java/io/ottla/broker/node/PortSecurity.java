package io.ottla.broker.node;

import io.ottla.broker.api.web.secure.CertificateLogins;
import io.ottla.broker.api.web.secure.ConnectingLogins;
import io.ottla.broker.api.web.secure.ListenerLogins;
import io.ottla.broker.api.web.secure.SaslPortLogins;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.Security;
import io.ottla.broker.config.SecurityProtocol;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.security.sasl.LoginClasses;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The TLS and the logins that an HTTP port takes from a listener. Thread-safe.
 *
 * <p>{@code ssl.client.auth} can change while the node runs, and a stored change applies only after the ports have
 * opened. So nothing here keeps its value.
 */
final class PortSecurity {
    private final Node node;
    private final Listener source;
    private final Optional<TlsEndpoint> certified;
    private final Port port;

    private enum Port {
        CONSOLE,
        REGISTRY
    }

    private PortSecurity(Node node, Port port, Listener source, Optional<TlsEndpoints> tls) {
        this.node = node;
        this.port = port;
        this.source = source;
        this.certified = tls.isPresent() ? tls.get().of(source.name()) : Optional.empty();
    }

    static PortSecurity ofRegistry(Node node, Optional<TlsEndpoints> tls) {
        return new PortSecurity(node, Port.REGISTRY, node.settings().schemasSource(), tls);
    }

    static PortSecurity ofConsole(Node node, Optional<TlsEndpoints> tls) {
        return new PortSecurity(node, Port.CONSOLE, node.settings().consoleSource(), tls);
    }

    Listener source() {
        return source;
    }

    Optional<TlsEndpoint> certified() {
        return certified;
    }

    Optional<TlsSockets> tls() {
        // Classes for TLS are named only in this branch, so that they are not loaded without it.
        return certified.isPresent()
                ? Optional.of(new TlsSockets(certified.get(), namesByCertificate()))
                : Optional.empty();
    }

    private boolean namesByCertificate() {
        return source.securityProtocol() == SecurityProtocol.SSL;
    }

    /** True if the listener names its users at the moment. */
    boolean hasLogins() {
        return source.securityProtocol().authenticated()
                || (certified.isPresent() && certified.get().clientAuth() != TlsSettings.ClientAuth.NONE);
    }

    /** Returns empty for a {@code PLAINTEXT} listener, which never names its users. */
    Optional<ListenerLogins> logins(NetworkWiring network) {
        Optional<ListenerLogins> logins = loginsOfListener(network);
        if (port == Port.REGISTRY || certified.isEmpty()) {
            return logins;
        }
        var home = new ClusterClient.Home(node.id(), network.ownAddress(source.name()), new LongAdder(), tls());
        var classes = new LoginClasses(source.name(), node.settings().configs().given());
        return Optional.of(new ConnectingLogins(
                logins.orElseThrow(), home, classes.builder().isPresent()));
    }

    private boolean demandsCertificates() {
        return certified.isPresent() && certified.get().clientAuth() == TlsSettings.ClientAuth.REQUIRED;
    }

    private Optional<ListenerLogins> loginsOfListener(NetworkWiring network) {
        if (source.security() instanceof Security.Sasl sasl) {
            var listener = new SaslPortLogins.Source(
                    source.name(), sasl.logins(), network.loginTrial(source.name()), this::demandsCertificates);
            return Optional.of(new SaslPortLogins(
                    listener, () -> network.controller().image().security(), node.refusals(), node.clockMs()));
        }
        return namesByCertificate() ? Optional.of(new CertificateLogins(certified.orElseThrow())) : Optional.empty();
    }
}
