package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import org.junit.jupiter.api.Test;

/** Tests how a private key is matched with its public key. */
class KeyPairsTest {
    /**
     * To find its own certificate in a list, a broker compares its private key with the public keys of all
     * certificates. These keys may have other sizes. For example, an authority's key is often larger.
     */
    @Test
    void aKeyOfAnotherSizeBelongsToAnotherPair() throws Exception {
        KeyPair small = keys(1024);
        KeyPair large = keys(2048);

        assertThat(KeyPairs.belongTogether(small.getPrivate(), small.getPublic()))
                .isTrue();
        assertThat(KeyPairs.belongTogether(small.getPrivate(), large.getPublic()))
                .isFalse();
        assertThat(KeyPairs.belongTogether(large.getPrivate(), small.getPublic()))
                .isFalse();
    }

    private static KeyPair keys(int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }
}
