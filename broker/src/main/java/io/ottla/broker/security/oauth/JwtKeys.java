package io.ottla.broker.security.oauth;

import io.ottla.broker.text.Base64Text;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.InvalidBase64Exception;
import io.ottla.broker.text.LogText;
import io.ottla.storage.json.Json;
import io.ottla.storage.json.Json.InvalidJsonException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The public keys of an issuer of tokens, by their ids (RFC 7517). Immutable. */
final class JwtKeys {
    static final JwtKeys NONE = new JwtKeys(List.of(), List.of());

    private static final int RSA_BITS_MIN = 2048;
    private static final Map<String, String> CURVES =
            Map.of("P-256", "secp256r1", "P-384", "secp384r1", "P-521", "secp521r1");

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
                } catch (GeneralSecurityException e) {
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

    private static PublicKey publicKey(Map<?, ?> key) throws GeneralSecurityException {
        if ("enc".equals(key.get("use")) || (key.get("key_ops") instanceof List<?> uses && !uses.contains("verify"))) {
            throw new InvalidKeyException("it is not for signatures");
        }
        return switch (String.valueOf(key.get("kty"))) {
            case "RSA" -> rsaKey(key);
            case "EC" -> curveKey(key);
            default ->
                throw new InvalidKeyException(
                        "its type is " + LogText.quoted(key.get("kty")) + ", but must be RSA or EC");
        };
    }

    private static PublicKey rsaKey(Map<?, ?> key) throws GeneralSecurityException {
        BigInteger modulus = number(key, "n");
        if (modulus.bitLength() < RSA_BITS_MIN) {
            throw new InvalidKeyException("it has " + modulus.bitLength() + " bits, but needs " + RSA_BITS_MIN);
        }
        return KeyFactory.getInstance("RSA").generatePublic(new RSAPublicKeySpec(modulus, number(key, "e")));
    }

    private static PublicKey curveKey(Map<?, ?> key) throws GeneralSecurityException {
        String name = CURVES.get(String.valueOf(key.get("crv")));
        if (name == null) {
            throw new InvalidKeyException(
                    "its curve is " + LogText.quoted(key.get("crv")) + ", but must be P-256, P-384 or P-521");
        }
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(name));
        ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
        ECPoint point = new ECPoint(number(key, "x"), number(key, "y"));
        // Java's key factory would throw a RuntimeException.
        if (point.getAffineX().max(point.getAffineY()).bitLength()
                > curve.getCurve().getField().getFieldSize()) {
            throw new InvalidKeyException("it is too long for its curve");
        }
        return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, curve));
    }

    /** Reads base64 in any form. Against RFC 7518, some issuers use padding, line breaks or the usual alphabet. */
    private static BigInteger number(Map<?, ?> key, String field) throws InvalidKeyException {
        if (!(key.get(field) instanceof String text)) {
            throw new InvalidKeyException("it lacks the field " + field);
        }
        try {
            return new BigInteger(
                    1,
                    Base64Text.decodeUrl(
                            text.replaceAll("[=\\s]", "").replace('+', '-').replace('/', '_')));
        } catch (InvalidBase64Exception e) {
            throw new InvalidKeyException("its field " + field + " is not in base64", e);
        }
    }
}
