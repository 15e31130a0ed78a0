package io.ottla.bridge.kafka;

import io.ottla.bridge.Bridge;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;

/** Runs Kafka's own server of a SASL mechanism. Callback handlers and principal builders count on its classes. */
final class KafkaMechanism implements Bridge.Mechanism {
    private final ListenerConfigs configs;
    private final String name;
    private final AuthenticateCallbackHandler handler;
    private final LoginManager login;

    KafkaMechanism(ListenerConfigs configs, String name) throws Exception {
        this.configs = configs;
        this.name = name;
        // Kafka's default for tokens checks no signatures. Ottla uses that handler only if the settings name it.
        handler = configs.handler(
                ListenerName.saslMechanismPrefix(name) + "sasl.server.callback.handler.class",
                () -> name.equals("PLAIN")
                        ? PlainServerCallbackHandler.class
                        : OAuthBearerValidatorCallbackHandler.class,
                name);
        try {
            // The login module registers the mechanism with Java.
            login = LoginManager.acquireLoginManager(configs.jaas(name), name, DefaultLogin.class, configs.values());
        } catch (Exception e) {
            handler.close();
            throw e;
        }
    }

    @Override
    public SaslServer begin() {
        SaslServer server = Subject.callAs(
                login.subject(), () -> Sasl.createSaslServer(name, "kafka", null, configs.values(), handler));
        return Objects.requireNonNull(server, () -> "the listener's login module does not offer " + name);
    }

    @Override
    public Optional<String> refusal(Exception thrown) {
        String general =
                "Authentication failed during authentication due to invalid credentials with SASL mechanism " + name;
        if (thrown instanceof SaslAuthenticationException) {
            return Optional.of(Objects.requireNonNullElse(thrown.getMessage(), general));
        }
        // The text of a SaslException may tell which users exist.
        return thrown instanceof SaslException ? Optional.of(general) : Optional.empty();
    }

    @Override
    public void close() {
        login.release();
        handler.close();
    }
}
