package io.ottla.broker.security.sasl;

import io.ottla.broker.security.oauth.TestIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** For tests: an issuer whose keys are in a file, and whose tokens name groups. */
public final class TestTokens {
    private static final long HOUR_MS = 3_600_000;

    private final TestIssuer issuer;
    private final Path keys;

    public TestTokens(Path folder) throws GeneralSecurityException, IOException {
        issuer = new TestIssuer().withRsaKey("k");
        keys = Files.writeString(Files.createTempFile(folder, "keys", ".json"), issuer.keySet());
    }

    /** The settings of a listener that takes these tokens. */
    public Map<String, String> settings() {
        return Map.of(
                "sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString(),
                "sasl.oauthbearer.expected.issuer", TestIssuer.NAME,
                "sasl.oauthbearer.expected.audience", TestIssuer.AUDIENCE);
    }

    public String keySet() {
        return issuer.keySet();
    }

    /** A token that is valid for an hour. */
    public String of(String user, String... groups) {
        String list = Stream.of(groups).map(group -> '"' + group + '"').collect(Collectors.joining(","));
        return signed(claims(user).replace("}", ",\"groups\":[" + list + "]}"));
    }

    public static String claims(String user) {
        return TestIssuer.claims(user, System.currentTimeMillis(), HOUR_MS);
    }

    public String signed(String claims) {
        try {
            return issuer.sign("RS256", "k", claims);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
