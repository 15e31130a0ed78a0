package io.ottla.broker.security.sasl;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.controller.image.ScramMechanism;
import java.util.Arrays;

/**
 * Salts this node's password for SCRAM. This takes milliseconds, so the last result is kept for the next connections.
 * For use by any thread.
 */
final class SaltedPassword {
    private final ScramMechanism scram;
    private final Credentials credentials;
    private volatile Salted last = new Salted(new byte[0], 0, new byte[0]);

    private record Salted(byte[] salt, int iterations, byte[] password) {}

    SaltedPassword(ScramMechanism scram, Credentials credentials) {
        this.scram = scram;
        this.credentials = credentials;
    }

    String user() {
        return credentials.user();
    }

    byte[] salted(byte[] salt, int iterations) {
        Salted known = last;
        if (known.iterations() != iterations || !Arrays.equals(known.salt(), salt)) {
            known = new Salted(salt, iterations, scram.saltedPassword(credentials.password(), salt, iterations));
            last = known;
        }
        return known.password();
    }
}
