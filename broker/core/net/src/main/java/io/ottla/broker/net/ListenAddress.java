package io.ottla.broker.net;

import io.ottla.broker.net.tls.TlsEndpoint;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An address to listen at.
 *
 * @param name the listener's name
 * @param host empty to listen at all addresses of the machine
 * @param port 0 for any free one
 * @param isForBrokers true if this is the inter-broker listener, and clients have another one. See {@link
 *     Admission}
 * @param tls the encryption of the connections; empty if there is none
 * @param logins begins the login of each connection; empty if clients do not log in
 */
public record ListenAddress(
        String name,
        String host,
        int port,
        boolean isForBrokers,
        Optional<TlsEndpoint> tls,
        Optional<Supplier<Login>> logins) {

    /** An address for plain connections, whose clients do not log in. */
    public ListenAddress(String name, String host, int port) {
        this(name, host, port, false, Optional.empty(), Optional.empty());
    }

    /** The listener's security protocol, as clients name it in {@code security.protocol}. */
    String protocol() {
        String transport = tls.isPresent() ? "SSL" : "PLAINTEXT";
        return logins.isPresent() ? "SASL_" + transport : transport;
    }
}
