package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Reads a private key from DER. The content tells the key's form, since DER files have no label, and Kafka ignores the
 * label of a PEM block. The messages of exceptions do not name the file or setting. The caller adds the name.
 *
 * <p>Java itself reads the usual form: PKCS #8, plain or encrypted with AES-128 or AES-256. Only the other forms go to
 * {@link OpenSslKeys}, because Java takes long to verify the signed jars of Bouncy Castle.
 */
final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    /** The first byte of a key in any form. */
    private static final byte DER_SEQUENCE = 0x30;

    private PrivateKeys() {}

    /** @param password decrypts an encrypted key; may be unset if the key is not encrypted */
    static PrivateKey decode(byte[] der, Secret password) throws GeneralSecurityException {
        Optional<PrivateKey> plain = ofPkcs8(der);
        if (plain.isPresent()) {
            return plain.get();
        }
        Optional<byte[]> decrypted = decrypt(der, password);
        byte[] pkcs8 = decrypted.isPresent() ? decrypted.get() : OpenSslKeys.toPkcs8(der, password);
        return ofPkcs8(pkcs8).orElseThrow(() -> OpenSslKeys.whyJavaRefuses(pkcs8));
    }

    /** Tells a key from other content, even if the key is encrypted or of an unknown kind. */
    static boolean isKey(byte[] content) {
        return content.length > 0 && content[0] == DER_SEQUENCE && OpenSslKeys.isKey(content);
    }

    private static Optional<PrivateKey> ofPkcs8(byte[] der) throws NoSuchAlgorithmException {
        for (String algorithm : ALGORITHMS) {
            try {
                return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der)));
            } catch (InvalidKeySpecException _) {
                // The next algorithm may fit.
            }
        }
        return Optional.empty();
    }

    /** Empty unless the bytes are PKCS #8 with an encryption that Java knows. */
    private static Optional<byte[]> decrypt(byte[] der, Secret password) throws GeneralSecurityException {
        try {
            EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(der);
            SecretKey secret = SecretKeyFactory.getInstance(encrypted.getAlgName())
                    .generateSecret(new PBEKeySpec(required(password).toCharArray()));
            return Optional.of(encrypted.getKeySpec(secret).getEncoded());
        } catch (IOException | NoSuchAlgorithmException _) {
            return Optional.empty();
        } catch (InvalidKeyException _) {
            throw wrongPassword();
        } catch (IllegalArgumentException _) {
            throw damaged();
        }
    }

    static String required(Secret password) throws GeneralSecurityException {
        if (!password.isSet()) {
            throw new GeneralSecurityException("its private key is encrypted, and ssl.key.password is not set");
        }
        return password.value();
    }

    static GeneralSecurityException wrongPassword() {
        return new GeneralSecurityException("ssl.key.password is wrong for its private key");
    }

    static GeneralSecurityException damaged() {
        return new GeneralSecurityException("its private key is damaged");
    }
}
