package io.ottla.broker.part;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Listener;
import io.ottla.broker.net.tls.TlsEndpoint;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Chooses the address that a node prints for its console or its schema registry. */
public final class WebAddress {
    private WebAddress() {}

    /**
     * Returns the configured host, or localhost for a server on all interfaces. If the certificate lacks that host, but
     * names the host that clients of the listener use, returns the latter.
     *
     * @param source the listener whose security the server has
     */
    public static Endpoint of(
            Endpoint configured, InetSocketAddress bound, Listener source, Optional<TlsEndpoint> tls) {
        String own = bound.getAddress().isAnyLocalAddress() ? "localhost" : configured.host();
        if (tls.isPresent()
                && !bound.getAddress().isLoopbackAddress()
                && !tls.get().isCertifiedFor(own)) {
            String advertised = source.advertised().map(Endpoint::host).orElse(source.host());
            if (tls.get().isCertifiedFor(advertised)) {
                return new Endpoint(advertised, bound.getPort());
            }
        }
        return new Endpoint(own, bound.getPort());
    }
}
