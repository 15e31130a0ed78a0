package io.ottla.broker.security.sasl;

import java.util.List;

/** A hook for plug-ins: makes the logins at other nodes whose token or password comes from foreign classes. */
@FunctionalInterface
public interface HostedLogins {
    /** @param namingKeys the keys that name the foreign classes, for messages */
    ClientLogin of(LoginClasses classes, SaslMechanism mechanism, List<String> namingKeys);
}
