package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.sasl.SaslServer.Step;
import io.ottla.broker.security.token.TokenLogins;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.controller.image.TokenKey;
import io.ottla.testkit.HmacCount;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.pcollections.TreePMap;

/** Tests logins by SCRAM: with Kafka's client, with the example of RFC 7677, and with invalid messages. */
class ScramServerTest {
    private static final String USER = "a,b=c ü";
    private static final String PASSWORD = "pass wörd";

    @ParameterizedTest
    @EnumSource(names = "SCRAM.*", mode = EnumSource.Mode.MATCH_ALL)
    void kafkasClientLogsInWithTheRightPassword(SaslMechanism mechanism) throws Exception {
        ScramServer server = new ScramServer(mechanism, users(mechanism, USER, PASSWORD), "nonce");
        SaslClient client = client(mechanism, USER, PASSWORD, Map.of());

        Step.LoggedIn done = (Step.LoggedIn) dialogue(server, client);

        assertThat(done.user()).isEqualTo(USER);
        client.evaluateChallenge(done.message());
        assertThat(client.isComplete()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = "SCRAM.*", mode = EnumSource.Mode.MATCH_ALL)
    void wrongPasswordsAndUnknownUsersFailAlike(SaslMechanism mechanism) throws Exception {
        ScramUsers users = users(mechanism, USER, PASSWORD);

        Step wrong = dialogue(new ScramServer(mechanism, users, "1"), client(mechanism, USER, "other", Map.of()));
        Step unknown = dialogue(new ScramServer(mechanism, users, "2"), client(mechanism, "nobody", "other", Map.of()));

        assertThat(((Step.Refused) wrong).forClient()).isEqualTo(((Step.Refused) unknown).forClient());
        assertThat(((Step.Refused) wrong).forLog()).contains(USER);
        assertThat(((Step.Refused) unknown).forLog()).contains("--add-scram").doesNotContain("nobody");
    }

    /** The time of an answer must not show if a user exists. Nearly all of it goes into HMACs. */
    @ParameterizedTest
    @EnumSource(names = "SCRAM.*", mode = EnumSource.Mode.MATCH_ALL)
    void wrongPasswordsAndUnknownUsersTakeTheSameWork(SaslMechanism mechanism) throws Exception {
        ScramUsers users = users(mechanism, USER, PASSWORD);

        try (HmacCount count = new HmacCount()) {
            List<Integer> ofKnown = work(mechanism, users, USER, count);
            List<Integer> ofUnknown = work(mechanism, users, "nobody", count);

            assertThat(ofKnown).isEqualTo(ofUnknown).doesNotContain(0);
            for (SaslMechanism other : List.of(SaslMechanism.SCRAM_SHA_256, SaslMechanism.SCRAM_SHA_512)) {
                assertThat(work(mechanism, users(other, USER, PASSWORD), USER, count))
                        .as("a user of " + other)
                        .isEqualTo(ofKnown);
            }
        }
    }

    /** The number of HMACs that the server computes for each message of a login with a wrong password. */
    private static List<Integer> work(SaslMechanism mechanism, ScramUsers users, String user, HmacCount count)
            throws Exception {
        ScramServer server = new ScramServer(mechanism, users, "nonce");
        SaslClient client = client(mechanism, user, "other", Map.of());
        byte[] first = client.evaluateChallenge(new byte[0]);
        count.next();
        Step.Challenge challenge = (Step.Challenge) server.step(first);
        int forFirst = count.next();
        byte[] last = client.evaluateChallenge(challenge.message());
        count.next();
        assertThat(server.step(last)).isInstanceOf(Step.Refused.class);
        return List.of(forFirst, count.next());
    }

    /** Unknown users get a salt too, so that a client cannot find out which users exist. */
    @Test
    void eachUnknownUserHasASaltOfItsOwnThatStaysTheSame() {
        ScramUsers users = users(SaslMechanism.SCRAM_SHA_256, USER, PASSWORD);

        byte[] salt = users.falseSalt(ScramMechanism.SCRAM_SHA_256, "nobody");

        assertThat(users.falseSalt(ScramMechanism.SCRAM_SHA_256, "nobody")).isEqualTo(salt);
        assertThat(users.falseSalt(ScramMechanism.SCRAM_SHA_256, "anybody")).isNotEqualTo(salt);
        assertThat(new String(salt, UTF_8)).matches("[0-9a-z]{20,26}");
    }

    /** If unknown users had another number of iterations, a client could find out which users exist. */
    @Test
    void anUnknownUserHasTheIterationsOfTheOthers() {
        ScramMechanism scram = ScramMechanism.SCRAM_SHA_512;
        SecurityImage image = new SecurityImage(
                AclBook.EMPTY,
                TreePMap.singleton(new ScramUser(scram.type(), "m"), scram.credential(bytes("salt"), "p", 8192)),
                TreePMap.empty());
        ScramUsers users = new ScramUsers(() -> image, new byte[] {1, 2, 3}, Optional.empty());

        for (String user : new String[] {"a", "m", "z"}) {
            ScramServer server = new ScramServer(SaslMechanism.SCRAM_SHA_512, users, "server");
            assertThat(text(server.step(bytes("n,,n=" + user + ",r=client")))).endsWith(",i=8192");
        }
        assertThat(users.falseIterations(ScramMechanism.SCRAM_SHA_256, "a")).isEqualTo(4096);
    }

    @Test
    void theExampleOfTheRfcGetsItsAnswers() {
        byte[] salt = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");
        ScramUsers users = users(SaslMechanism.SCRAM_SHA_256, "user", salt, "pencil");
        String serverNonce = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
        ScramServer server = new ScramServer(SaslMechanism.SCRAM_SHA_256, users, serverNonce);

        assertThat(text(server.step(bytes("n,,n=user,r=rOprNGfwEbeRWgbNEkqO"))))
                .isEqualTo("r=rOprNGfwEbeRWgbNEkqO" + serverNonce + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
        assertThat(text(server.step(bytes("c=biws,r=rOprNGfwEbeRWgbNEkqO" + serverNonce
                        + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="))))
                .isEqualTo("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    }

    /**
     * The proof is right each time, so only the nonce or the header can be the reason for a refusal. The header of the
     * first message is {@code n,,}, which is {@code biws} in Base64; {@code eSws} is {@code y,,}.
     */
    @Test
    void theLastMessageMustRepeatTheWholeNonceAndTheHeader() throws Exception {
        assertThat(answerTo("c=biws", "r=clientserver")).isInstanceOf(Step.LoggedIn.class);
        assertThat(answerTo("c=biws", "r=client")).isInstanceOf(Step.Refused.class);
        assertThat(answerTo("c=biws", "r=clientserver2")).isInstanceOf(Step.Refused.class);
        assertThat(answerTo("c=eSws", "r=clientserver")).isInstanceOf(Step.Refused.class);
    }

    /** Before version 2.6.1, librdkafka sends the client's part of the nonce twice. */
    @Test
    void anOldLibrdkafkaIsToldWhatItNeeds() {
        Step.Refused refused = (Step.Refused) answerTo("c=biws", "r=clientclientserver");

        assertThat(refused.forClient()).contains("librdkafka", "2.6.1");
    }

    private static Step answerTo(String header, String nonce) {
        ScramMechanism scram = ScramMechanism.SCRAM_SHA_256;
        byte[] salt = bytes("salt");
        ScramServer server = new ScramServer(
                SaslMechanism.SCRAM_SHA_256, users(SaslMechanism.SCRAM_SHA_256, "u", salt, "p"), "server");
        String challenge = text(server.step(bytes("n,,n=u,r=client")));
        byte[] signed = bytes("n=u,r=client," + challenge + "," + header + "," + nonce);
        byte[] clientKey = scram.clientKey(scram.saltedPassword("p", salt, 4096));
        byte[] proof = ScramServer.xor(clientKey, scram.hmac(scram.hash(clientKey), signed));
        return server.step(bytes(header + "," + nonce + ",p=" + ScramMessages.encode(proof)));
    }

    @Test
    void messagesThatAreNoScramAreRefused() {
        for (String message : new String[] {
            "",
            "n",
            "n,",
            "n,,",
            "n,,n=u",
            "n,,n=,r=1",
            "n,,n=u,r=",
            "x,,n=u,r=1",
            "p=x,,n=u,r=1",
            "n,,n=a=b,r=1",
            "n,x,n=u,r=1",
            "n,,m=x,n=u,r=1",
            "\0u\0p"
        }) {
            ScramServer server = new ScramServer(
                    SaslMechanism.SCRAM_SHA_256, users(SaslMechanism.SCRAM_SHA_256, "u", "p"), "server");
            assertThat(server.step(bytes(message))).as(message).isInstanceOf(Step.Refused.class);
        }
        for (String message : new String[] {
            "",
            ",p=",
            "c=biws,r=clientserver",
            "c=biws,r=clientserver,p=AAAA",
            "c=biws,r=clientserver,p=!!!!",
            "c=biws,p=AAAA"
        }) {
            ScramServer server = new ScramServer(
                    SaslMechanism.SCRAM_SHA_256, users(SaslMechanism.SCRAM_SHA_256, "u", "p"), "server");
            server.step(bytes("n,,n=u,r=client"));
            assertThat(server.step(bytes(message))).as(message).isInstanceOf(Step.Refused.class);
        }
    }

    @Test
    void aUserCanActOnlyForItself() {
        ScramUsers users = users(SaslMechanism.SCRAM_SHA_256, "u", "p");

        assertThat(new ScramServer(SaslMechanism.SCRAM_SHA_256, users, "1").step(bytes("n,a=u,n=u,r=1")))
                .isInstanceOf(Step.Challenge.class);
        assertThat(new ScramServer(SaslMechanism.SCRAM_SHA_256, users, "1").step(bytes("n,a=admin,n=u,r=1")))
                .isInstanceOf(Step.Refused.class);
    }

    @Test
    void aUserCannotLogInAsADelegationToken() throws Exception {
        SaslMechanism mechanism = SaslMechanism.SCRAM_SHA_256;
        ScramServer server = new ScramServer(mechanism, users(mechanism, "u", "p"), "1");

        byte[] first = client(mechanism, "u", "p", Map.of("tokenauth", "true")).evaluateChallenge(new byte[0]);

        assertThat(server.step(first)).isInstanceOf(Step.Refused.class);
    }

    /** A session by token ends when the token expires. The client can then log in only with another token. */
    @Test
    void aLoginByTokenIsValidAsLongAsTheToken() throws Exception {
        SaslMechanism mechanism = SaslMechanism.SCRAM_SHA_256;
        TokenKey key = new TokenKey("key");
        SecurityImage image = new SecurityImage(
                AclBook.EMPTY,
                TreePMap.empty(),
                TreePMap.singleton(
                        "id", new DelegationToken("User:alice", "User:alice", List.of(), 0, 90_000, 60_000)));
        TokenLogins tokens = new TokenLogins(key, () -> image, () -> 15_000);
        ScramUsers users = new ScramUsers(() -> image, new byte[] {1}, Optional.of(tokens));

        ScramServer server = new ScramServer(mechanism, users, "1");

        Step.LoggedIn done = (Step.LoggedIn)
                dialogue(server, client(mechanism, "id", key.password("id"), Map.of("tokenauth", "true")));

        assertThat(done.user()).isEqualTo("alice");
        assertThat(done.lifeMs()).isEqualTo(45_000);
        assertThat(server.storedPassword().orElseThrow().isToken()).isTrue();
    }

    private static Step dialogue(ScramServer server, SaslClient client) throws Exception {
        Step.Challenge challenge = (Step.Challenge) server.step(client.evaluateChallenge(new byte[0]));
        return server.step(client.evaluateChallenge(challenge.message()));
    }

    private static SaslClient client(
            SaslMechanism mechanism, String user, String password, Map<String, String> extensions) throws Exception {
        return new ScramSaslClient(
                org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(mechanism.saslName()),
                callbacks -> {
                    for (Callback callback : callbacks) {
                        switch (callback) {
                            case NameCallback name -> name.setName(user);
                            case PasswordCallback asked -> asked.setPassword(password.toCharArray());
                            case ScramExtensionsCallback asked -> asked.extensions(extensions);
                            default -> throw new IllegalArgumentException(callback.toString());
                        }
                    }
                });
    }

    private static ScramUsers users(SaslMechanism mechanism, String user, String password) {
        return users(mechanism, user, bytes("some salt"), password);
    }

    static ScramUsers users(SaslMechanism mechanism, String user, byte[] salt, String password) {
        ScramMechanism scram = mechanism.scram().orElseThrow();
        SecurityImage image = new SecurityImage(
                AclBook.EMPTY,
                TreePMap.singleton(new ScramUser(scram.type(), user), scram.credential(salt, password, 4096)),
                TreePMap.empty());
        return new ScramUsers(() -> image, new byte[] {1, 2, 3}, Optional.empty());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(Step step) {
        return new String(
                switch (step) {
                    case Step.Challenge next -> next.message();
                    case Step.LoggedIn done -> done.message();
                    case Step.Refused no -> bytes(no.forClient());
                },
                UTF_8);
    }
}
