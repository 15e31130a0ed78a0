package io.ottla.broker.sasl;

import io.ottla.controller.image.ScramMechanism;
import java.util.Optional;

/**
 * A mechanism of SASL, under the name that the second pre-release gave it.
 *
 * @deprecated use {@link io.ottla.broker.security.sasl.SaslMechanism}
 */
@Deprecated
public enum SaslMechanism {
    PLAIN,
    SCRAM_SHA_256,
    SCRAM_SHA_512,
    OAUTHBEARER,
    GSSAPI;

    public static Optional<SaslMechanism> named(String saslName) {
        return io.ottla.broker.security.sasl.SaslMechanism.named(saslName).map(current -> valueOf(current.name()));
    }

    io.ottla.broker.security.sasl.SaslMechanism current() {
        return io.ottla.broker.security.sasl.SaslMechanism.valueOf(name());
    }

    public String saslName() {
        return current().saslName();
    }

    public String keyName() {
        return current().keyName();
    }

    public String moduleClass() {
        return current().moduleClass();
    }

    public Optional<ScramMechanism> scram() {
        return current().scram();
    }

    public boolean hasPasswords() {
        return current().hasPasswords();
    }
}
