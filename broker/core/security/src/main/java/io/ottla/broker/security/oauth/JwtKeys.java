package io.ottla.broker.security.oauth;

import io.ottla.broker.text.Base64Text;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.InvalidBase64Exception;
import io.ottla.broker.text.LogText;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.security.InvalidKeyException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.keys.BigEndianBigInteger;
import org.jose4j.lang.JoseException;

/** The public keys of an issuer of tokens, by their ids (RFC 7517). Immutable. */
final class JwtKeys {
    static final JwtKeys NONE = new JwtKeys(List.of(), List.of());

    private static final int RSA_BITS_MIN = 2048;
    private static final List<String> CURVES = List.of("P-256", "P-384", "P-521");

    private final List<NamedKey> keys;
    private final List<String> leftOut;

    /** @param id null if the key has none. Several keys may have the same id */
    private record NamedKey(Object id, PublicKey key) {}

    private JwtKeys(List<NamedKey> keys, List<String> leftOut) {
        this.keys = List.copyOf(keys);
        this.leftOut = List.copyOf(leftOut);
    }

    /** Reads a key set. Keys that cannot check signatures are {@linkplain #leftOut left out}. */
    static JwtKeys read(byte[] json) throws InvalidJsonException {
        if (!(Json.object(FileText.decode(json)).get("keys") instanceof List<?> list)) {
            throw new InvalidJsonException();
        }
        List<NamedKey> keys = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        for (Object each : list) {
            if (each instanceof Map<?, ?> key) {
                Object id = key.get("kid");
                try {
                    keys.add(new NamedKey(id, publicKey(key)));
                } catch (InvalidKeyException e) {
                    leftOut.add((id == null ? "without an id" : LogText.quoted(id)) + ": " + e.getMessage());
                }
            }
        }
        return new JwtKeys(keys, leftOut);
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    List<Object> ids() {
        return keys.stream().map(NamedKey::id).toList();
    }

    /** For the log: the id of each key that is not used, with the reason. */
    List<String> leftOut() {
        return leftOut;
    }

    /**
     * The keys that may have signed a token.
     *
     * @param id the key id in the token, or null. A token without a key id may be signed by any key
     */
    List<PublicKey> find(Object id) {
        return keys.stream()
                .filter(key -> id == null || id.equals(key.id()))
                .map(NamedKey::key)
                .toList();
    }

    private static PublicKey publicKey(Map<?, ?> key) throws InvalidKeyException {
        if ("enc".equals(key.get("use")) || (key.get("key_ops") instanceof List<?> uses && !uses.contains("verify"))) {
            throw new InvalidKeyException("it is not for signatures");
        }
        try {
            return PublicJsonWebKey.Factory.newPublicJwk(publicFields(key)).getPublicKey();
        } catch (JoseException | RuntimeException e) {
            // Java's key factory throws a RuntimeException for a point that is too long for its curve.
            throw new InvalidKeyException("its numbers make no public key", e);
        }
    }

    /** Leaves out all other fields, so that a faulty certificate beside the key does no harm. */
    private static Map<String, Object> publicFields(Map<?, ?> key) throws InvalidKeyException {
        return switch (String.valueOf(key.get("kty"))) {
            case "RSA" -> Map.of("kty", "RSA", "n", modulus(key), "e", number(key, "e"));
            case "EC" -> Map.of("kty", "EC", "crv", curve(key), "x", number(key, "x"), "y", number(key, "y"));
            default ->
                throw new InvalidKeyException(
                        "its type is " + LogText.quoted(key.get("kty")) + ", but must be RSA or EC");
        };
    }

    private static String modulus(Map<?, ?> key) throws InvalidKeyException {
        String modulus = number(key, "n");
        int bits = BigEndianBigInteger.fromBase64Url(modulus).bitLength();
        if (bits < RSA_BITS_MIN) {
            throw new InvalidKeyException("it has " + bits + " bits, but needs " + RSA_BITS_MIN);
        }
        return modulus;
    }

    private static String curve(Map<?, ?> key) throws InvalidKeyException {
        if (key.get("crv") instanceof String name && CURVES.contains(name)) {
            return name;
        }
        throw new InvalidKeyException(
                "its curve is " + LogText.quoted(key.get("crv")) + ", but must be P-256, P-384 or P-521");
    }

    /** Returns a number in base64url. Against RFC 7518, some issuers use padding, line breaks or the usual alphabet. */
    private static String number(Map<?, ?> key, String field) throws InvalidKeyException {
        if (!(key.get(field) instanceof String text)) {
            throw new InvalidKeyException("it lacks the field " + field);
        }
        String number = text.replaceAll("[=\\s]", "").replace('+', '-').replace('/', '_');
        try {
            // jose4j would skip wrong letters.
            Base64Text.decodeUrl(number);
            return number;
        } catch (InvalidBase64Exception e) {
            throw new InvalidKeyException("its field " + field + " is not in base64", e);
        }
    }
}
