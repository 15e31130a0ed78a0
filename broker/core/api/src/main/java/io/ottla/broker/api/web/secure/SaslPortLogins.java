package io.ottla.broker.api.web.secure;

import io.ottla.broker.net.Attachments;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.refusal.Refusals;
import io.ottla.broker.security.sasl.BearerLogin;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.LoginTrial;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.controller.image.SecurityImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The logins of a listener with SASL: passwords by HTTP Basic, and bearer tokens by OAUTHBEARER. */
public final class SaslPortLogins implements ListenerLogins {
    private final Source source;
    private final PasswordLogins passwords;
    private final Refusals refusals;
    private final LongSupplier clockMs;

    /**
     * The listener.
     *
     * @param demandsCertificates tells if its clients need a certificate besides their login
     */
    public record Source(String name, SaslSettings settings, LoginTrial trial, BooleanSupplier demandsCertificates) {}

    /**
     * @param users returns the cluster's current users of SCRAM, and its delegation tokens
     * @param refusals the node's record, which {@code ottla status} reads
     */
    public SaslPortLogins(Source source, Supplier<SecurityImage> users, Refusals refusals, LongSupplier clockMs) {
        this.source = source;
        this.passwords = new PasswordLogins(source.settings(), users);
        this.refusals = refusals;
        this.clockMs = clockMs;
    }

    @Override
    public boolean takesPasswords() {
        return source.settings().mechanisms().stream().anyMatch(SaslMechanism::hasPasswords);
    }

    @Override
    public boolean takesTokens() {
        return source.settings().mechanisms().contains(SaslMechanism.OAUTHBEARER);
    }

    @Override
    public boolean takesCertificates() {
        return false;
    }

    @Override
    public List<?> storedFor(Proof proof) {
        return proof instanceof Proof.Password password
                ? passwords.storedFor(password.credentials().user())
                : List.of();
    }

    @Override
    public Visitor check(Proof proof, InetSocketAddress from) throws IOException {
        var client = new ConnectionInfo(-1, source.name(), from, from, new Attachments(refusals, ""));
        String refusal = "Authentication failed: this port takes only " + wanted();
        Optional<String> cause = proof instanceof Proof.Password password && takesPasswords()
                ? passwords.causeOfRefusal(password.credentials())
                : Optional.empty();
        for (ClientLogin login : loginsFor(proof)) {
            try {
                long beganMs = clockMs.getAsLong();
                LoginTrial.Accepted accepted = source.trial().run(login, client, cause);
                long expiresMs = accepted.lifeMs() == 0 ? Visitor.NEVER : beganMs + accepted.lifeMs();
                return Visitor.loggedIn(
                        accepted.session(),
                        expiresMs,
                        login,
                        source.demandsCertificates().getAsBoolean());
            } catch (LoginException refused) {
                // The user may have another password for the next mechanism. The mechanism would show if the user
                // exists.
                refusal = proof instanceof Proof.Password
                        ? "Authentication failed: the user name or the password is wrong"
                        : refused.getMessage();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new IOException("the broker stops", stopping);
            }
        }
        throw new RefusedLoginException(refusal);
    }

    private List<? extends ClientLogin> loginsFor(Proof proof) {
        return switch (proof) {
            case Proof.Password password -> takesPasswords() ? passwords.of(password.credentials()) : List.of();
            case Proof.Token bearer -> takesTokens() ? List.of(new BearerLogin(bearer.token())) : List.of();
            case Proof.Certificate certificate -> List.of();
        };
    }
}
