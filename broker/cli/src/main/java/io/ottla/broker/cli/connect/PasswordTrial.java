package io.ottla.broker.cli.connect;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds out if a user has a password already, by a login where the command itself logs in. SCRAM does not send the
 * password, and the broker has to prove that it knows it too.
 */
public record PasswordTrial(ClientSecurity own, List<PeerAddress> servers) {
    /** False also if the listener lacks the mechanism, or no broker answers. */
    public boolean isStored(Password password) {
        if (own.login().isEmpty()) {
            return false;
        }
        var login = new PasswordLogin(
                SaslMechanism.named(password.mechanism().saslName()).orElseThrow(),
                new Credentials(password.user(), password.text()));
        try {
            return new Connector(new ClientSecurity(own.tls(), Optional.of(login))).askAny(servers, broker -> true);
        } catch (IOException refused) {
            return false;
        }
    }
}
