package io.ottla.broker.config;

import io.ottla.broker.security.oauth.JwtRules;
import java.util.Optional;

/**
 * An address on which the broker accepts connections.
 *
 * @param name the listener's name, in upper case
 * @param host the address to bind; empty for every address
 * @param port the port to bind; 0 for any free one
 * @param advertised the address that clients are told to use. Without it, they are told {@code host}. If both are
 *     empty, clients are told the machine's name, or the address that they connected to
 */
public record Listener(String name, String host, int port, Security security, Optional<Endpoint> advertised) {

    public SecurityProtocol securityProtocol() {
        return security.protocol();
    }

    /** The claims that a token must have. Empty if the listener takes no tokens, or a plug-in checks them. */
    public Optional<JwtRules> tokenRules() {
        return security instanceof Security.Sasl sasl && sasl.logins().tokens().isPresent()
                ? Optional.of(sasl.logins().tokens().get().rules())
                : Optional.empty();
    }
}
