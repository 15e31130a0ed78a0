package io.ottla.broker.cli.listing;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Table;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of {@code ottla users list} and {@code ottla acls list}. */
public final class AccessListing {
    public static final Comparator<Acl> ORDER = Comparator.comparing(Acl::principal)
            .thenComparingInt(Acl::resourceType)
            .thenComparing(Acl::resourceName)
            .thenComparing(AclWords::of);

    private static final String USER = Declared.User.PRINCIPAL_TYPE;

    private AccessListing() {}

    /** @param aclCount -1 without an authorizer, or without the right to see ACLs */
    public record User(String name, List<String> mechanisms, long aclCount) {
        public JsonObject toJson() {
            return new JsonObject()
                    .put("name", name)
                    .putTexts("mechanisms", mechanisms)
                    .putKnown("aclCount", aclCount);
        }
    }

    public static Map<String, Set<ScramMechanism>> scramUsers(BrokerCalls brokers) throws IOException {
        return ScramCredentials.all(brokers).orThrow(reply -> refusal("users", reply));
    }

    public static List<Acl> acls(BrokerCalls brokers) throws IOException {
        return Acls.all(brokers).orThrow(reply -> refusal("ACLs", reply)).stream()
                .sorted(ORDER)
                .toList();
    }

    private static String refusal(String things, Reply<?> reply) {
        if (reply.error() == ErrorCode.SECURITY_DISABLED) {
            return "the cluster has no authorizer, so it has no ACLs and each client may do everything;"
                    + " set authorizer.class.name and super.users on all nodes";
        }
        return reply.isForbidden()
                ? "you lack the right to see the " + things + ", which is Describe on the cluster; "
                        + ClusterAdmin.ADVICE_FOR_COMMANDS
                : "cannot read the " + things + ": " + reply.reason();
    }

    /** Returns the users with a password of SCRAM, and those that only ACLs name, such as users with certificates. */
    public static List<User> users(BrokerCalls brokers) throws IOException {
        Map<String, Set<ScramMechanism>> passwords = scramUsers(brokers);
        Reply<List<Acl>> acls = Acls.all(brokers);
        Map<String, Long> counts = acls.value().stream()
                .map(Acl::principal)
                .filter(principal -> principal.startsWith(USER) && !principal.equals(USER + Acl.WILDCARD))
                .collect(Collectors.groupingBy(principal -> principal.substring(USER.length()), Collectors.counting()));
        return Stream.concat(passwords.keySet().stream(), counts.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> new User(
                        name,
                        passwords.getOrDefault(name, Set.of()).stream()
                                .map(ScramMechanism::saslName)
                                .toList(),
                        acls.isOk() ? counts.getOrDefault(name, 0L) : -1))
                .toList();
    }

    public static Table tableOfUsers(List<User> users) {
        Table table = new Table("USER", "ACLS", "PASSWORD FOR");
        for (User user : users) {
            table.add(
                    Optional.empty(),
                    List.of(
                            user.name(),
                            user.aclCount() < 0 ? "-" : Long.toString(user.aclCount()),
                            user.mechanisms().isEmpty() ? "-" : String.join(",", user.mechanisms())));
        }
        return table;
    }

    public static Table tableOfAcls(List<Acl> acls) {
        Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "KIND", "NAME", "HOST");
        for (Acl acl : acls) {
            table.add(
                    acl.permissionType() == Acl.DENY ? Optional.of(Colour.RED) : Optional.empty(),
                    List.of(
                            acl.principal(),
                            AclWords.permission(acl),
                            AclWords.operation(acl.operation()),
                            AclWords.kind(acl.resourceType()),
                            acl.resourceName() + (acl.patternType() == Acl.PREFIXED ? Acl.WILDCARD : ""),
                            acl.host()));
        }
        return table;
    }
}
