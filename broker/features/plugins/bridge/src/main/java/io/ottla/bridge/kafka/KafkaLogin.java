package io.ottla.bridge.kafka;

import io.ottla.bridge.Bridge;
import java.net.PasswordAuthentication;
import java.util.Objects;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;

/** Gets this node's credentials by Kafka's own login, which also renews tokens. */
final class KafkaLogin implements Bridge.NodeLogin {
    private final AuthenticateCallbackHandler handler;
    private final LoginManager login;

    KafkaLogin(ListenerConfigs configs, String mechanism) throws Exception {
        boolean hasTokens = mechanism.equals("OAUTHBEARER");
        handler = configs.handler(
                "sasl.client.callback.handler.class",
                () -> hasTokens ? OAuthBearerSaslClientCallbackHandler.class : SaslClientCallbackHandler.class,
                mechanism);
        try {
            login = LoginManager.acquireLoginManager(
                    configs.jaas(mechanism),
                    mechanism,
                    hasTokens ? OAuthBearerRefreshingLogin.class : DefaultLogin.class,
                    configs.values());
        } catch (Exception e) {
            handler.close();
            throw e;
        }
    }

    @Override
    public byte[] tokenMessage() {
        return Subject.callAs(login.subject(), () -> new OAuthBearerSaslClient(handler).evaluateChallenge(new byte[0]));
    }

    @Override
    public PasswordAuthentication password() {
        return Subject.callAs(login.subject(), () -> {
            NameCallback name = new NameCallback("name");
            PasswordCallback password = new PasswordCallback("password", false);
            handler.handle(new Callback[] {name, password});
            return new PasswordAuthentication(
                    Objects.requireNonNull(name.getName(), "it has no user name"), password.getPassword());
        });
    }

    @Override
    public void close() {
        login.release();
        handler.close();
    }
}
