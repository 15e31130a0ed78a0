package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** For tests: issues JSON Web Tokens, and publishes the keys for checking them. */
public final class TestIssuer {
    public static final String NAME = "https://issuer.test";
    public static final String AUDIENCE = "ottla";

    private final Map<String, KeyPair> keys = new LinkedHashMap<>();

    /** Adds a key. The methods that make tokens take the id of the key that signs them. */
    public TestIssuer withRsaKey(String id) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys.put(id, generator.generateKeyPair());
        return this;
    }

    public TestIssuer withCurveKey(String id, String curve) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        keys.put(id, generator.generateKeyPair());
        return this;
    }

    KeyPair key(String id) {
        return keys.get(id);
    }

    /** The public keys as a JSON Web Key Set. */
    public String keySet() {
        return keys.entrySet().stream()
                .map(entry -> json(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining(",", "{\"keys\":[", "]}"));
    }

    private static String json(String id, KeyPair pair) {
        String start = "{\"kid\":\"" + id + "\",\"use\":\"sig\",";
        if (pair.getPublic() instanceof RSAPublicKey rsa) {
            return start + "\"kty\":\"RSA\",\"n\":\"" + number(rsa.getModulus()) + "\",\"e\":\""
                    + number(rsa.getPublicExponent()) + "\"}";
        }
        ECPublicKey curve = (ECPublicKey) pair.getPublic();
        int bits = curve.getParams().getCurve().getField().getFieldSize();
        return start + "\"kty\":\"EC\",\"crv\":\"P-" + bits + "\",\"x\":\""
                + number(curve.getW().getAffineX()) + "\",\"y\":\""
                + number(curve.getW().getAffineY()) + "\"}";
    }

    private static String number(BigInteger number) {
        return encode(number.toByteArray());
    }

    static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** A token that is valid from {@code nowMs} on. */
    public String token(String keyId, String user, long nowMs, long lifeMs) throws GeneralSecurityException {
        return sign("RS256", keyId, claims(user, nowMs, lifeMs));
    }

    public static String claims(String user, long nowMs, long lifeMs) {
        return "{\"iss\":\"" + NAME + "\",\"aud\":[\"other\",\"" + AUDIENCE + "\"],\"sub\":\"" + user + "\",\"iat\":"
                + nowMs / 1000 + ",\"exp\":" + (nowMs + lifeMs) / 1000.0 + "}";
    }

    public String sign(String algorithm, String keyId, String claims) throws GeneralSecurityException {
        return sign(algorithm, keyId, ",\"kid\":\"" + keyId + "\"", claims);
    }

    /** A token that does not name its key. */
    String signWithoutId(String algorithm, String keyId, String claims) throws GeneralSecurityException {
        return sign(algorithm, keyId, "", claims);
    }

    /** @param more further fields of the header, each after a comma */
    String sign(String algorithm, String keyId, String more, String claims) throws GeneralSecurityException {
        String signed = encode(("{\"alg\":\"" + algorithm + "\"" + more + "}").getBytes(UTF_8)) + "."
                + encode(claims.getBytes(UTF_8));
        int bits = Integer.parseInt(algorithm.substring(2));
        Signature signature = Signature.getInstance(
                switch (algorithm.substring(0, 2)) {
                    case "RS" -> "SHA" + bits + "withRSA";
                    case "PS" -> "RSASSA-PSS";
                    default -> "SHA" + bits + "withECDSAinP1363Format";
                });
        if (algorithm.startsWith("PS")) {
            signature.setParameter(
                    new PSSParameterSpec("SHA-" + bits, "MGF1", new MGF1ParameterSpec("SHA-" + bits), bits / 8, 1));
        }
        signature.initSign(keys.get(keyId).getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + encode(signature.sign());
    }
}
