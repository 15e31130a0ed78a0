package io.ottla.broker.provision.plan;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.Arrays;
import java.util.Locale;

/** Names the parts of an ACL, as Strimzi and Kafka's tools do. */
public final class AclWords {
    private AclWords() {}

    /** For example, {@code allow User:shop to Write on the topic orders}. */
    public static String of(Acl acl) {
        return permission(acl) + " " + acl.principal() + " to " + operation(acl.operation())
                + " on " + resource(acl)
                + (acl.host().equals(Acl.WILDCARD) ? "" : " from " + acl.host());
    }

    /** For example, {@code the topic orders}. */
    static String resource(Acl acl) {
        String kind = kind(acl.resourceType());
        return (acl.patternType() == Acl.PREFIXED ? "each " + kind + " that begins with " : "the " + kind + " ")
                + acl.resourceName();
    }

    public static String permission(Acl acl) {
        return acl.permissionType() == Acl.DENY ? "deny" : "allow";
    }

    /** For example, {@code DescribeConfigs}. */
    public static String operation(byte code) {
        return Arrays.stream(Operation.values())
                .filter(each -> each.code() == code)
                .map(each -> each.name().charAt(0) + camelCase(each).substring(1))
                .findFirst()
                .orElse("operation " + code);
    }

    /** For example, {@code transactionalId}. */
    public static String kind(byte code) {
        return Arrays.stream(ResourceKind.values())
                .filter(each -> each.code() == code)
                .map(AclWords::camelCase)
                .findFirst()
                .orElse("resource of type " + code);
    }

    private static String camelCase(Enum<?> constant) {
        StringBuilder name = new StringBuilder();
        for (String word : constant.name().toLowerCase(Locale.ROOT).split("_", -1)) {
            name.append(name.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return name.toString();
    }
}
