package io.ottla.broker.sasl;

import io.ottla.broker.sasl.jwt.TokenSettings;
import io.ottla.broker.sasl.kerberos.KerberosService;
import io.ottla.controller.image.TokenKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The settings of a listener for logins, under the name that the second pre-release gave them.
 *
 * @deprecated use {@link io.ottla.broker.security.sasl.SaslSettings}
 */
@Deprecated
public record SaslSettings(
        List<SaslMechanism> mechanisms,
        Map<String, String> plainUsers,
        Optional<TokenSettings> tokens,
        Optional<KerberosService> kerberos,
        Optional<TokenKey> delegationTokens,
        int maxMessageBytes,
        Map<SaslMechanism, Long> maxSessionMs,
        int failureDelayMs) {

    public io.ottla.broker.security.sasl.SaslSettings current() {
        return new io.ottla.broker.security.sasl.SaslSettings(
                mechanisms.stream().map(SaslMechanism::current).toList(),
                plainUsers,
                tokens.map(TokenSettings::current),
                kerberos.map(KerberosService::current),
                delegationTokens,
                maxMessageBytes,
                maxSessionMs.keySet().stream().collect(Collectors.toMap(SaslMechanism::current, maxSessionMs::get)),
                failureDelayMs,
                Set.of());
    }

    /** Leaves out the passwords. */
    @Override
    public String toString() {
        return current().toString();
    }
}
