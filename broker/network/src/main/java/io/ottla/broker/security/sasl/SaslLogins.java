package io.ottla.broker.security.sasl;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.Login;
import io.ottla.broker.security.oauth.TokenUsers;
import io.ottla.broker.security.token.TokenLogins;
import io.ottla.controller.image.SecurityImage;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Begins the logins of all connections of one listener. Used by all I/O loops. */
public final class SaslLogins implements Supplier<Login> {
    /** The length of the secret from which {@link ScramUsers} derives salts. */
    private static final int SECRET_BYTES = 32;

    private final SaslSettings settings;
    private final SecureRandom random = new SecureRandom();
    private final ScramUsers scramUsers;
    private final Optional<TokenUsers> tokenUsers;
    private final LoginOutcomes outcomes;

    /**
     * @param security returns the cluster's current users and delegation tokens
     * @param listener the listener's name, for the metrics
     */
    public SaslLogins(SaslSettings settings, Supplier<SecurityImage> security, Metrics metrics, String listener) {
        this.settings = settings;
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        this.outcomes = new LoginOutcomes(metrics, listener, settings.mechanisms());
        this.scramUsers = new ScramUsers(
                security,
                secret,
                settings.delegationTokens().map(key -> new TokenLogins(key, security, System::currentTimeMillis)));
        this.tokenUsers = settings.tokens().map(TokenUsers::new);
    }

    @Override
    public Login get() {
        return new SaslLogin(settings, new SaslSession(settings, this::server), outcomes);
    }

    /** Returns the same logins, with the plug-ins for the {@linkplain SaslSettings#hosted hosted} mechanisms. */
    public Supplier<Login> with(Map<SaslMechanism, PluginMechanism> hosted) {
        Function<SaslMechanism, SaslServer> servers = mechanism ->
                settings.hosted().contains(mechanism) ? hosted.get(mechanism).begin() : server(mechanism);
        return () -> new SaslLogin(settings, new SaslSession(settings, servers), outcomes);
    }

    private SaslServer server(SaslMechanism mechanism) {
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            return new OauthServer(tokenUsers.orElseThrow(), System::currentTimeMillis);
        }
        if (mechanism == SaslMechanism.GSSAPI) {
            return new GssapiServer(settings.kerberos().orElseThrow());
        }
        return mechanism.scram().isPresent()
                ? new ScramServer(mechanism, scramUsers, PasswordLogin.nonce(random))
                : new PlainServer(settings.plainUsers());
    }
}
