package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.Base64Text;
import io.ottla.broker.text.InvalidBase64Exception;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.Json.InvalidJsonException;

/**
 * A token with which this node logs in to other nodes. Only those nodes check the signature.
 *
 * @param text the token as it is sent
 * @param expiresMs when it expires, in milliseconds since 1970
 */
record OwnToken(String text, long expiresMs) {
    private static final int PARTS = 3;

    /** @param origin where the token comes from, for the exception's message */
    static OwnToken read(String text, String origin) throws NoTokenException {
        try {
            String[] parts = text.split("\\.", -1);
            if (parts.length == PARTS) {
                Base64Text.decodeUrl(parts[0]);
                Base64Text.decodeUrl(parts[2]);
                String claims = new String(Base64Text.decodeUrl(parts[1]), UTF_8);
                if (Json.object(claims).get("exp") instanceof Number seconds) {
                    return new OwnToken(text, JwtRules.millis(seconds));
                }
            }
        } catch (InvalidBase64Exception | InvalidJsonException e) {
            // Refused below.
        }
        throw new NoTokenException(origin + " has no JSON Web Token with the claim exp");
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "OwnToken[expiresMs=" + expiresMs + "]";
    }
}
