package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.Base64Text;
import io.ottla.broker.text.InvalidBase64Exception;
import io.ottla.broker.text.LogText;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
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

    /** The issuer signs with a private key (RFC 7518). {@code HS256} is missing, since Ottla would need the issuer's secret to check it. */
    private static final List<String> ALGORITHMS =
            List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512");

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
        boolean isAllowed = header.get("alg") instanceof String name && ALGORITHMS.contains(name);
        // "crit" lists extensions that a reader of the token must understand. Ottla knows none.
        if (!isAllowed || header.containsKey("crit")) {
            return Optional.of(new TokenResult.Invalid(
                    "its signature is of a kind that is not accepted",
                    isAllowed
                            ? "it needs the extensions " + LogText.quoted(header.get("crit"))
                            : "its algorithm is " + LogText.quoted(header.get("alg")) + ", but must be one of "
                                    + ALGORITHMS));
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
        return keys.stream().anyMatch(key -> hasFullLength(key, signature) && isSignedBy(key, parts))
                ? Optional.empty()
                : Optional.of(
                        new TokenResult.Invalid("its signature is wrong", describe(header.get("kid"), source.keys())));
    }

    /** A signature on a curve is two numbers of a fixed length. jose4j would also accept shorter ones, and a stray byte. */
    private static boolean hasFullLength(PublicKey key, byte[] signature) {
        return !(key instanceof ECPublicKey point)
                || signature.length
                        == 2 * Math.ceilDiv(point.getParams().getOrder().bitLength(), Byte.SIZE);
    }

    private static boolean isSignedBy(PublicKey key, String[] parts) {
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmConstraints(
                new AlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS.toArray(String[]::new)));
        try {
            token.setCompactSerialization(String.join(".", parts));
            token.setKey(key);
            return token.verifySignature();
        } catch (JoseException unfitKey) {
            return false;
        }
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
