package io.ottla.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/**
 * For tests: a signed token (JWT) for logins by OAUTHBEARER, and the key that verifies it.
 *
 * @param text the token
 * @param keys the file with the public key, as a JSON Web Key Set
 */
public record SignedToken(String text, Path keys) {
    public static final String ISSUER = "https://issuer.test";
    static final String AUDIENCE = "brokers";

    private static final int KEY_BITS = 2048;
    private static final Duration LIFE = Duration.ofDays(1);

    /** Makes a token for {@code user} with a new key. */
    public static SignedToken make(Path folder, String user) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            KeyPair pair = generator.generateKeyPair();
            return new SignedToken(
                    token(pair, user),
                    Files.writeString(folder.resolve("keys.json"), keySet((RSAPublicKey) pair.getPublic())));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static String token(KeyPair pair, String user) throws GeneralSecurityException {
        long now = Instant.now().getEpochSecond();
        String claims = "{\"iss\":\"%s\",\"aud\":\"%s\",\"sub\":\"%s\",\"iat\":%d,\"exp\":%d}"
                .formatted(ISSUER, AUDIENCE, user, now, now + LIFE.toSeconds());
        String signed =
                base64("{\"alg\":\"RS256\",\"kid\":\"one\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(pair.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64(signature.sign());
    }

    private static String keySet(RSAPublicKey key) {
        return "{\"keys\":[{\"kid\":\"one\",\"kty\":\"RSA\",\"use\":\"sig\",\"alg\":\"RS256\",\"n\":\"%s\",\"e\":\"%s\"}]}"
                .formatted(number(key.getModulus()), number(key.getPublicExponent()));
    }

    private static String number(BigInteger number) {
        byte[] bytes = number.toByteArray();
        // A leading zero is only there for the sign.
        int from = bytes[0] == 0 ? 1 : 0;
        return base64(Arrays.copyOfRange(bytes, from, bytes.length));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
