package io.ottla.broker.security.sasl;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.Login;
import io.ottla.broker.security.oauth.TokenUsers;
import io.ottla.broker.security.token.TokenLogins;
import io.ottla.controller.Metadata;
import io.ottla.controller.image.SecurityImage;
import java.security.SecureRandom;
import java.util.List;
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

    /** Empty if connections outlast their passwords, as in Kafka. */
    private final Optional<ScramConnections> connections;

    /**
     * @param security returns the cluster's current users and delegation tokens
     * @param listener the listener's name, for the metrics and the log
     * @param disconnects whether a connection ends when its password of SCRAM is deleted or replaced
     * @param ofNodes this node's own login, if nodes connect to this listener
     */
    public SaslLogins(
            SaslSettings settings,
            Supplier<SecurityImage> security,
            Metrics metrics,
            String listener,
            boolean disconnects,
            Optional<ClientLogin> ofNodes) {
        this.settings = settings;
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        this.outcomes = new LoginOutcomes(metrics, listener, settings.mechanisms());
        this.scramUsers = new ScramUsers(
                security,
                secret,
                settings.delegationTokens().map(key -> new TokenLogins(key, security, System::currentTimeMillis)));
        this.tokenUsers = settings.tokens().map(TokenUsers::new);
        Optional<String> userOfNodes = ofNodes.orElse(null) instanceof PasswordLogin own
                        && own.mechanism().scram().isPresent()
                ? Optional.of(own.user())
                : Optional.empty();
        this.connections =
                disconnects ? Optional.of(new ScramConnections(listener, userOfNodes, security)) : Optional.empty();
    }

    /**
     * Lets the listeners with {@value SaslSettingsReader#SCRAM_DISCONNECT} follow the cluster's passwords. Their source of
     * users must have each change before a listener that is added now gets it.
     */
    public static void followPasswords(List<ListenAddress> listeners, Metadata metadata) {
        for (ListenAddress listener : listeners) {
            if (listener.logins().orElse(null) instanceof SaslLogins logins) {
                logins.connections.ifPresent(
                        open -> metadata.addListener((before, after, delta) -> open.follow(after.security())));
            }
        }
    }

    @Override
    public Login get() {
        return new SaslLogin(settings, new SaslSession(settings, this::server), outcomes, connections);
    }

    /** Returns the same logins, with the plug-ins for the {@linkplain SaslSettings#hosted hosted} mechanisms. */
    public Supplier<Login> with(Map<SaslMechanism, HostedMechanism> hosted) {
        Function<SaslMechanism, SaslServer> servers = serversWith(hosted);
        return () -> new SaslLogin(settings, new SaslSession(settings, servers), outcomes, connections);
    }

    /** Returns the same logins for an HTTP port. */
    public LoginTrial trialWith(Map<SaslMechanism, HostedMechanism> hosted) {
        return new LoginTrial(settings, serversWith(hosted), outcomes, random);
    }

    private Function<SaslMechanism, SaslServer> serversWith(Map<SaslMechanism, HostedMechanism> hosted) {
        return mechanism ->
                settings.hosted().contains(mechanism) ? hosted.get(mechanism).begin() : server(mechanism);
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
