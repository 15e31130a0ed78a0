package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.broker.security.sasl.SaslServer.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the log has the cause of a refused login, while the client learns nothing about the settings. */
class RefusalCausesTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final String CLAIMS = TestIssuer.claims("alice", NOW, 60_000);

    private final TestIssuer issuer = new TestIssuer();
    private Path keys;

    @BeforeEach
    void publish(@TempDir Path folder) throws Exception {
        keys = Files.writeString(
                folder.resolve("keys"),
                issuer.withCurveKey("first", "secp256r1").keySet());
    }

    private Step.Refused refusal(String key, String claims) throws Exception {
        return (Step.Refused)
                LoginSettings.forTokens(keys.toUri().toString()).logIn(issuer.sign("ES256", key, claims), NOW);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            issuer.test | local\\nhost | https://local?host | expected.issuer is "https://issuer.test"
            "ottla"     | null         | other              | expected.audience has "ottla"
            "sub"       | "name"       | sub is missing     | sub.claim.name
            "iat":18    | "iat":19     | 2030-03-17         | clock.skew.seconds
            "exp":1.8   | "exp":1.7    | 2023-11-14         | 2027-01-15
            """)
    void aWrongClaimIsLoggedWithWhatWasExpected(String right, String wrong, String found, String expected)
            throws Exception {
        Step.Refused refused = refusal("first", CLAIMS.replace(right, wrong));

        assertThat(refused.forLog()).contains(found, expected);
        assertThat(refused.forClient()).doesNotContain(expected);
    }

    @Test
    void anUnknownKeyIsToldFromAMissingKeySet() throws Exception {
        issuer.withCurveKey("second", "secp256r1");
        assertThat(refusal("second", CLAIMS).forLog()).contains("second", "first", "jwks.endpoint.url");

        Files.writeString(keys, "{}");
        assertThat(refusal("second", CLAIMS).forLog()).contains("has no keys");
    }

    /** The name of an unknown user may be a password that was typed into the wrong field. */
    @Test
    void anUnknownUserIsToldFromAWrongPassword() {
        PlainServer server = new PlainServer(Map.of("alice", "right"));
        Step.Refused unknown = (Step.Refused) server.step("\0hunter2\0alice".getBytes(UTF_8));
        Step.Refused wrong = (Step.Refused) server.step("\0alice\0hunter2".getBytes(UTF_8));

        assertThat(unknown.forLog()).contains("user_NAME").doesNotContain("hunter2");
        assertThat(wrong.forLog()).contains("alice").doesNotContain("hunter2");
        assertThat(unknown.forClient()).isEqualTo(wrong.forClient());
    }
}
