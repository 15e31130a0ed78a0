package io.ottla.broker.security.hardening;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A system property of Kafka with a list of names, separated by commas. For example, {@code
 * -Dorg.apache.kafka.automatic.config.providers=none} forbids all config providers, since no class has this name.
 *
 * <p>A property that is not set forbids nothing. Kafka then forbids all OAuth URLs, and the login modules for JNDI and
 * LDAP. Ottla needs no such defaults: it never loads these modules, and clients cannot change its login settings.
 */
public enum HardeningProperty {
    ALLOWED_LOGIN_MODULES("org.apache.kafka.allowed.login.modules"),
    /** Counts only if {@link #ALLOWED_LOGIN_MODULES} is not set. */
    DISALLOWED_LOGIN_MODULES("org.apache.kafka.disallowed.login.modules"),
    CONFIG_PROVIDERS("org.apache.kafka.automatic.config.providers"),
    OAUTH_URLS("org.apache.kafka.sasl.oauthbearer.allowed.urls"),
    /** The files of signed assertions. Only Kafka's own classes read such files, and check this property. */
    OAUTH_FILES("org.apache.kafka.sasl.oauthbearer.allowed.files");

    private final String propertyName;

    HardeningProperty(String propertyName) {
        this.propertyName = propertyName;
    }

    public String propertyName() {
        return propertyName;
    }

    /** Tells if this JVM's value of the property forbids a class, URL or file. */
    public boolean forbids(String name) {
        String list = System.getProperty(propertyName);
        if (list == null) {
            return false;
        }
        boolean isListed = Stream.of(list.split(",", -1)).map(String::strip).anyMatch(name.strip()::equals);
        return this == DISALLOWED_LOGIN_MODULES ? isListed : !isListed;
    }

    /** Returns the property that forbids a login module; empty if the module is allowed. */
    public static Optional<HardeningProperty> forbiddingLoginModule(String className) {
        boolean hasAllowList = System.getProperty(ALLOWED_LOGIN_MODULES.propertyName) != null;
        return Optional.of(hasAllowList ? ALLOWED_LOGIN_MODULES : DISALLOWED_LOGIN_MODULES)
                .filter(property -> property.forbids(className));
    }
}
