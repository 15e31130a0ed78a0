package io.ottla.broker.node;

import io.ottla.broker.config.Listener;
import io.ottla.broker.config.Security;
import io.ottla.broker.config.SecurityProtocol;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.observe.web.secure.CertificateLogins;
import io.ottla.broker.observe.web.secure.ListenerLogins;
import io.ottla.broker.observe.web.secure.SaslPortLogins;
import java.util.Optional;

/** The TLS and the logins that an HTTP port takes from a listener. Used on the thread that starts the node. */
final class PortSecurity {
    private final Node node;
    private final Listener source;
    private final Optional<TlsEndpoint> certified;
    private final boolean namesByCertificate;

    private PortSecurity(Node node, Listener source, Optional<TlsEndpoints> tls, boolean namesByCertificate) {
        this.node = node;
        this.source = source;
        this.certified = tls.isPresent() ? tls.get().of(source.name()) : Optional.empty();
        this.namesByCertificate = namesByCertificate;
    }

    /** The registry follows {@code ssl.client.auth} when that changes while the broker runs. */
    static PortSecurity ofRegistry(Node node, Optional<TlsEndpoints> tls) {
        Listener source = node.settings().schemasSource();
        return new PortSecurity(node, source, tls, source.securityProtocol() == SecurityProtocol.SSL);
    }

    /** The console has users only if its listener asks for certificates at the start. */
    static PortSecurity ofConsole(Node node, Optional<TlsEndpoints> tls) {
        Listener source = node.settings().consoleSource();
        boolean asks = source.securityProtocol() == SecurityProtocol.SSL
                && tls.orElseThrow().of(source.name()).orElseThrow().clientAuth() != TlsSettings.ClientAuth.NONE;
        return new PortSecurity(node, source, tls, asks);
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
                ? Optional.of(new TlsSockets(certified.get(), namesByCertificate))
                : Optional.empty();
    }

    boolean hasLogins() {
        return namesByCertificate || source.securityProtocol().authenticated();
    }

    /** Returns empty unless the port {@link #hasLogins}. */
    Optional<ListenerLogins> logins(NetworkWiring network) {
        if (source.security() instanceof Security.Sasl sasl) {
            var listener = new SaslPortLogins.Source(
                    source.name(),
                    sasl.logins(),
                    network.loginTrial(source.name()),
                    certified.isPresent() && certified.get().clientAuth() == TlsSettings.ClientAuth.REQUIRED);
            return Optional.of(new SaslPortLogins(
                    listener, () -> network.controller().image().security(), node.refusals(), node.clockMs()));
        }
        return namesByCertificate ? Optional.of(new CertificateLogins(certified.orElseThrow())) : Optional.empty();
    }
}
