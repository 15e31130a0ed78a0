package io.ottla.broker.security.kerberos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns principals such as {@code alice/host@REALM} into user names. The first rule that fits gives the name.
 * Immutable.
 */
public final class ShortNames {
    private final List<NameRule> rules = new ArrayList<>();

    /**
     * @param texts rules in the form of {@code sasl.kerberos.principal.to.local.rules}
     * @throws IllegalArgumentException if a text is no rule; the message is that text
     */
    public ShortNames(List<String> texts, String defaultRealm) {
        for (String text : texts) {
            try {
                rules.add(NameRule.read(text, defaultRealm));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(text, e);
            }
        }
    }

    /** Returns the user name of a principal. A principal without a realm is a user name already. */
    public String of(String principal) throws NoShortNameException {
        int at = principal.indexOf('@');
        if (at < 0) {
            return principal;
        }
        String realm = principal.substring(at + 1);
        String[] parts = (realm + "/" + principal.substring(0, at)).split("/", -1);
        if (realm.contains("/") || realm.contains("@") || parts.length > 3) {
            throw new NoShortNameException(principal + " has more than two components");
        }
        try {
            for (NameRule rule : rules) {
                Optional<String> name = rule.apply(parts);
                if (name.isPresent()) {
                    return checked(name.get(), principal);
                }
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new NoShortNameException(
                    "a rule for " + principal + " refers to a part that does not exist: " + e.getMessage());
        }
        throw new NoShortNameException("no rule fits " + principal);
    }

    private static String checked(String name, String principal) throws NoShortNameException {
        if (name.contains("/") || name.contains("@")) {
            throw new NoShortNameException(
                    "a rule turns " + principal + " into " + name + ", and a user name cannot have / or @");
        }
        return name;
    }
}
