package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NetworkSettings;
import io.ottla.broker.config.QuorumSettings;
import io.ottla.broker.config.Security;
import io.ottla.broker.net.BoundListener;
import io.ottla.controller.image.ListenerEndpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses of this broker's listeners, as clients and other nodes get them.
 *
 * <p>A listener may be bound to every address and advertise none, as in {@code SSL://:9093}. Kafka then advertises the
 * machine's name. So does Ottla wherever the name matters: clients check the name against a certificate, Kerberos makes
 * the service's principal from it, and all brokers of a cluster must tell clients the same address. Otherwise, clients
 * are sent to the address that they have connected to, which needs no DNS.
 *
 * @param certificates the certificates of the listeners with TLS, by listener
 */
record ClientAddresses(NetworkSettings settings, QuorumSettings quorum, Map<String, X509Certificate> certificates) {
    /** The types of a certificate's alternative names, by RFC 5280. */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    /** The listeners whose clients are sent to the address that they have connected to. */
    Set<String> unadvertised() {
        return settings.listeners().stream()
                .filter(listener -> lacksHost(listener) && !needsName(listener))
                .map(Listener::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean lacksHost(Listener listener) {
        return listener.advertised().isEmpty() && listener.host().isEmpty();
    }

    private boolean needsName(Listener listener) {
        boolean hasKerberos = listener.security() instanceof Security.Sasl sasl
                && sasl.logins().kerberos().isPresent();
        return quorum.hasOthers()
                || hasKerberos
                || (listener.securityProtocol().encrypted() && !isOnlyForAddresses(certificates.get(listener.name())));
    }

    /** True for a certificate that has IP addresses, and lacks the machine's name. Clients would refuse that name. */
    private static boolean isOnlyForAddresses(X509Certificate certificate) {
        if (certificate == null || alternativeNames(certificate, IP_ADDRESS).isEmpty()) {
            return false;
        }
        String name = ownName(true).toLowerCase(Locale.ROOT);
        List<String> covered = alternativeNames(certificate, DNS_NAME);
        return !covered.contains(name) && !covered.contains(name.replaceFirst("^[^.]+", "*"));
    }

    private static List<String> alternativeNames(X509Certificate certificate, int type) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(type))
                    .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                    .toList();
        } catch (CertificateParsingException damaged) {
            return List.of();
        }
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
        String ownName = lacksHost(listener) ? ownName(quorum.isOpen() || needsName(listener)) : listener.host();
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
     * The host name that is advertised for a listener that is bound to every address. As in Kafka, this is the
     * machine's canonical name. Finding the name may take a DNS request.
     *
     * @param isNeeded whether other nodes or clients get the name. If not, the name is {@code localhost}
     */
    static String ownName(boolean isNeeded) {
        try {
            return isNeeded ? InetAddress.getLocalHost().getCanonicalHostName() : "localhost";
        } catch (UnknownHostException nameless) {
            return "localhost";
        }
    }
}
