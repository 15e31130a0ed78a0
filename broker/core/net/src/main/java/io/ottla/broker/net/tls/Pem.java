package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys and certificates from PEM text, and from the DER inside its blocks. The messages of exceptions do
 * not name the file or setting. The caller adds the name.
 */
final class Pem {
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    /** The algorithm of an RSA key, without parameters. */
    private static final byte[] RSA = Der.sequence(Der.object("1.2.840.113549.1.1.1"), Der.nothing());

    private static final String EC = "1.2.840.10045.2.1";

    /** The last header of a block with OpenSSL's traditional encryption: the cipher, and its iv. */
    private static final Pattern ENCRYPTION = Pattern.compile("DEK-Info:\\s*([\\w-]+),((?:\\p{XDigit}{2}){8,16})");

    private static final byte[] VERSION_0 = Der.integer(BigInteger.ZERO);

    /** A DSA key in OpenSSL's traditional form has a version and five numbers. */
    private static final int DSA_PARTS = 6;

    private Pem() {}

    static List<Certificate> certificates(String text) throws GeneralSecurityException {
        List<Certificate> certificates = new ArrayList<>();
        for (PemBlock block : PemBlock.allIn(text)) {
            if (block.hasCertificates()) {
                certificates.addAll(certificates(block.content()));
            }
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate in it (-----BEGIN CERTIFICATE-----)");
        }
        return certificates;
    }

    /** Reads certificates in DER, or a PKCS #7 bundle. Windows labels such a bundle as one certificate. */
    static Collection<? extends Certificate> certificates(byte[] der) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        try {
            return factory.generateCertificates(new ByteArrayInputStream(der));
        } catch (CertificateException notOnlyCertificates) {
            try {
                // In OpenSSL's TRUSTED CERTIFICATE, trust settings follow the certificate.
                return List.of(factory.generateCertificate(new ByteArrayInputStream(der)));
            } catch (CertificateException e) {
                throw new CertificateException("Java cannot read a certificate in it (" + e.getMessage() + ")", e);
            }
        }
    }

    /** @param password decrypts an encrypted key; may be unset if the key is not encrypted */
    static PrivateKey privateKey(String text, Secret password) throws GeneralSecurityException {
        for (PemBlock block : PemBlock.allIn(text)) {
            if (block.hasKey()) {
                return privateKey(block, password);
            }
        }
        throw new GeneralSecurityException("there is no private key in it (-----BEGIN PRIVATE KEY-----)");
    }

    static PrivateKey privateKey(PemBlock block, Secret password) throws GeneralSecurityException {
        if (block.label().startsWith("OPENSSH")) {
            throw new GeneralSecurityException("its private key has the form of OpenSSH; convert a"
                    + " copy of the key by: ssh-keygen -p -m PKCS8 -N '' -f COPY, and put that in its place");
        }
        Matcher header = ENCRYPTION.matcher(block.body());
        if (!header.find()) {
            return privateKey(block.content(), password);
        }
        byte[] encrypted = new PemBlock(block.label(), block.body().substring(header.end())).content();
        byte[] iv = HexFormat.of().parseHex(header.group(2));
        return privateKey(new EncryptedKeys(password).traditional(header.group(1), iv, encrypted), password);
    }

    /**
     * Reads a key in DER. The parts tell its form, since DER files have no label, and Kafka ignores the label.
     *
     * <pre>
     *   encrypted PKCS #8   ((scheme), octets)
     *   PKCS #8             (version, (algorithm), octets)
     *   SEC 1, for EC       (version, octets, curve)
     *   PKCS #1, for RSA    (version, eight numbers)
     * </pre>
     */
    static PrivateKey privateKey(byte[] der, Secret password) throws GeneralSecurityException {
        DerElement key = DerElement.of(der);
        if (key.part(0).isSequence()) {
            return pkcs8(new EncryptedKeys(password).pkcs8(der));
        }
        if (key.part(1).isSequence()) {
            return pkcs8(der);
        }
        if (key.part(1).isOctets()) {
            byte[] curve = key.part(2).content();
            return pkcs8(Der.sequence(VERSION_0, Der.sequence(Der.object(EC), curve), Der.octets(der)));
        }
        if (key.parts().size() == DSA_PARTS) {
            throw new KeyFormException("its private key has the traditional form of DSA, which Java lacks", "");
        }
        return pkcs8(Der.sequence(VERSION_0, RSA, Der.octets(der)));
    }

    /** Tells if these bytes have one of the forms that {@link #privateKey(byte[], Secret)} lists. */
    static boolean isKey(byte[] der) {
        try {
            DerElement whole = DerElement.of(der);
            return whole.isSequence()
                    && (whole.part(1).isOctets()
                            || (Arrays.equals(whole.part(0).encoded(), VERSION_0)
                                    && whole.parts().size() > 2));
        } catch (GeneralSecurityException noDer) {
            return false;
        }
    }

    private static PrivateKey pkcs8(byte[] encoded) throws GeneralSecurityException {
        DerElement kind = DerElement.of(encoded).part(1);
        if (kind.part(0).is(EC) && kind.part(1).isSequence()) {
            throw new KeyFormException(
                    "its private key has the numbers of its curve, but Java needs the curve's name, in the"
                            + " certificate too",
                    " -ec_param_enc named_curve");
        }
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            } catch (InvalidKeySpecException ofOtherAlgorithm) {
                // The next algorithm may fit.
            }
        }
        throw new GeneralSecurityException("its private key is damaged, or of an unknown kind");
    }
}
