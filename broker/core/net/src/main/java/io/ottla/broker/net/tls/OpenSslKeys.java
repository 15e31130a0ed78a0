package io.ottla.broker.net.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.spec.InvalidKeySpecException;
import java.util.Map;
import java.util.Set;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.util.CipherFactory;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;

/**
 * Converts the forms of private keys that OpenSSL writes and Java lacks, by Bouncy Castle. Bouncy Castle's security
 * provider is not used, so nothing is registered in the JVM.
 *
 * <pre>
 *   form                DER                           written by, for example
 *   encrypted PKCS #8   ((scheme), octets)            openssl req, with triple DES
 *   SEC 1, for EC       (1, octets, curve)            openssl ecparam -genkey, cert-manager
 *   PKCS #1, for RSA    (0, eight numbers)            openssl genrsa -traditional, cfssl
 *   plain PKCS #8       (0, (algorithm), octets)      needs no conversion
 * </pre>
 *
 * <p>Bouncy Castle reports malformed DER by unchecked exceptions of several types.
 */
final class OpenSslKeys {
    /** A DSA key in OpenSSL's traditional form has a version and five numbers. */
    private static final int DSA_PARTS = 6;

    private static final Set<String> TRADITIONAL_CIPHERS =
            Set.of("DES-EDE3-CBC", "AES-128-CBC", "AES-192-CBC", "AES-256-CBC");

    private static final Map<ASN1ObjectIdentifier, Integer> KEY_BITS_BY_CIPHER = Map.of(
            PKCSObjectIdentifiers.des_EDE3_CBC, 192,
            NISTObjectIdentifiers.id_aes128_CBC, 128,
            NISTObjectIdentifiers.id_aes192_CBC, 192,
            NISTObjectIdentifiers.id_aes256_CBC, 256);

    private static final Map<ASN1ObjectIdentifier, String> DERIVATION_BY_HASH = Map.of(
            PKCSObjectIdentifiers.id_hmacWithSHA1, "PBKDF2WithHmacSHA1",
            PKCSObjectIdentifiers.id_hmacWithSHA224, "PBKDF2WithHmacSHA224",
            PKCSObjectIdentifiers.id_hmacWithSHA256, "PBKDF2WithHmacSHA256",
            PKCSObjectIdentifiers.id_hmacWithSHA384, "PBKDF2WithHmacSHA384",
            PKCSObjectIdentifiers.id_hmacWithSHA512, "PBKDF2WithHmacSHA512",
            PKCSObjectIdentifiers.id_hmacWithSHA512_224, "PBKDF2WithHmacSHA512/224",
            PKCSObjectIdentifiers.id_hmacWithSHA512_256, "PBKDF2WithHmacSHA512/256");

    private OpenSslKeys() {}

    /** True if the bytes have one of the forms above. */
    static boolean isKey(byte[] der) {
        try {
            ASN1Sequence key = ASN1Sequence.getInstance(der);
            return key.getObjectAt(1) instanceof ASN1OctetString
                    || (key.getObjectAt(0) instanceof ASN1Integer version && version.hasValue(0) && key.size() > 2);
        } catch (RuntimeException _) {
            return false;
        }
    }

    /** Converts a key of any form above to plain PKCS #8. */
    static byte[] toPkcs8(byte[] der, Secret password) throws GeneralSecurityException {
        try {
            ASN1Sequence key = ASN1Sequence.getInstance(der);
            if (key.getObjectAt(0) instanceof ASN1Sequence) {
                return decrypt(EncryptedPrivateKeyInfo.getInstance(key), PrivateKeys.required(password));
            }
            return key.getObjectAt(1) instanceof ASN1Sequence
                    ? der
                    : new PrivateKeyInfo(algorithmOfTraditional(key), key).getEncoded();
        } catch (IOException | InvalidKeySpecException | RuntimeException _) {
            throw PrivateKeys.damaged();
        }
    }

    private static AlgorithmIdentifier algorithmOfTraditional(ASN1Sequence key) throws KeyFormException {
        if (key.getObjectAt(1) instanceof ASN1OctetString) {
            return new AlgorithmIdentifier(
                    X9ObjectIdentifiers.id_ecPublicKey,
                    ECPrivateKey.getInstance(key).getParametersObject());
        }
        if (key.size() == DSA_PARTS) {
            throw new KeyFormException("its private key has the traditional form of DSA, which Java lacks", "");
        }
        return new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
    }

    /** Finds the cause for which Java cannot read a key in plain PKCS #8. */
    static GeneralSecurityException whyJavaRefuses(byte[] pkcs8) {
        try {
            AlgorithmIdentifier algorithm = PrivateKeyInfo.getInstance(pkcs8).getPrivateKeyAlgorithm();
            if (algorithm.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)
                    && algorithm.getParameters() instanceof ASN1Sequence) {
                return new KeyFormException(
                        "its private key has the numbers of its curve, but Java needs the curve's name, in the"
                                + " certificate too",
                        " -ec_param_enc named_curve");
            }
            return new GeneralSecurityException("its private key is damaged, or of an unknown kind");
        } catch (RuntimeException _) {
            return PrivateKeys.damaged();
        }
    }

    /** Decrypts the content of a PEM block with the header {@code DEK-Info: cipher,iv}. */
    static byte[] decryptTraditional(String cipher, byte[] iv, byte[] encrypted, String password)
            throws GeneralSecurityException {
        if (!TRADITIONAL_CIPHERS.contains(cipher)) {
            throw unknownEncryption();
        }
        // OpenSSL hashes the password's UTF-8 bytes. Bouncy Castle takes one byte of each character.
        char[] passwordBytes = new String(password.getBytes(UTF_8), ISO_8859_1).toCharArray();
        try {
            return checkedKey(
                    new BcPEMDecryptorProvider(passwordBytes).get(cipher).decrypt(encrypted, iv));
        } catch (PEMException _) {
            throw PrivateKeys.wrongPassword();
        }
    }

    /** Decrypts PKCS #8 with the scheme PBES2 of RFC 8018. Java has the older schemes. */
    private static byte[] decrypt(EncryptedPrivateKeyInfo key, String password) throws GeneralSecurityException {
        if (!key.getEncryptionAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)) {
            throw unknownEncryption();
        }
        PBES2Parameters scheme =
                PBES2Parameters.getInstance(key.getEncryptionAlgorithm().getParameters());
        Object cipher = CipherFactory.createContentCipher(
                /* forEncryption= */ false,
                deriveSecret(scheme, password),
                AlgorithmIdentifier.getInstance(scheme.getEncryptionScheme()));
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        try (OutputStream decrypting = CipherFactory.createOutputStream(plain, cipher)) {
            decrypting.write(key.getEncryptedData());
        } catch (IOException _) {
            throw PrivateKeys.wrongPassword();
        }
        return checkedKey(plain.toByteArray());
    }

    private static KeyParameter deriveSecret(PBES2Parameters scheme, String password) throws GeneralSecurityException {
        Integer keyBits = KEY_BITS_BY_CIPHER.get(scheme.getEncryptionScheme().getAlgorithm());
        if (keyBits == null || !scheme.getKeyDerivationFunc().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2)) {
            throw unknownEncryption();
        }
        PBKDF2Params parameters =
                PBKDF2Params.getInstance(scheme.getKeyDerivationFunc().getParameters());
        String derivation = DERIVATION_BY_HASH.get(parameters.getPrf().getAlgorithm());
        if (derivation == null) {
            throw unknownEncryption();
        }
        PBEKeySpec input = new PBEKeySpec(
                password.toCharArray(),
                parameters.getSalt(),
                parameters.getIterationCount().intValueExact(),
                keyBits);
        return new KeyParameter(
                SecretKeyFactory.getInstance(derivation).generateSecret(input).getEncoded());
    }

    /** One wrong password in 256 leads to a valid padding, so that the cipher notices nothing. */
    private static byte[] checkedKey(byte[] decrypted) throws GeneralSecurityException {
        if (!isKey(decrypted)) {
            throw PrivateKeys.wrongPassword();
        }
        return decrypted;
    }

    private static KeyFormException unknownEncryption() {
        return new KeyFormException("its private key is encrypted in a way that Java lacks, such as scrypt", "");
    }
}
