package io.ottla.broker.cli.certificate;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** An authority that signs certificates. Bouncy Castle encodes the certificates, and Java makes the keys and signatures. */
final class Authority {
    private static final boolean CRITICAL = true;
    private static final int SERIAL_BITS = 120;
    private static final int KEY_ID_BYTES = 20;

    private final X500Principal name;
    private final Instant from;
    private final Instant to;
    private final SecureRandom random;
    private final KeyPair keys;
    private final byte[] certificate;

    /** Continues the work of a stored authority. Its new certificates are valid from {@code from} to {@code to}. */
    Authority(PrivateKey key, X509Certificate own, Instant from, Instant to, SecureRandom random)
            throws GeneralSecurityException {
        this.from = from;
        this.to = to;
        this.random = random;
        this.name = own.getSubjectX500Principal();
        this.keys = new KeyPair(own.getPublicKey(), key);
        this.certificate = own.getEncoded();
    }

    /** Makes a new authority. All certificates, and its own, are valid from {@code from} to {@code to}. */
    Authority(String title, Instant from, Instant to, SecureRandom random) throws GeneralSecurityException {
        this.from = from;
        this.to = to;
        this.random = random;
        // A name of its own lets clients tell this authority from those of other runs.
        this.name = new X500Principal("CN=" + title + " " + new BigInteger(Integer.SIZE, random).toString(16));
        this.keys = newKeys();
        this.certificate = sign(
                name,
                keys.getPublic(),
                draft -> draft.addExtension(Extension.basicConstraints, CRITICAL, new BasicConstraints(/* cA= */ true))
                        .addExtension(
                                Extension.keyUsage, CRITICAL, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    }

    /** The authority's private key with its certificate. */
    Identity identity() {
        return new Identity(keys.getPrivate(), certificate());
    }

    /** The authority's own certificate. Brokers and clients need it to check other certificates. */
    byte[] certificate() {
        return certificate.clone();
    }

    /**
     * Makes a key and its certificate. The certificate is valid for servers and clients, because a broker is both.
     *
     * @param commonName the name of the broker or client
     * @param hosts host names and addresses; empty for a client
     */
    Identity issue(String commonName, List<String> hosts) throws GeneralSecurityException {
        KeyPair own = newKeys();
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        AuthorityKeyIdentifier signer = new AuthorityKeyIdentifier(keyId(keys.getPublic()));
        GeneralName[] names = hosts.stream().map(Authority::host).toArray(GeneralName[]::new);
        byte[] signed = sign(new X500Principal("CN=" + commonName), own.getPublic(), draft -> {
            draft.addExtension(Extension.keyUsage, CRITICAL, new KeyUsage(KeyUsage.digitalSignature));
            draft.addExtension(Extension.extendedKeyUsage, !CRITICAL, new ExtendedKeyUsage(purposes));
            draft.addExtension(Extension.authorityKeyIdentifier, !CRITICAL, signer);
            if (names.length > 0) {
                draft.addExtension(Extension.subjectAlternativeName, !CRITICAL, new GeneralNames(names));
            }
        });
        return new Identity(own.getPrivate(), signed);
    }

    private KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), random);
        return generator.generateKeyPair();
    }

    /** The extensions of a certificate, which say what its key may be used for. */
    private interface Extensions {
        void addTo(X509v3CertificateBuilder draft) throws IOException;
    }

    private byte[] sign(X500Principal subject, PublicKey key, Extensions extensions) throws GeneralSecurityException {
        BigInteger serial = new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS);
        X509v3CertificateBuilder draft =
                new JcaX509v3CertificateBuilder(name, serial, Date.from(from), Date.from(to), subject, key);
        try {
            draft.addExtension(Extension.subjectKeyIdentifier, !CRITICAL, new SubjectKeyIdentifier(keyId(key)));
            extensions.addTo(draft);
            ContentSigner signer = new JcaContentSignerBuilder("SHA256withECDSA")
                    .setSecureRandom(random)
                    .build(keys.getPrivate());
            return draft.build(signer).getEncoded();
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException("cannot sign a certificate for " + subject + ": " + e.getMessage(), e);
        }
    }

    /**
     * The identifier by which certificates refer to a key. The formula must stay, since a new certificate names its
     * authority by the identifier that an earlier release has stored in the authority's certificate.
     */
    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
    }

    private static GeneralName host(String name) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(name);
        return address == null
                ? new GeneralName(GeneralName.dNSName, name)
                : new GeneralName(GeneralName.iPAddress, new DEROctetString(address));
    }
}
