package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys and certificates from PEM text. The messages of exceptions do not name the file or setting. The
 * caller adds the name.
 */
final class Pem {
    /** The last header of a block with OpenSSL's traditional encryption: the cipher, and its iv. */
    private static final Pattern ENCRYPTION = Pattern.compile("DEK-Info:\\s*([\\w-]+),((?:\\p{XDigit}{2}){8,16})");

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
            return PrivateKeys.decode(block.content(), password);
        }
        byte[] encrypted = new PemBlock(block.label(), block.body().substring(header.end())).content();
        byte[] iv = HexFormat.of().parseHex(header.group(2));
        byte[] der = OpenSslKeys.decryptTraditional(header.group(1), iv, encrypted, PrivateKeys.required(password));
        return PrivateKeys.decode(der, password);
    }
}
