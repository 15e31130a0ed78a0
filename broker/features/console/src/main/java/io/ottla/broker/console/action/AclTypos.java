package io.ottla.broker.console.action;

import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the ACLs that Kafka accepts, but that hardly match what their author means. */
final class AclTypos {
    private static final List<String> PRINCIPAL_TYPES = List.of("User:", "Group:");

    private AclTypos() {}

    /** Returns a warning for each typo. */
    static List<String> in(List<Acl> acls) {
        return acls.stream()
                .flatMap(acl -> Stream.of(inResource(acl), inPrincipal(acl.principal()), inHost(acl.host())))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private static Optional<String> inResource(Acl acl) {
        String name = acl.resourceName();
        int star = name.indexOf('*');
        if (star < 0 || (name.equals(Acl.WILDCARD) && acl.patternType() != Acl.PREFIXED)) {
            return Optional.empty();
        }
        return Optional.of("The * in " + LogText.quoted(name) + " is no wildcard, and matches only a * in a name. "
                + (star == 0
                        ? "To match all names, use * alone, and not as a prefix."
                        : "To match all names that begin so, use the prefix " + LogText.quoted(name.substring(0, star))
                                + "."));
    }

    private static Optional<String> inPrincipal(String principal) {
        int colon = principal.indexOf(':');
        String type = principal.substring(0, colon + 1);
        String name = principal.substring(colon + 1).strip();
        String meant = PRINCIPAL_TYPES.stream()
                        .filter(type::equalsIgnoreCase)
                        .findFirst()
                        .orElse(PRINCIPAL_TYPES.getFirst())
                + name;
        if (!meant.equals(principal)) {
            return Optional.of("No client is " + LogText.quoted(principal)
                    + ", unless a principal builder names it so. Write " + LogText.quoted(meant) + ".");
        }
        return name.contains(Acl.WILDCARD) && !name.equals(Acl.WILDCARD)
                ? Optional.of(
                        "The * in " + LogText.quoted(principal) + " is no wildcard. Only User:* matches all users.")
                : Optional.empty();
    }

    private static Optional<String> inHost(String host) {
        return Hosts.matchesAnyClient(host)
                ? Optional.empty()
                : Optional.of("A host that is neither *, an IP address nor a valid range matches no client.");
    }
}
