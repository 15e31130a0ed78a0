package io.ottla.broker.part;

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
public final class PortSecurity {
    private final Node node;
    private final Listener source;
    private final Optional<TlsEndpoint> certified;

    /** @param source the listener whose security the port has */
    public PortSecurity(Node node, Listener source, Optional<TlsEndpoints> tls) {
        this.node = node;
        this.source = source;
        this.certified = tls.isPresent() ? tls.get().of(source.name()) : Optional.empty();
    }

    public Listener source() {
        return source;
    }

    public Optional<TlsEndpoint> certified() {
        return certified;
    }

    public Optional<TlsSockets> tls() {
        // Classes for TLS are named only in this branch, so that they are not loaded without it.
        return certified.isPresent()
                ? Optional.of(new TlsSockets(certified.get(), namesByCertificate()))
                : Optional.empty();
    }

    private boolean namesByCertificate() {
        return source.securityProtocol() == SecurityProtocol.SSL;
    }

    /** True if the listener names its users at the moment. */
    public boolean hasLogins() {
        return source.securityProtocol().authenticated()
                || (certified.isPresent() && certified.get().clientAuth() != TlsSettings.ClientAuth.NONE);
    }

    /** Like {@link #logins}, for a port that then connects to the listener as its user. */
    public Optional<ListenerLogins> connectingLogins(BrokerNetwork network) {
        Optional<ListenerLogins> logins = logins(network);
        if (certified.isEmpty()) {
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

    /** Returns empty for a {@code PLAINTEXT} listener, which never names its users. */
    public Optional<ListenerLogins> logins(BrokerNetwork network) {
        if (source.security() instanceof Security.Sasl sasl) {
            var listener = new SaslPortLogins.Source(
                    source.name(), sasl.logins(), network.loginTrial(source.name()), this::demandsCertificates);
            return Optional.of(new SaslPortLogins(
                    listener, () -> network.controller().image().security(), node.refusals(), node.clockMs()));
        }
        return namesByCertificate() ? Optional.of(new CertificateLogins(certified.orElseThrow())) : Optional.empty();
    }
}
