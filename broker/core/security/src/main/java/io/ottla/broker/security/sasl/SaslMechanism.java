package io.ottla.broker.security.sasl;

import io.ottla.controller.image.ScramMechanism;
import java.util.Locale;
import java.util.Optional;

/** The SASL mechanisms that Ottla has, by their names in the protocol and in settings. */
public enum SaslMechanism {
    PLAIN("PLAIN", "org.apache.kafka.common.security.plain.PlainLoginModule", Optional.empty()),
    SCRAM_SHA_256(
            "SCRAM-SHA-256",
            "org.apache.kafka.common.security.scram.ScramLoginModule",
            Optional.of(ScramMechanism.SCRAM_SHA_256)),
    SCRAM_SHA_512(
            "SCRAM-SHA-512",
            "org.apache.kafka.common.security.scram.ScramLoginModule",
            Optional.of(ScramMechanism.SCRAM_SHA_512)),
    OAUTHBEARER("OAUTHBEARER", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", Optional.empty()),
    GSSAPI("GSSAPI", "com.sun.security.auth.module.Krb5LoginModule", Optional.empty());

    private final String saslName;
    private final String moduleClass;
    private final Optional<ScramMechanism> scram;

    SaslMechanism(String saslName, String moduleClass, Optional<ScramMechanism> scram) {
        this.saslName = saslName;
        this.moduleClass = moduleClass;
        this.scram = scram;
    }

    /** The name in the protocol, such as {@code SCRAM-SHA-256}. */
    public String saslName() {
        return saslName;
    }

    /** The name in keys such as {@code listener.name.x.scram-sha-256.sasl.jaas.config}. */
    public String keyName() {
        return saslName.toLowerCase(Locale.ROOT);
    }

    /** The class that JAAS texts name for this mechanism. It only serves as a name, and is never loaded. */
    public String moduleClass() {
        return moduleClass;
    }

    /** The kind of SCRAM; empty for other mechanisms. */
    public Optional<ScramMechanism> scram() {
        return scram;
    }

    /** True if a client logs in by a name and a password. */
    public boolean hasPasswords() {
        return this == PLAIN || scram.isPresent();
    }

    /** True if a step of a client's login may block: to fetch the keys for tokens, or to read a key tab. */
    boolean mayWait() {
        return this == OAUTHBEARER || this == GSSAPI;
    }

    /** Finds a mechanism by its exact name in the protocol. */
    public static Optional<SaslMechanism> named(String saslName) {
        for (SaslMechanism mechanism : values()) {
            if (mechanism.saslName.equals(saslName)) {
                return Optional.of(mechanism);
            }
        }
        return Optional.empty();
    }
}
