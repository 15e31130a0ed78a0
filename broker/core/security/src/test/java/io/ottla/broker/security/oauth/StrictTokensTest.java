package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.Base64Text;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tokens that the issuer's key has signed, but that only a lenient reader would accept. */
class StrictTokensTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final String CLAIMS = TestIssuer.claims("alice", NOW, 60_000);

    private final TestIssuer issuer = new TestIssuer();
    private TokenUsers users;

    @BeforeEach
    void publish(@TempDir Path folder) throws Exception {
        issuer.withCurveKey("p256", "secp256r1").withCurveKey("p521", "secp521r1");
        URI keys = Files.writeString(folder.resolve("keys"), issuer.keySet()).toUri();
        JwtRules rules = new JwtRules(Optional.empty(), List.of(), "sub", 0);
        users = new TokenUsers(new TokenSettings(Optional.of(keys), IssuerTls.OF_JAVA, rules, 3_600_000, 1));
    }

    private boolean accepts(String token) {
        return users.check(token, NOW) instanceof TokenResult.Valid;
    }

    @Test
    void aSignatureHasOnlyTheLettersOfBase64url() throws Exception {
        String token = issuer.sign("ES256", "p256", CLAIMS);

        assertThat(accepts(token)).isTrue();
        assertThat(List.of("==", " ", "%", ".", "A")).noneMatch(more -> accepts(token + more));
    }

    @Test
    void aSignatureOfZerosIsRefused() throws Exception {
        String token = issuer.sign("ES256", "p256", CLAIMS);

        assertThat(accepts(token.replaceFirst("[^.]+$", TestIssuer.encode(new byte[64]))))
                .isFalse();
    }

    @Test
    void theCurveFitsTheAlgorithm() throws Exception {
        assertThat(accepts(issuer.sign("ES512", "p256", CLAIMS))).isFalse();
    }

    /** Each of the two numbers has 66 bytes, and begins with a zero in half of all signatures. */
    @Test
    void aSignatureOnACurveHasItsFullLength() throws Exception {
        String[] parts;
        byte[] full;
        do {
            parts = issuer.sign("ES512", "p521", CLAIMS).split("\\.", -1);
            full = Base64Text.decodeUrl(parts[2]);
        } while (full[0] != 0 || full[66] != 0);
        byte[] odd = ByteBuffer.allocate(131).put(full, 1, 65).put(full, 67, 65).array();

        assertThat(accepts(parts[0] + "." + parts[1] + "." + TestIssuer.encode(odd)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"crit\":[]", "\"crit\":[\"b64\"],\"b64\":true", "\"alg\":\"ES256\"", "\"kid\":1", ""})
    void aHeaderWithSuchAFieldIsRefused(String field) throws Exception {
        assertThat(accepts(issuer.sign("ES256", "p256", "," + field, CLAIMS))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"nbf\":null", "\"nbf\":1800000000.5", "\"nbf\":1e30", "\"sub\":\"admin\"", ""})
    void suchAClaimIsRefused(String claim) throws Exception {
        assertThat(accepts(issuer.sign("ES256", "p256", CLAIMS.replace("}", "," + claim + "}"))))
                .isFalse();
    }
}
