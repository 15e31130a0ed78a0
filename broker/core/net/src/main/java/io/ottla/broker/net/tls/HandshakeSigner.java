package io.ottla.broker.net.tls;

import io.netty.handler.ssl.OpenSslPrivateKeyMethod;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import javax.net.ssl.SSLEngine;

/**
 * Signs BoringSSL's handshakes in Java, on the threads for handshakes. If BoringSSL had the private key, it would sign
 * on the I/O loop.
 */
final class HandshakeSigner implements OpenSslPrivateKeyMethod {
    private final PrivateKey key;

    HandshakeSigner(PrivateKey key) {
        this.key = key;
    }

    /** @param scheme the number of a signature scheme (RFC 8446, 4.2.3) */
    @Override
    public byte[] sign(SSLEngine engine, int scheme, byte[] message) throws GeneralSecurityException {
        Signature signature = switch (scheme) {
            case 0x0403 -> Signature.getInstance("SHA256withECDSA");
            case 0x0503 -> Signature.getInstance("SHA384withECDSA");
            case 0x0603 -> Signature.getInstance("SHA512withECDSA");
            case 0x0804 -> rsa(256);
            case 0x0805 -> rsa(384);
            case 0x0806 -> rsa(512);
            default -> throw new NoSuchAlgorithmException("unknown signature scheme " + scheme);
        };
        signature.initSign(key);
        signature.update(message);
        return signature.sign();
    }

    private static Signature rsa(int hashBits) throws GeneralSecurityException {
        String hash = "SHA-" + hashBits;
        Signature signature = Signature.getInstance("RSASSA-PSS");
        signature.setParameter(new PSSParameterSpec(
                hash, "MGF1", new MGF1ParameterSpec(hash), hashBits / Byte.SIZE, PSSParameterSpec.TRAILER_FIELD_BC));
        return signature;
    }

    @Override
    public byte[] decrypt(SSLEngine engine, byte[] message) throws GeneralSecurityException {
        throw new NoSuchAlgorithmException("TLS 1.3 decrypts nothing with the private key");
    }
}
