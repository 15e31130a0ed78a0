package io.ottla.broker.security.oauth;

import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Optional;

/**
 * The signature algorithms that Ottla accepts in tokens (RFC 7518). The issuer signs with a private key, and Ottla
 * checks with the public key. {@code HS256} is missing, since Ottla would need the issuer's secret to check it.
 */
enum JwtAlgorithm {
    RS256("SHA256withRSA", 0, 0),
    RS384("SHA384withRSA", 0, 0),
    RS512("SHA512withRSA", 0, 0),
    PS256("RSASSA-PSS", 256, 0),
    PS384("RSASSA-PSS", 384, 0),
    PS512("RSASSA-PSS", 512, 0),
    ES256("SHA256withECDSAinP1363Format", 0, 256),
    ES384("SHA384withECDSAinP1363Format", 0, 384),
    ES512("SHA512withECDSAinP1363Format", 0, 521);

    private final String jdkName;
    private final int pssBits;
    private final int curveBits;

    /**
     * @param pssBits the size of the hash for PSS; 0 for others
     * @param curveBits the size of the curve; 0 for RSA
     */
    JwtAlgorithm(String jdkName, int pssBits, int curveBits) {
        this.jdkName = jdkName;
        this.pssBits = pssBits;
        this.curveBits = curveBits;
    }

    static Optional<JwtAlgorithm> named(Object name) {
        for (JwtAlgorithm algorithm : values()) {
            if (algorithm.name().equals(name)) {
                return Optional.of(algorithm);
            }
        }
        return Optional.empty();
    }

    /** True if {@code signature} was made for {@code signed} with the private key that belongs to {@code key}. */
    boolean verifies(PublicKey key, byte[] signed, byte[] signature) {
        if (!fits(key)) {
            return false;
        }
        try {
            Signature check = Signature.getInstance(jdkName);
            if (pssBits > 0) {
                String hash = "SHA-" + pssBits;
                check.setParameter(new PSSParameterSpec(
                        hash,
                        "MGF1",
                        new MGF1ParameterSpec(hash),
                        pssBits / Byte.SIZE,
                        PSSParameterSpec.TRAILER_FIELD_BC));
            }
            check.initVerify(key);
            check.update(signed);
            return check.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private boolean fits(PublicKey key) {
        return curveBits > 0
                ? key instanceof ECPublicKey curve
                        && curve.getParams().getCurve().getField().getFieldSize() == curveBits
                : key instanceof RSAPublicKey;
    }
}
