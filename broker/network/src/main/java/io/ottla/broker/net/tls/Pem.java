package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys and certificates from PEM text. Text around the blocks is ignored. The messages of exceptions do
 * not name the file or setting. The caller adds the name.
 */
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    /** The algorithm of an RSA key, without parameters. */
    private static final byte[] RSA = Der.sequence(Der.object("1.2.840.113549.1.1.1"), Der.nothing());

    private static final String EC = "1.2.840.10045.2.1";

    /** The last header of a block with OpenSSL's traditional encryption: the cipher, and its iv. */
    private static final Pattern ENCRYPTION = Pattern.compile("DEK-Info:\\s*([\\w-]+),((?:\\p{XDigit}{2}){8,16})");

    private static final byte[] VERSION_0 = Der.integer(BigInteger.ZERO);

    private Pem() {}

    static List<Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> certificates = new ArrayList<>();
        Matcher blocks = BLOCK.matcher(text);
        while (blocks.find()) {
            if (blocks.group(1).endsWith("CERTIFICATE")) {
                certificates.add(factory.generateCertificate(new ByteArrayInputStream(decode(blocks.group(2)))));
            } else if (blocks.group(1).equals("PKCS7")) {
                certificates.addAll(factory.generateCertificates(new ByteArrayInputStream(decode(blocks.group(2)))));
            }
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate in it (-----BEGIN CERTIFICATE-----)");
        }
        return certificates;
    }

    /** @param password decrypts an encrypted key; may be unset if the key is not encrypted */
    static PrivateKey privateKey(String text, Secret password) throws GeneralSecurityException {
        Matcher blocks = BLOCK.matcher(text);
        while (blocks.find()) {
            if (blocks.group(1).endsWith("PRIVATE KEY")) {
                return key(blocks.group(1), content(blocks.group(2), password), password);
            }
        }
        throw new GeneralSecurityException("there is no private key in it (-----BEGIN PRIVATE KEY-----)");
    }

    private static byte[] content(String block, Secret password) throws GeneralSecurityException {
        Matcher header = ENCRYPTION.matcher(block);
        return header.find()
                ? new EncryptedKeys(password)
                        .traditional(
                                header.group(1),
                                HexFormat.of().parseHex(header.group(2)),
                                decode(block.substring(header.end())))
                : decode(block);
    }

    private static PrivateKey key(String label, byte[] content, Secret password) throws GeneralSecurityException {
        return switch (label) {
            case "PRIVATE KEY" -> pkcs8(content);
            case "ENCRYPTED PRIVATE KEY" -> pkcs8(new EncryptedKeys(password).pkcs8(content));
            case "RSA PRIVATE KEY" -> pkcs8(Der.sequence(VERSION_0, RSA, Der.octets(content)));
            case "EC PRIVATE KEY" -> {
                // The parts are a version, the secret number, and the curve (RFC 5915).
                byte[] curve = DerElement.of(content).part(2).content();
                yield pkcs8(Der.sequence(VERSION_0, Der.sequence(Der.object(EC), curve), Der.octets(content)));
            }
            case "OPENSSH PRIVATE KEY" ->
                throw new GeneralSecurityException("its private key has the form of OpenSSH; convert a"
                        + " copy of the key by: ssh-keygen -p -m PKCS8 -N '' -f COPY, and put that in its place");
            default -> throw new KeyFormException("its private key has the form " + label + ", which Java lacks", "");
        };
    }

    private static byte[] decode(String base64) throws GeneralSecurityException {
        try {
            // Text from JSON, such as the output of cfssl, has its line ends as a backslash and a letter.
            return Base64.getDecoder().decode(base64.replaceAll("\\s|\\\\[nr]", ""));
        } catch (IllegalArgumentException noBase64) {
            throw new GeneralSecurityException("a block in it is damaged");
        }
    }

    static PrivateKey pkcs8(byte[] encoded) throws GeneralSecurityException {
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
