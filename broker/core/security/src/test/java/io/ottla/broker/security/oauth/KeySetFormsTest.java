package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the forms in which issuers publish their keys. */
class KeySetFormsTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final String CLAIMS = TestIssuer.claims("alice", NOW, 60_000);

    private final TestIssuer issuer = new TestIssuer();

    @TempDir
    private Path folder;

    @BeforeEach
    void makeKeys() throws Exception {
        issuer.withCurveKey("first", "secp256r1").withCurveKey("second", "secp256r1");
    }

    private boolean accepts(String keySet, String token) throws Exception {
        URI keys = Files.writeString(folder.resolve("keys"), keySet).toUri();
        JwtRules rules = new JwtRules(Optional.empty(), List.of(), "sub", 30);
        return new TokenUsers(new TokenSettings(Optional.of(keys), IssuerTls.OF_JAVA, rules, 3_600_000, 1))
                        .check(token, NOW)
                instanceof TokenResult.Valid;
    }

    private boolean accepts(String keySet) throws Exception {
        return accepts(keySet, issuer.sign("ES256", "first", CLAIMS));
    }

    @Test
    void numbersMayHavePaddingAndTheUsualAlphabet() throws Exception {
        String padded = Pattern.compile("(?<=\"[xy]\":\")[^\"]+")
                .matcher(issuer.keySet())
                .replaceAll(number -> {
                    byte[] bytes = Base64.getUrlDecoder().decode(number.group());
                    // 34 bytes need two signs of padding.
                    return Base64.getEncoder()
                            .encodeToString(ByteBuffer.allocate(34)
                                    .put(34 - bytes.length, bytes)
                                    .array());
                });

        assertThat(accepts(padded)).isTrue();
    }

    @Test
    void aFileMayHaveAByteOrderMark() throws Exception {
        assertThat(accepts("\uFEFF" + issuer.keySet())).isTrue();
    }

    @Test
    void fieldsBesideThePublicKeyAreIgnored() throws Exception {
        assertThat(accepts(issuer.keySet().replace("\"use\"", "\"x5c\":[\"none\"],\"alg\":1,\"use\"")))
                .isTrue();
    }

    @Test
    void keysMayShareAnId() throws Exception {
        assertThat(accepts(issuer.keySet().replace("second", "first"))).isTrue();
    }

    @Test
    void aTokenWithoutAKeyIdMayBeSignedByAnyKey() throws Exception {
        assertThat(accepts(issuer.keySet(), issuer.signWithoutId("ES256", "second", CLAIMS)))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "use":"sig" | "use":"enc"                       | not for signatures
            "use":"sig" | "key_ops":["encrypt"]             | not for signatures
            "kty":"EC"  | "kty":"OKP"                       | OKP
            "kty":"EC"  | "kty":"RSA","n":"AQAB","e":"AQAB" | 17 bits
            P-256       | P-192                             | P-192
            "x":"       | "x":"%                            | base64
            """)
    void aKeyThatIsLeftOutIsLoggedOnceWithTheReason(String right, String wrong, String reason) throws Exception {
        Path keys = Files.writeString(folder.resolve("keys"), issuer.keySet().replaceFirst(right, wrong));
        JwtKeySource source = new JwtKeySource(keys.toUri(), IssuerTls.OF_JAVA, 0, 60_000);
        try (LogLines log = new LogLines(JwtKeySource.class.getName())) {
            assertThat(source.newerThan(source.newerThan(JwtKeys.NONE)).find("first"))
                    .isEmpty();

            assertThat(log.lines())
                    .filteredOn(line -> line.contains(keys.toString()))
                    .singleElement()
                    .asString()
                    .contains("first", reason);
        }
    }
}
