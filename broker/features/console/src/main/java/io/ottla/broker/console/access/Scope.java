package io.ottla.broker.console.access;

import static io.ottla.controller.access.Operation.ALTER;
import static io.ottla.controller.access.Operation.ALTER_CONFIGS;
import static io.ottla.controller.access.Operation.CLUSTER_ACTION;
import static io.ottla.controller.access.Operation.CREATE;
import static io.ottla.controller.access.Operation.CREATE_TOKENS;
import static io.ottla.controller.access.Operation.DELETE;
import static io.ottla.controller.access.Operation.DESCRIBE;
import static io.ottla.controller.access.Operation.DESCRIBE_CONFIGS;
import static io.ottla.controller.access.Operation.DESCRIBE_TOKENS;
import static io.ottla.controller.access.Operation.IDEMPOTENT_WRITE;
import static io.ottla.controller.access.Operation.READ;
import static io.ottla.controller.access.Operation.TWO_PHASE_COMMIT;
import static io.ottla.controller.access.Operation.WRITE;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The resources that an ACL is about: one by its name, those with a prefix, or all of a kind. */
record Scope(ResourceKind kind, String name, boolean isPrefix) {
    static final Comparator<Scope> ORDER = Comparator.comparing(Scope::kind)
            .thenComparing(Scope::isAll)
            .thenComparing(Scope::name)
            .thenComparing(Scope::isPrefix);

    static Optional<Scope> of(Acl acl) {
        return AclJson.kindOf(acl).map(kind -> new Scope(kind, acl.resourceName(), acl.patternType() == Acl.PREFIXED));
    }

    static Scope allOf(ResourceKind kind) {
        return new Scope(kind, kind == ResourceKind.CLUSTER ? ResourceKind.CLUSTER_NAME : Acl.WILDCARD, false);
    }

    /** Tells if an ACL holds for the resource of its kind that has this name. */
    static boolean covers(Acl acl, String name) {
        return acl.patternType() == Acl.PREFIXED
                ? name.startsWith(acl.resourceName())
                : acl.resourceName().equals(name) || acl.resourceName().equals(Acl.WILDCARD);
    }

    private boolean isAll() {
        return !isPrefix && name.equals(Acl.WILDCARD);
    }

    /** A name in this scope that no narrower one covers, since real names lack the character NUL. */
    String example() {
        if (isAll()) {
            return "\0";
        }
        return isPrefix ? name + '\0' : name;
    }

    /** The operations that brokers ever ask for on this kind. */
    List<Operation> operations() {
        return switch (kind) {
            case TOPIC -> List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case GROUP -> List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case CLUSTER ->
                List.of(
                        CREATE,
                        DELETE,
                        ALTER,
                        DESCRIBE,
                        CLUSTER_ACTION,
                        DESCRIBE_CONFIGS,
                        ALTER_CONFIGS,
                        IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> List.of(WRITE, DESCRIBE, TWO_PHASE_COMMIT);
            case DELEGATION_TOKEN -> List.of(DESCRIBE);
            case USER -> List.of(CREATE_TOKENS, DESCRIBE_TOKENS);
        };
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("kind", kind.name())
                .put("resource", name)
                .put("pattern", AclJson.patternName(isPrefix));
    }
}
