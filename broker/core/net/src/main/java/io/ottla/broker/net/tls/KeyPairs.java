package io.ottla.broker.net.tls;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAKey;
import java.util.Map;

/** Tells if a private key belongs to a public one. */
public final class KeyPairs {
    private static final Map<String, String> SIGNATURES =
            Map.of("EC", "SHA256withECDSA", "EdDSA", "EdDSA", "DSA", "SHA256withDSA");

    private static final byte[] MESSAGE = {1, 2, 3};

    private KeyPairs() {}

    public static boolean belongTogether(PrivateKey own, PublicKey told) throws GeneralSecurityException {
        if (own instanceof RSAKey key) {
            return told instanceof RSAKey other && key.getModulus().equals(other.getModulus());
        }
        String algorithm = SIGNATURES.get(own.getAlgorithm());
        if (!told.getAlgorithm().equals(own.getAlgorithm())) {
            return false;
        }
        Signature signer = Signature.getInstance(algorithm);
        byte[] signature;
        try {
            signer.initSign(own);
            signer.update(MESSAGE);
            signature = signer.sign();
        } catch (InvalidKeyException | SignatureException e) {
            throw new GeneralSecurityException("Java cannot sign with its private key (" + e.getMessage()
                    + "); get a certificate for a key of the kind RSA, P-256, P-384, P-521 or Ed25519");
        }
        Signature verifier = Signature.getInstance(algorithm);
        try {
            verifier.initVerify(told);
            verifier.update(MESSAGE);
            return verifier.verify(signature);
        } catch (InvalidKeyException | SignatureException ofOtherSize) {
            // Java throws if the signature's length does not fit the key.
            return false;
        }
    }
}
