package io.ottla.broker.api.web.secure;

import io.ottla.broker.security.jaas.Credentials;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Reads the name and password that a browser sends with each request, by the scheme Basic (RFC 7617). */
final class BasicCredentials {
    private static final String SCHEME = "Basic ";

    private BasicCredentials() {}

    /**
     * Returns empty if the header has another form.
     *
     * @param authorization the header's value; null if the request has none
     */
    static Optional<Credentials> read(String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Optional.empty();
        }
        String text;
        try {
            byte[] decoded = Base64.getDecoder()
                    .decode(authorization.substring(SCHEME.length()).strip());
            text = new String(decoded, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
        int colon = text.indexOf(':');
        // Control characters are not allowed. In PLAIN, a zero separates the name from the password.
        if (colon <= 0 || text.chars().anyMatch(Character::isISOControl)) {
            return Optional.empty();
        }
        return Optional.of(new Credentials(text.substring(0, colon), text.substring(colon + 1)));
    }
}
