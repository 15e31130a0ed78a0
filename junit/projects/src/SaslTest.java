import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The application's own clients log in, in this project's version of Kafka's library. */
@Timeout(120)
@OttlaTest(
        topics = "orders:3",
        properties = {
            "listeners=SASL_PLAINTEXT://localhost:0",
            "security.inter.broker.protocol=SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,OAUTHBEARER",
            "delegation.token.secret.key=key",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config=" + SaslTest.PLAIN + "user_ann=secret;",
            "listener.name.sasl_plaintext.oauthbearer.sasl.server.callback.handler.class=" + SaslTest.PACKAGE
                    + "oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler"
        })
class SaslTest {
    static final String PACKAGE = "org.apache.kafka.common.security.";
    static final String PLAIN = PACKAGE + "plain.PlainLoginModule required ";

    private static final String SCRAM = PACKAGE + "scram.ScramLoginModule required ";
    private static final String OAUTH = PACKAGE + "oauthbearer.OAuthBearerLoginModule required ";
    private static final String ANN = PLAIN + "username=ann password=secret;";

    private final String address;

    SaslTest(@BootstrapServers String address) {
        this.address = address;
    }

    private Admin client(String mechanism, String login) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers", address,
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism,
                "sasl.jaas.config", login));
        if (login.startsWith(OAUTH)) {
            settings.put("sasl.login.callback.handler.class", UnsignedTokens.class);
        }
        return Admin.create(settings);
    }

    private void logIn(String mechanism, String login) throws Exception {
        try (Admin admin = client(mechanism, login)) {
            assertEquals(Set.of("orders"), admin.listTopics().names().get(30, TimeUnit.SECONDS));
        }
    }

    /** The broker may learn of a new password a moment after the controller. */
    private void logInByNewPassword(String login) throws Exception {
        while (true) {
            try {
                logIn("SCRAM-SHA-256", login);
                return;
            } catch (ExecutionException refused) {
                assertInstanceOf(SaslAuthenticationException.class, refused.getCause());
            }
        }
    }

    @Test
    void aWrongPasswordIsRefused() {
        var failure = assertThrows(ExecutionException.class, () -> logIn("PLAIN", ANN.replace("secret", "other")));

        assertInstanceOf(SaslAuthenticationException.class, failure.getCause());
    }

    @Test
    void passwordsAndDelegationTokensAreAccepted() throws Exception {
        try (Admin admin = client("PLAIN", ANN)) {
            var kind = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("bob", kind, "secret")))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            DelegationToken token =
                    admin.createDelegationToken().delegationToken().get();

            logInByNewPassword(SCRAM + "username=bob password=secret;");
            logInByNewPassword(SCRAM
                    + "tokenauth=true username=\"%s\" password=\"%s\";"
                            .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String()));
        }
    }

    @Test
    void anOauthTokenIsAccepted() throws Exception {
        logIn("OAUTHBEARER", OAUTH + ";");
    }

    /** Kafka's own maker of unsigned tokens needs Jackson, which this project may lack. */
    public static final class UnsignedTokens implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> modules) {}

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            if (!(callbacks[0] instanceof OAuthBearerTokenCallback wanted)) {
                throw new UnsupportedCallbackException(callbacks[0]);
            }
            long nowS = System.currentTimeMillis() / 1000;
            String claims = "{\"sub\":\"ann\",\"iat\":%s,\"exp\":%s}".formatted(nowS, nowS + 3600);
            String value = encode("{\"alg\":\"none\"}") + "." + encode(claims) + ".";
            wanted.token(new Token(value, Set.of(), (nowS + 3600) * 1000, "ann", nowS * 1000));
        }

        private static String encode(String json) {
            return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
        }

        @Override
        public void close() {}
    }

    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {}
}
