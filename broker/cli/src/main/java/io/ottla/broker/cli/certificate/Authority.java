package io.ottla.broker.cli.certificate;

import io.netty.util.NetUtil;
import io.ottla.broker.net.tls.Der;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * An authority that signs certificates.
 *
 * <p>The extensions of a certificate are known by these numbers (RFC 5280):
 *
 * <pre>
 *   2.5.29.14   the identifier of its own key
 *   2.5.29.15   what its key may be used for
 *   2.5.29.17   its host names and addresses
 *   2.5.29.19   whether it belongs to an authority
 *   2.5.29.35   the identifier of its authority's key
 *   2.5.29.37   whether it is for servers (1.3.6.1.5.5.7.3.1), for clients (1.3.6.1.5.5.7.3.2) or for both
 * </pre>
 */
final class Authority {
    private static final byte[] SIGNED_BY_ECDSA = Der.sequence(Der.object("1.2.840.10045.4.3.2"));
    private static final int SERIAL_BITS = 120;
    private static final int KEY_ID_BYTES = 20;

    /**
     * The permitted uses of a key. Each use has one bit, in the order of RFC 5280 from the highest bit down. The first
     * argument is the number of unused bits at the end.
     */
    private static final byte[] MAY_SIGN = Der.bits(7, (byte) 0x80);

    private static final byte[] MAY_SIGN_CERTIFICATES = Der.bits(1, (byte) 0x06);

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
                extension("2.5.29.19", true, Der.sequence(Der.yes())),
                extension("2.5.29.15", true, MAY_SIGN_CERTIFICATES));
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
        byte[] uses = Der.sequence(Der.object("1.3.6.1.5.5.7.3.1"), Der.object("1.3.6.1.5.5.7.3.2"));
        byte[] byAuthority = Der.sequence(Der.numbered(0, keyId(keys.getPublic())));
        byte[] names = Der.sequence(hosts.stream().map(Authority::host).toArray(byte[][]::new));
        byte[] signed = sign(
                new X500Principal("CN=" + commonName),
                own.getPublic(),
                extension("2.5.29.15", true, MAY_SIGN),
                extension("2.5.29.37", false, uses),
                extension("2.5.29.35", false, byAuthority),
                hosts.isEmpty() ? new byte[0] : extension("2.5.29.17", false, names));
        return new Identity(own.getPrivate(), signed);
    }

    private KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), random);
        return generator.generateKeyPair();
    }

    private byte[] sign(X500Principal subject, PublicKey key, byte[]... extensions) throws GeneralSecurityException {
        byte[] content = Der.sequence(
                Der.around(0, Der.integer(BigInteger.TWO)),
                Der.integer(new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS)),
                SIGNED_BY_ECDSA,
                name.getEncoded(),
                Der.sequence(Der.time(from), Der.time(to)),
                subject.getEncoded(),
                key.getEncoded(),
                Der.around(
                        3, Der.sequence(extension("2.5.29.14", false, Der.octets(keyId(key))), Der.join(extensions))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate(), random);
        signature.update(content);
        return Der.sequence(content, SIGNED_BY_ECDSA, Der.bits(0, signature.sign()));
    }

    private static byte[] extension(String id, boolean isCritical, byte[] value) {
        return Der.sequence(Der.object(id), isCritical ? Der.yes() : new byte[0], Der.octets(value));
    }

    /** The identifier by which certificates refer to a key. */
    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
    }

    private static byte[] host(String name) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(name);
        return address == null ? Der.numbered(2, name.getBytes(StandardCharsets.US_ASCII)) : Der.numbered(7, address);
    }
}
