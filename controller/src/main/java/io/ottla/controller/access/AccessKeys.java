package io.ottla.controller.access;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The keys of a node's settings that turn on access control. */
public final class AccessKeys {
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String SUPER_USERS = "super.users";
    private static final String ALLOW_WITHOUT_ACL = "allow.everyone.if.no.acl.found";
    private static final Set<String> OF_AUTHORIZER = Set.of(SUPER_USERS, ALLOW_WITHOUT_ACL);

    /** Kafka's own authorizer. {@link AclBook} implements its rules. */
    public static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private AccessKeys() {}

    /** A wrong value. The broker does not start with it. */
    public record Wrong(String key, String value, String allowed) {}

    /** True for the authorizer's own keys. They are valid, although Kafka's list of broker keys lacks them. */
    public static boolean has(String key) {
        return OF_AUTHORIZER.contains(key);
    }

    /** Returns the first wrong value, if there is one. */
    public static Optional<Wrong> wrong(Map<String, String> given) {
        String authorizer = authorizer(given);
        if (authorizer.equals("kafka.security.authorizer.AclAuthorizer")) {
            return Optional.of(new Wrong(AUTHORIZER, authorizer, STANDARD + ", which needs no ZooKeeper"));
        }
        if (!authorizer.equals(STANDARD)) {
            return Optional.empty();
        }
        if (!superUsers(given).stream().allMatch(user -> user.indexOf(':') > 0)) {
            return Optional.of(new Wrong(
                    SUPER_USERS,
                    given.get(SUPER_USERS),
                    "principals with their type, separated by semicolons, as in User:a;User:b"));
        }
        String allows = allowsWithoutAcl(given);
        return allows.equalsIgnoreCase("true") || allows.equalsIgnoreCase("false")
                ? Optional.empty()
                : Optional.of(new Wrong(ALLOW_WITHOUT_ACL, allows, "true or false"));
    }

    /** Reads the rules. Empty if no authorizer is set. Everybody may then do everything. */
    public static Optional<AccessPolicy> policy(Map<String, String> given) {
        return authorizer(given).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new AccessPolicy(Set.copyOf(superUsers(given)), Boolean.parseBoolean(allowsWithoutAcl(given))));
    }

    /** Like {@link #policy}, but also empty if a plug-in decides, whose rules are unknown. */
    public static Optional<AccessPolicy> standardPolicy(Map<String, String> given) {
        return authorizer(given).equals(STANDARD) ? policy(given) : Optional.empty();
    }

    private static String authorizer(Map<String, String> given) {
        return given.getOrDefault(AUTHORIZER, "").strip();
    }

    private static List<String> superUsers(Map<String, String> given) {
        return Arrays.stream(given.getOrDefault(SUPER_USERS, "").split(";"))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .toList();
    }

    private static String allowsWithoutAcl(Map<String, String> given) {
        return given.getOrDefault(ALLOW_WITHOUT_ACL, "false").strip();
    }
}
