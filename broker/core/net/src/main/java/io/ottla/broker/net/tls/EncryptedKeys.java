package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts private keys with Java's ciphers. Java's own reader lacks OpenSSL's traditional form, and PBES2 with triple
 * DES, which {@code openssl req} writes.
 */
final class EncryptedKeys {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";
    private static final int TRADITIONAL_SALT_BYTES = 8;

    private static final Map<String, String> HASHES = Map.of(
            "1.2.840.113549.2.7", "SHA1",
            "1.2.840.113549.2.8", "SHA224",
            "1.2.840.113549.2.9", "SHA256",
            "1.2.840.113549.2.10", "SHA384",
            "1.2.840.113549.2.11", "SHA512",
            "1.2.840.113549.2.12", "SHA512/224",
            "1.2.840.113549.2.13", "SHA512/256");

    /** A cipher, with its names in OpenSSL, in DER and in Java. */
    private record KeyCipher(String name, String id, String algorithm, int keyBytes) {}

    private static final List<KeyCipher> CIPHERS = List.of(
            new KeyCipher("DES-EDE3-CBC", "1.2.840.113549.3.7", "DESede", 24),
            new KeyCipher("AES-128-CBC", "2.16.840.1.101.3.4.1.2", "AES", 16),
            new KeyCipher("AES-192-CBC", "2.16.840.1.101.3.4.1.22", "AES", 24),
            new KeyCipher("AES-256-CBC", "2.16.840.1.101.3.4.1.42", "AES", 32));

    private final String password;

    EncryptedKeys(Secret password) throws GeneralSecurityException {
        if (!password.isSet()) {
            throw new GeneralSecurityException("its private key is encrypted, and ssl.key.password is not set");
        }
        this.password = password.value();
    }

    /** Decrypts a block with the header {@code DEK-Info: cipherName,iv}. */
    byte[] traditional(String cipherName, byte[] iv, byte[] encrypted) throws GeneralSecurityException {
        KeyCipher cipher = cipher(known -> known.name().equals(cipherName));
        // The cipher's key is a row of hashes. Each covers the one before, the password, and the beginning of the iv.
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        while (key.size() < cipher.keyBytes()) {
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            byte[] hash = md5.digest(Arrays.copyOf(iv, TRADITIONAL_SALT_BYTES));
            key.writeBytes(hash);
            md5.update(hash);
        }
        return decrypt(prepared(cipher, key.toByteArray(), iv), encrypted);
    }

    /**
     * Decrypts a block {@code ENCRYPTED PRIVATE KEY} (RFC 8018).
     *
     * <pre>
     *   block:               ((scheme, parameters), encrypted key)
     *   parameters of PBES2: ((PBKDF2, (salt, iterations, [key length], [(hash)])), (cipher, iv))
     * </pre>
     */
    byte[] pkcs8(byte[] block) throws GeneralSecurityException {
        DerElement whole = DerElement.of(block);
        DerElement scheme = whole.part(0);
        return decrypt(
                scheme.part(0).is(PBES2) ? pbes2(scheme.part(1)) : olderScheme(block),
                whole.part(1).content());
    }

    private Cipher pbes2(DerElement parameters) throws GeneralSecurityException {
        if (!parameters.part(0).part(0).is(PBKDF2)) {
            throw unknown();
        }
        DerElement cipherId = parameters.part(1).part(0);
        KeyCipher cipher = cipher(known -> cipherId.is(known.id()));
        DerElement derivation = parameters.part(0).part(1);
        byte[] salt = derivation.part(0).content();
        int iterations = derivation.part(1).number().intValue();
        if (salt.length == 0 || iterations < 1) {
            throw DerElement.damaged();
        }
        DerElement last = derivation.parts().getLast();
        String hash = last.isSequence()
                ? HASHES.get(HASHES.keySet().stream()
                        .filter(last.part(0)::is)
                        .findAny()
                        .orElseThrow(EncryptedKeys::unknown))
                : "SHA1";
        byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmac" + hash)
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, cipher.keyBytes() * Byte.SIZE))
                .getEncoded();
        return prepared(cipher, key, parameters.part(1).part(1).content());
    }

    private Cipher olderScheme(byte[] block) throws KeyFormException {
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(block);
            Cipher cipher = Cipher.getInstance(info.getAlgName());
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(info.getAlgName())
                            .generateSecret(new PBEKeySpec(password.toCharArray())),
                    info.getAlgParameters());
            return cipher;
        } catch (IOException | GeneralSecurityException e) {
            throw unknown();
        }
    }

    private static KeyCipher cipher(Predicate<KeyCipher> isWanted) throws KeyFormException {
        return CIPHERS.stream().filter(isWanted).findFirst().orElseThrow(EncryptedKeys::unknown);
    }

    private static Cipher prepared(KeyCipher kind, byte[] key, byte[] iv) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(kind.algorithm() + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key, 0, kind.keyBytes(), kind.algorithm()),
                new IvParameterSpec(iv));
        return cipher;
    }

    private static byte[] decrypt(Cipher cipher, byte[] encrypted) throws GeneralSecurityException {
        try {
            byte[] plain = cipher.doFinal(encrypted);
            // One wrong password in 256 leads to a valid padding.
            DerElement key = DerElement.of(plain);
            if (key.isSequence() && key.encoded().length == plain.length) {
                return plain;
            }
        } catch (GeneralSecurityException noKey) {
            // Refused below, like any other content that is no key.
        }
        throw new GeneralSecurityException("ssl.key.password is wrong for its private key");
    }

    private static KeyFormException unknown() {
        return new KeyFormException("its private key is encrypted in a way that Java lacks, such as scrypt", "");
    }
}
