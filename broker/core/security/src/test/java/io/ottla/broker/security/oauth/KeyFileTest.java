package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a file with an issuer's keys that changes while the node runs. */
class KeyFileTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;

    private final TestIssuer first = new TestIssuer();
    private final TestIssuer second = new TestIssuer();

    @TempDir
    private Path folder;

    private Path file;
    private TokenUsers users;

    @BeforeEach
    void acceptTheFirstKey() throws Exception {
        first.withCurveKey("first", "secp256r1");
        second.withCurveKey("second", "secp256r1");
        file = Files.writeString(folder.resolve("keys"), first.keySet());
        // The next write gets another time, however coarse the file system's clock is.
        Files.setLastModifiedTime(file, FileTime.fromMillis(HOUR));
        JwtRules rules = new JwtRules(Optional.empty(), List.of(), "sub", 30);
        users = new TokenUsers(new TokenSettings(Optional.of(file.toUri()), IssuerTls.OF_JAVA, rules, HOUR, HOUR));
        assertThat(accepts(first, "first")).isTrue();
    }

    @Test
    void aReplacedKeyIsRefusedAtOnce() throws Exception {
        Files.writeString(file, second.keySet());

        assertThat(accepts(first, "first")).isFalse();
        assertThat(accepts(second, "second")).isTrue();
    }

    @Test
    void allTokensAreRefusedWhileTheFileIsMissing() throws Exception {
        Files.delete(file);
        assertThat(accepts(first, "first")).isFalse();

        Files.writeString(file, first.keySet());
        assertThat(accepts(first, "first")).isTrue();
    }

    @Test
    void anEmptyKeySetRevokesAllKeys() throws Exception {
        Files.writeString(file, "{\"keys\": []}");

        assertThat(accepts(first, "first")).isFalse();
    }

    private boolean accepts(TestIssuer issuer, String keyId) throws Exception {
        String token = issuer.sign("ES256", keyId, TestIssuer.claims("alice", NOW, 60_000));
        return users.check(token, NOW) instanceof TokenResult.Valid;
    }
}
