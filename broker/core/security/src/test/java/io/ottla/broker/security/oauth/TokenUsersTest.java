package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.oauth.TokenResult.Invalid;
import io.ottla.broker.security.oauth.TokenResult.Valid;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which tokens (JWT) let a client log in, and as which user. */
@Tag("full")
class TokenUsersTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;

    private static TestIssuer issuer;
    private TokenUsers users;

    @TempDir
    private Path folder;

    @BeforeAll
    static void makeKeys() throws Exception {
        issuer = new TestIssuer().withRsaKey("rsa").withCurveKey("p256", "secp256r1");
        issuer.withCurveKey("p384", "secp384r1").withCurveKey("p521", "secp521r1");
    }

    @BeforeEach
    void publish() throws Exception {
        users = users(Files.writeString(folder.resolve("keys.json"), issuer.keySet()));
    }

    private static TokenUsers users(Path keys) {
        JwtRules rules = new JwtRules(Optional.of(TestIssuer.NAME), List.of(TestIssuer.AUDIENCE), "sub", 30);
        return new TokenUsers(new TokenSettings(Optional.of(keys.toUri()), IssuerTls.OF_JAVA, rules, HOUR, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "RS256, rsa",
        "RS384, rsa",
        "RS512, rsa",
        "PS256, rsa",
        "PS384, rsa",
        "PS512, rsa",
        "ES256, p256",
        "ES384, p384",
        "ES512, p521"
    })
    void aSignedTokenNamesItsUser(String algorithm, String key) throws Exception {
        String token = issuer.sign(algorithm, key, TestIssuer.claims("alice", NOW, HOUR));

        assertThat(users.check(token, NOW)).isEqualTo(new Valid("alice", NOW + HOUR));

        String other = issuer.sign(algorithm, key, TestIssuer.claims("mallory", NOW, HOUR));
        String mixed = other.substring(0, other.lastIndexOf('.')) + token.substring(token.lastIndexOf('.'));
        assertThat(users.check(mixed, NOW)).hasFieldOrPropertyWithValue("why", "its signature is wrong");
    }

    @Test
    void aTokenThatIsNotSignedWithAPrivateKeyIsRefused() throws Exception {
        String claims = TestIssuer.encode(TestIssuer.claims("alice", NOW, HOUR).getBytes(UTF_8));
        String none = TestIssuer.encode("{\"alg\":\"none\"}".getBytes(UTF_8)) + "." + claims + ".";
        String hmac = TestIssuer.encode("{\"alg\":\"HS256\",\"kid\":\"rsa\"}".getBytes(UTF_8)) + "." + claims;
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(issuer.key("rsa").getPublic().getEncoded(), "HmacSHA256"));

        for (String token : List.of(none, hmac + "." + TestIssuer.encode(mac.doFinal(hmac.getBytes(UTF_8))))) {
            assertThat(users.check(token, NOW))
                    .hasFieldOrPropertyWithValue("why", "its signature is of a kind that is not accepted");
        }
        // "e30" is "{}" in Base64.
        for (String token : List.of("", "..", "a.b.c", "e30.e30.e30", "e30.e30", "%.%.%")) {
            assertThat(users.check(token, NOW)).isInstanceOf(Invalid.class);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"iss\":\"https://issuer.test\" | \"iss\":\"https://other.test\"    | it is from another issuer",
                "\"iss\":\"https://issuer.test\" | \"iss\":[\"https://issuer.test\"] | it is from another issuer",
                "\"aud\":[\"other\",\"ottla\"]   | \"aud\":\"other\"                 | it is for another audience",
                "\"aud\":[\"other\",\"ottla\"]   | \"a\":1                           | it is for another audience",
                "\"sub\":\"alice\"               | \"sub\":\" \"                     | it names no user",
                "\"iat\":                        | \"nbf\":                          | it does not say when",
                "\"exp\":                        | \"end\":                          | it does not say when",
                "\"iat\":1                       | \"nbf\":1900000000,\"iat\":1      | it is not valid yet",
            })
    void aClaimThatIsWrongIsRefused(String right, String wrong, String why) throws Exception {
        String claims = TestIssuer.claims("alice", NOW, HOUR);
        assertThat(claims).contains(right);

        TokenResult result = users.check(issuer.sign("RS256", "rsa", claims.replace(right, wrong)), NOW);

        assertThat(result)
                .isInstanceOfSatisfying(
                        Invalid.class, no -> assertThat(no.why()).startsWith(why));
    }

    @Test
    void clocksMayDifferByTheSkew() throws Exception {
        String token = issuer.token("rsa", "alice", NOW, HOUR);

        assertThat(users.check(token, NOW - 30_000)).isInstanceOf(Valid.class);
        assertThat(users.check(token, NOW - 30_001)).hasFieldOrPropertyWithValue("why", "it is not valid yet");
        assertThat(users.check(token, NOW + HOUR + 29_999)).isInstanceOf(Valid.class);
        assertThat(users.check(token, NOW + HOUR + 30_000)).hasFieldOrPropertyWithValue("why", "it has expired");
    }

    @Test
    void anUnknownKeyIsLookedForAgain() throws Exception {
        assertThat(users.check(issuer.token("rsa", "alice", NOW, HOUR), NOW)).isInstanceOf(Valid.class);
        issuer.withRsaKey("next");
        String token = issuer.token("next", "alice", NOW, HOUR);
        assertThat(users.check(token, NOW)).hasFieldOrPropertyWithValue("why", "the key of its signature is unknown");

        Files.writeString(folder.resolve("keys.json"), issuer.keySet());
        while (users.check(token, NOW) instanceof Invalid) {
            // An unknown key makes the broker read the file again, here at most once in a millisecond.
            Thread.onSpinWait();
        }
    }

    @Test
    void aKeyThatIsTooLongForItsCurveIsLeftOut() throws Exception {
        String coordinate = TestIssuer.encode(new byte[40]).replace('A', '_');
        String wrong = "{\"keys\":[{\"kid\":\"wrong\",\"kty\":\"EC\",\"crv\":\"P-256\",\"x\":\"" + coordinate
                + "\",\"y\":\"" + coordinate + "\"},";

        JwtKeys keys =
                JwtKeys.read(issuer.keySet().replace("{\"keys\":[", wrong).getBytes(UTF_8));

        assertThat(keys.find("wrong")).isEmpty();
        assertThat(keys.find("p256")).hasSize(1);
    }

    @Test
    void aTokenWithoutAKeyIdIsCheckedWithEachKeyWithoutId() throws Exception {
        TestIssuer plain = new TestIssuer().withRsaKey("first").withRsaKey("second");
        String keys = plain.keySet().replaceAll("\"kid\":\"\\w+\",", "");
        TokenUsers users = users(Files.writeString(folder.resolve("plain.json"), keys));
        String claims = TestIssuer.claims("alice", NOW, HOUR);

        for (String key : List.of("first", "second")) {
            assertThat(users.check(plain.signWithoutId("RS256", key, claims), NOW))
                    .isInstanceOf(Valid.class);
        }
        assertThat(users.check(issuer.signWithoutId("RS256", "rsa", claims), NOW))
                .hasFieldOrPropertyWithValue("why", "its signature is wrong");
    }

    @Test
    void aListenerForUnsignedTokensAcceptsNoOthers() throws Exception {
        JwtRules rules = new JwtRules(Optional.empty(), List.of(), "sub", 30);
        TokenUsers trusting = new TokenUsers(new TokenSettings(Optional.empty(), IssuerTls.OF_JAVA, rules, HOUR, 1));
        String none = TestIssuer.encode("{\"alg\":\"none\"}".getBytes(UTF_8)) + "."
                + TestIssuer.encode(TestIssuer.claims("alice", NOW, HOUR).getBytes(UTF_8)) + ".";

        assertThat(trusting.check(none, NOW)).isEqualTo(new Valid("alice", NOW + HOUR));
        assertThat(trusting.check(none, NOW + 2 * HOUR)).hasFieldOrPropertyWithValue("why", "it has expired");
        assertThat(trusting.check(issuer.token("rsa", "alice", NOW, HOUR), NOW)).isInstanceOf(Invalid.class);
    }
}
