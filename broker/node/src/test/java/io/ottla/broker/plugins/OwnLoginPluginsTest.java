package io.ottla.broker.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.security.sasl.ClientLogin;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredJws;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler;
import org.junit.jupiter.api.Test;

/** A plug-in can supply the password or token with which a node logs in to other nodes. */
class OwnLoginPluginsTest {
    private static final String PLAIN = "listener.name.sasl_plaintext.plain.";
    private static final String OAUTH = "listener.name.sasl_plaintext.oauthbearer.";

    public static final class OtherLogin extends DefaultLogin {
        @Override
        public Subject subject() {
            return new Subject(false, Set.of(), Set.of("of-login"), Set.of("first"));
        }
    }

    public static final class OtherHandler implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            ((NameCallback) callbacks[0]).setName("of-handler");
            ((PasswordCallback) callbacks[1]).setPassword("second".toCharArray());
        }

        @Override
        public void close() {}
    }

    public static final class OtherTokens implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerTokenCallback callback) {
                callback.token(new OAuthBearerUnsecuredJws(tokenOf("of-handler"), "sub", "scope"));
            }
        }

        @Override
        public void close() {}
    }

    private static String tokenOf(String user) {
        return Stream.of("{\"alg\":\"none\"}", "{\"sub\":\"" + user + "\",\"iat\":1,\"exp\":9999999999}", "")
                .map(part -> Base64.getUrlEncoder().withoutPadding().encodeToString(part.getBytes(UTF_8)))
                .collect(Collectors.joining("."));
    }

    @Test
    void aLoginCallbackHandlerSuppliesTheToken() throws Exception {
        assertThat(firstMessage(
                        withTokens().set(OAUTH + "sasl.login.callback.handler.class", OtherTokens.class.getName())))
                .contains(tokenOf("of-handler"));
    }

    @Test
    void aLoginClassSuppliesTheUser() throws Exception {
        assertThat(firstMessage(withPasswords().set(PLAIN + "sasl.login.class", OtherLogin.class.getName())))
                .endsWith("of-login\0first");
    }

    @Test
    void aClientsCallbackHandlerSuppliesTheUser() throws Exception {
        assertThat(firstMessage(
                        withPasswords().set("sasl.client.callback.handler.class", OtherHandler.class.getName())))
                .endsWith("of-handler\0second");
    }

    private static NodeConfig.Builder loggingInBy(String mechanism) {
        return NodeConfigs.builder()
                .set("listeners", "SASL_PLAINTEXT://localhost:1,CONTROLLER://localhost:2")
                .set("listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .set("controller.quorum.voters", "1@localhost:2")
                .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", mechanism)
                .set("sasl.mechanism.inter.broker.protocol", mechanism);
    }

    private static NodeConfig.Builder withTokens() {
        return loggingInBy("OAUTHBEARER")
                .set(OAUTH + "sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required;")
                .set(
                        OAUTH + "sasl.server.callback.handler.class",
                        OAuthBearerUnsecuredValidatorCallbackHandler.class.getName());
    }

    private static NodeConfig.Builder withPasswords() {
        return loggingInBy("PLAIN")
                .set(
                        PLAIN + "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=a password=b user_a=b;");
    }

    private static String firstMessage(NodeConfig.Builder settings) throws Exception {
        ClientLogin login = settings.build().network().ownLogins().atBrokers().orElseThrow();
        try {
            login.prepare();
            return new String(login.client(new SplittableRandom(1)).begin(), UTF_8);
        } finally {
            login.stop();
        }
    }
}
