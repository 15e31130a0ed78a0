package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.Base64Text;
import io.ottla.broker.text.InvalidBase64Exception;
import io.ottla.broker.text.LogText;
import io.ottla.storage.json.Json;
import io.ottla.storage.json.Json.InvalidJsonException;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the tokens (JWT) by which clients log in, and tells which user a token names. Thread-safe. Do not call it on
 * an I/O loop, because a check may wait for the issuer's server.
 */
public final class TokenUsers {
    private static final Logger LOG = LoggerFactory.getLogger(TokenUsers.class);
    private static final TokenResult.Invalid NO_TOKEN = new TokenResult.Invalid(
            "it is no JSON Web Token",
            "the issuer must give tokens with three parts in base64url, not opaque or encrypted ones");
    private static final String KEY_SET = "sasl.oauthbearer.jwks.endpoint.url";

    private final JwtRules rules;
    /** Empty if tokens without a signature are accepted. */
    private final Optional<JwtKeySource> source;

    /** Begins to fetch the issuer's keys, if the settings have their address. */
    public TokenUsers(TokenSettings settings) {
        this.rules = settings.rules();
        this.source = settings.keys()
                .map(address -> JwtKeySource.open(address, settings.tls(), settings.refreshMs(), settings.pauseMs()));
        if (source.isEmpty()) {
            LOG.warn("Tokens without a signature are accepted: anybody can log in by any name");
        } else if (rules.issuer().isEmpty() || rules.audiences().isEmpty()) {
            LOG.warn("Tokens for other systems are accepted: their issuer or audience is not checked");
        }
    }

    /** Checks a token. If no known key fits it, this may fetch the issuer's keys again, and wait for them. */
    public TokenResult check(String token, long nowMs) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return NO_TOKEN;
        }
        try {
            Map<String, Object> header = json(parts[0]);
            Optional<TokenResult.Invalid> wrong =
                    source.isPresent() ? wrongSignature(header, parts, source.get()) : wrongForm(header, parts);
            return wrong.isPresent() ? wrong.get() : rules.check(json(parts[1]), nowMs);
        } catch (InvalidBase64Exception | InvalidJsonException e) {
            return NO_TOKEN;
        }
    }

    private static Map<String, Object> json(String part) throws InvalidBase64Exception, InvalidJsonException {
        return Json.object(new String(Base64Text.decodeUrl(part), UTF_8));
    }

    private static Optional<TokenResult.Invalid> wrongSignature(
            Map<String, Object> header, String[] parts, JwtKeySource source) throws InvalidBase64Exception {
        Optional<JwtAlgorithm> algorithm = JwtAlgorithm.named(header.get("alg"));
        // "crit" lists extensions that a reader of the token must understand. Ottla knows none.
        if (algorithm.isEmpty() || header.containsKey("crit")) {
            return Optional.of(new TokenResult.Invalid(
                    "its signature is of a kind that is not accepted",
                    algorithm.isPresent()
                            ? "it needs the extensions " + LogText.quoted(header.get("crit"))
                            : "its algorithm is " + LogText.quoted(header.get("alg")) + ", but must be one of "
                                    + List.of(JwtAlgorithm.values())));
        }
        byte[] signature = Base64Text.decodeUrl(parts[2]);
        JwtKeys known = source.keys();
        List<PublicKey> keys = known.find(header.get("kid"));
        if (keys.isEmpty()) {
            keys = source.newerThan(known).find(header.get("kid"));
        }
        if (keys.isEmpty()) {
            return Optional.of(new TokenResult.Invalid(
                    "the key of its signature is unknown", describe(header.get("kid"), source.keys())));
        }
        byte[] signed = (parts[0] + "." + parts[1]).getBytes(US_ASCII);
        return keys.stream().anyMatch(key -> algorithm.get().verifies(key, signed, signature))
                ? Optional.empty()
                : Optional.of(
                        new TokenResult.Invalid("its signature is wrong", describe(header.get("kid"), source.keys())));
    }

    private static String describe(Object keyId, JwtKeys known) {
        return known.isEmpty()
                ? "this node has no keys from " + KEY_SET + "; an earlier warning says why"
                : "its key id is " + LogText.quoted(keyId) + ", and " + KEY_SET + " has the keys "
                        + LogText.quoted(known.ids());
    }

    private static Optional<TokenResult.Invalid> wrongForm(Map<String, Object> header, String[] parts) {
        return "none".equals(header.get("alg")) && parts[2].isEmpty()
                ? Optional.empty()
                : Optional.of(new TokenResult.Invalid(
                        "it has a signature, which this listener cannot check",
                        "its sasl.server.callback.handler.class is the one for unsigned tokens"));
    }
}
