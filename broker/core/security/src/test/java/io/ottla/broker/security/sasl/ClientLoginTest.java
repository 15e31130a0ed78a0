package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.broker.security.sasl.SaslServer.Step;
import java.util.Map;
import java.util.Random;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerClientInitialResponse;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests this node's logins to other nodes, with Kafka's server for SCRAM. */
class ClientLoginTest {
    private static final Credentials ADMIN = new Credentials("a=d,min", "sécret");

    @ParameterizedTest
    @EnumSource(names = "SCRAM.*", mode = EnumSource.Mode.MATCH_ALL)
    void kafkasServerAcceptsTheRightPassword(SaslMechanism mechanism) throws Exception {
        ScramSaslServer server = server(mechanism, ADMIN.password());
        SaslClient client = new PasswordLogin(mechanism, ADMIN).client(new Random(1));

        byte[] last = client.answer(server.evaluateResponse(client.begin()));
        client.answer(server.evaluateResponse(last));

        assertThat(client.isComplete()).isTrue();
        assertThat(server.getAuthorizationID()).isEqualTo(ADMIN.user());
    }

    @Test
    void kafkasServerRefusesAWrongPassword() throws Exception {
        ScramSaslServer server = server(SaslMechanism.SCRAM_SHA_256, "other");
        SaslClient client = new PasswordLogin(SaslMechanism.SCRAM_SHA_256, ADMIN).client(new Random(1));

        byte[] last = client.answer(server.evaluateResponse(client.begin()));

        assertThatThrownBy(() -> server.evaluateResponse(last)).isInstanceOf(SaslException.class);
    }

    @Test
    void aServerWithoutTheCredentialIsNotBelieved() throws Exception {
        SaslClient client = new PasswordLogin(SaslMechanism.SCRAM_SHA_256, ADMIN).client(new Random(1));
        client.answer(challenge(client, 4096));

        assertThatThrownBy(() -> client.answer(("v=" + "A".repeat(43) + "=").getBytes(UTF_8)))
                .isInstanceOf(LoginException.class);
        assertThat(client.isComplete()).isFalse();
    }

    @Test
    void aServerCannotAskForTooFewOrTooManyIterations() throws Exception {
        for (int iterations : new int[] {1, 4095, 16385, Integer.MAX_VALUE}) {
            SaslClient client = new PasswordLogin(SaslMechanism.SCRAM_SHA_256, ADMIN).client(new Random(1));
            assertThatThrownBy(() -> client.answer(challenge(client, iterations)))
                    .isInstanceOf(LoginException.class)
                    .hasMessageContaining("iterations");
        }
    }

    private static byte[] challenge(SaslClient client, int iterations) {
        String first = new String(client.begin(), UTF_8);
        String nonce = first.substring(first.indexOf("r=") + 2);
        return ("r=" + nonce + "more,s=c2FsdA==,i=" + iterations).getBytes(UTF_8);
    }

    @Test
    void plainSendsNameAndPassword() throws Exception {
        SaslClient client = new PasswordLogin(SaslMechanism.PLAIN, ADMIN).client(new Random(1));

        Step step = new PlainServer(Map.of(ADMIN.user(), ADMIN.password())).step(client.begin());

        assertThat(((Step.LoggedIn) step).user()).isEqualTo(ADMIN.user());
        client.answer(((Step.LoggedIn) step).message());
        assertThat(client.isComplete()).isTrue();
    }

    @Test
    void tokensAreSentInTheFormThatKafkaReads() throws Exception {
        SaslClient client = new TokenLogin.Client("a.b.c");

        assertThat(new OAuthBearerClientInitialResponse(client.begin()).tokenValue())
                .isEqualTo("a.b.c");
        assertThat(client.answer("{\"status\":\"invalid_token\"}".getBytes(UTF_8)))
                .containsExactly(1);
        assertThat(client.isComplete()).isFalse();
        client.answer(new byte[0]);
        assertThat(client.isComplete()).isTrue();
    }

    @Test
    void toStringHidesThePassword() {
        assertThat(new PasswordLogin(SaslMechanism.PLAIN, ADMIN).toString() + ADMIN)
                .contains("PLAIN", ADMIN.user())
                .doesNotContain(ADMIN.password());
    }

    private static ScramSaslServer server(SaslMechanism mechanism, String password) throws Exception {
        ScramMechanism scram = ScramMechanism.forMechanismName(mechanism.saslName());
        ScramFormatter formatter = new ScramFormatter(scram);
        return new ScramSaslServer(scram, Map.of(), callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof ScramCredentialCallback asked) {
                    asked.scramCredential(formatter.generateCredential(password, 5000));
                } else {
                    assertThat(((NameCallback) callback).getDefaultName()).isEqualTo(ADMIN.user());
                }
            }
        });
    }
}
