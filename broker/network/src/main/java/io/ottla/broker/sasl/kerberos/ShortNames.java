package io.ottla.broker.sasl.kerberos;

import io.ottla.broker.security.kerberos.NoShortNameException;
import java.util.List;

/**
 * The rules that turn a principal into a user, under the name that the second pre-release gave them.
 *
 * @deprecated use {@link io.ottla.broker.security.kerberos.ShortNames}
 */
@Deprecated
public final class ShortNames {
    final io.ottla.broker.security.kerberos.ShortNames current;

    public ShortNames(List<String> texts, String defaultRealm) {
        this.current = new io.ottla.broker.security.kerberos.ShortNames(texts, defaultRealm);
    }

    public String of(String principal) throws NoShortNameException {
        return current.of(principal);
    }
}
