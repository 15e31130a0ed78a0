package io.ottla.broker.console.access;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.CreateAcls;
import java.util.EnumSet;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes and reads an ACL, with the protocol's names in place of its numbers. */
public final class AclJson {
    private static final String UNKNOWN = "UNKNOWN";

    private enum Permission {
        ALLOW,
        DENY
    }

    private enum PatternType {
        LITERAL,
        PREFIXED
    }

    private AclJson() {}

    public static JsonObject of(Acl acl) {
        Optional<Operation> operation = Stream.of(Operation.values())
                .filter(each -> each.code() == acl.operation())
                .findFirst();
        return new JsonObject()
                .put("principal", acl.principal())
                .put("permission", (acl.permissionType() == Acl.ALLOW ? Permission.ALLOW : Permission.DENY).name())
                .put("operation", operation.map(Operation::name).orElse(UNKNOWN))
                .put("kind", kindOf(acl).map(ResourceKind::name).orElse(UNKNOWN))
                .put("resource", acl.resourceName())
                .put("pattern", patternName(acl.patternType() == Acl.PREFIXED))
                .put("host", acl.host());
    }

    static String patternName(boolean isPrefix) {
        return (isPrefix ? PatternType.PREFIXED : PatternType.LITERAL).name();
    }

    /** Empty for a kind of a later version. */
    static Optional<ResourceKind> kindOf(Acl acl) {
        return Stream.of(ResourceKind.values())
                .filter(each -> each.code() == acl.resourceType())
                .findFirst();
    }

    /** Reads a valid ACL. Unless the fields say otherwise, it allows, is literal, and holds for all hosts. */
    public static Acl in(Fields fields) throws Refusal {
        fields.allow("principal", "permission", "operation", "kind", "resource", "pattern", "host");
        boolean denies = fields.has("permission")
                && named(Permission.class, "permission", fields.text("permission")) == Permission.DENY;
        boolean isPrefix = fields.has("pattern")
                && named(PatternType.class, "pattern", fields.text("pattern")) == PatternType.PREFIXED;
        Acl acl = new Acl(
                named(ResourceKind.class, "kind", fields.text("kind")).code(),
                fields.text("resource"),
                isPrefix ? Acl.PREFIXED : Acl.LITERAL,
                fields.text("principal"),
                fields.has("host") ? fields.text("host") : Acl.WILDCARD,
                named(Operation.class, "operation", fields.text("operation")).code(),
                denies ? Acl.DENY : Acl.ALLOW);
        var invalid = CreateAcls.refusalOf(acl);
        if (invalid.isPresent()) {
            throw Refusal.wrong(invalid.get().message());
        }
        return acl;
    }

    static <E extends Enum<E>> E named(Class<E> type, String field, String name) throws Refusal {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException unknown) {
            throw Refusal.wrong(field + " must be one of " + EnumSet.allOf(type));
        }
    }
}
