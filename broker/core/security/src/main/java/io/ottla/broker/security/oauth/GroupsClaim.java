package io.ottla.broker.security.oauth;

import io.ottla.broker.text.LogText;
import io.ottla.controller.access.UserGroups;
import java.util.List;
import java.util.Map;

/**
 * Reads a user's groups from a token. A token whose groups cannot all be read is refused, since a missing group would
 * escape the ACLs that deny it something.
 */
final class GroupsClaim {
    /** Names the claims that the issuer has left out of the token (OpenID Connect Core, section 5.6.2). */
    private static final String LEFT_OUT = "_claim_names";

    /** Microsoft Entra ID's sign for the same, in tokens that travel in a URL. */
    private static final String HAS_GROUPS = "hasgroups";

    private GroupsClaim() {}

    /**
     * Returns the user with its groups.
     *
     * @param name a claim, or a path through nested claims, such as {@code realm_access.roles}
     */
    static TokenResult addTo(TokenResult.Valid user, Map<String, Object> claims, String name) {
        Object value = claims.containsKey(name) ? claims.get(name) : nested(claims, name);
        if (value == null) {
            return isLeftOut(claims, name)
                    ? new TokenResult.Invalid(
                            "its issuer has left out its groups",
                            "the user is in too many groups; let the issuer send only those that ACLs name")
                    : user;
        }
        List<?> groups = value instanceof List<?> several ? several : List.of(value);
        if (groups.size() > UserGroups.COUNT_MAX) {
            return new TokenResult.Invalid(
                    "it has more than " + UserGroups.COUNT_MAX + " groups",
                    "its claim " + name + " has " + groups.size() + "; let the issuer send only those that ACLs name");
        }
        if (!groups.stream().allMatch(GroupsClaim::isName)) {
            return new TokenResult.Invalid(
                    "its groups cannot be read",
                    "its claim " + name + " is " + LogText.quoted(value) + ", but must be a text or a list of texts,"
                            + " each of at most " + UserGroups.NAME_CHARS_MAX + " characters");
        }
        return new TokenResult.Valid(
                user.user(),
                user.expiresMs(),
                UserGroups.of(groups.stream().map(String.class::cast).toList()));
    }

    /** Returns null if the token has no such claim. */
    private static Object nested(Map<String, Object> claims, String path) {
        Object value = claims;
        for (String step : path.split("\\.", -1)) {
            value = value instanceof Map<?, ?> inner ? inner.get(step) : null;
        }
        return value;
    }

    private static boolean isLeftOut(Map<String, Object> claims, String name) {
        return (claims.get(LEFT_OUT) instanceof Map<?, ?> names && names.containsKey(name))
                || (name.equals("groups") && Boolean.TRUE.equals(claims.get(HAS_GROUPS)));
    }

    private static boolean isName(Object group) {
        return group instanceof String name && name.length() <= UserGroups.NAME_CHARS_MAX;
    }
}
