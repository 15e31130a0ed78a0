package io.ottla.tools.registry;

import io.ottla.broker.text.option.WrongUseException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;

/**
 * The token with which a command logs in to the brokers. Kafka's own login fetches and renews it, so the issuer sees no
 * second client.
 */
final class OauthTokens {
    private final AbstractConfig config;

    /** Null until the first token is needed. It lasts as long as the command. */
    private LoginManager login;

    OauthTokens(AbstractConfig config) {
        this.config = config;
    }

    /** The value of the header {@code Authorization}, with the newest token. */
    synchronized String authorization() {
        if (login == null) {
            login = logIn();
        }
        return login.subject().getPrivateCredentials(OAuthBearerToken.class).stream()
                .max(Comparator.comparingLong(OAuthBearerToken::lifetimeMs))
                .map(token -> "Bearer " + token.value())
                .orElseThrow(
                        () -> new RegistryException("the login by OAUTHBEARER has no token for the schema registry"));
    }

    private LoginManager logIn() {
        Map<String, Object> values = new HashMap<>(config.originals());
        values.putAll(config.values());
        JaasContext jaas;
        try {
            jaas = JaasContext.loadClientContext(values);
        } catch (IllegalArgumentException | SecurityException wrong) {
            // The parser's message may quote a secret.
            throw new WrongUseException(RegistrySettings.UNREADABLE_LOGIN);
        }
        try {
            return LoginManager.acquireLoginManager(jaas, "OAUTHBEARER", OAuthBearerRefreshingLogin.class, values);
        } catch (LoginException | KafkaException failed) {
            throw new RegistryException("there is no token for the schema registry: " + failed.getMessage());
        }
    }
}
