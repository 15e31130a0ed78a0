package io.ottla.broker.security.sasl;

import io.ottla.broker.security.kerberos.KerberosService;
import io.ottla.broker.security.oauth.TokenSettings;
import io.ottla.controller.image.TokenKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of one listener for logins by SASL.
 *
 * @param mechanisms the mechanisms that clients may choose from
 * @param plainUsers the passwords of the users of PLAIN, by name
 * @param tokens the settings of OAUTHBEARER; empty without that mechanism
 * @param kerberos the service of GSSAPI; empty without that mechanism
 * @param delegationTokens {@code delegation.token.secret.key}; empty if it is not set
 * @param maxMessageBytes the limit on each frame before the end of a login
 * @param maxSessionMs for each mechanism, the time after which a client must log in again; 0 for never
 * @param failureDelayMs how long the answer to a failed login waits, which slows down those who guess passwords
 * @param hosted the mechanisms whose logins a plug-in checks
 */
public record SaslSettings(
        List<SaslMechanism> mechanisms,
        Map<String, String> plainUsers,
        Optional<TokenSettings> tokens,
        Optional<KerberosService> kerberos,
        Optional<TokenKey> delegationTokens,
        int maxMessageBytes,
        Map<SaslMechanism, Long> maxSessionMs,
        int failureDelayMs,
        Set<SaslMechanism> hosted) {

    public SaslSettings {
        mechanisms = List.copyOf(mechanisms);
        hosted = Set.copyOf(hosted);
        plainUsers = Map.copyOf(plainUsers);
        maxSessionMs = Map.copyOf(maxSessionMs);
    }

    /** Leaves out the passwords. */
    @Override
    public String toString() {
        return "SaslSettings" + mechanisms;
    }
}
