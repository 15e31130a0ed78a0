package io.ottla.broker.console.access;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells what one user may do, by the rules of the built-in authorizer. Immutable. */
final class Permissions {
    static final String USER_PREFIX = "User:";

    private static final List<ResourceKind> USUAL_KINDS =
            List.of(ResourceKind.TOPIC, ResourceKind.GROUP, ResourceKind.CLUSTER, ResourceKind.TRANSACTIONAL_ID);

    private final AccessPolicy policy;
    private final Asker asker;
    private final AclBook book;

    /** @param host the user's address; {@code *} for one that no ACL names */
    Permissions(AccessPolicy policy, Collection<Acl> all, String user, String host) {
        this.policy = policy;
        this.asker = Asker.at(USER_PREFIX + user, host);
        // Where resources without ACLs are open, an ACL of any other user closes one.
        this.book = AclBook.of(all.stream()
                .filter(acl -> policy.allowWithoutAcl() || concerns(acl, user))
                .toList());
    }

    static boolean concerns(Acl acl, String user) {
        return acl.principal().equals(USER_PREFIX + user) || acl.principal().equals(USER_PREFIX + Acl.WILDCARD);
    }

    boolean isSuperUser() {
        return policy.superUsers().contains(asker.principal());
    }

    /** The scopes between which the user's rights may differ. A resource has the rights of the narrowest that covers it. */
    List<Scope> scopes() {
        return Stream.concat(
                        book.byId().values().stream().flatMap(acl -> Scope.of(acl).stream()),
                        USUAL_KINDS.stream().map(Scope::allOf))
                .distinct()
                .sorted(Scope.ORDER)
                .toList();
    }

    /** The operations that are {@code allowed} in a scope, and those that an ACL has {@code denied}. */
    JsonObject in(Scope scope) {
        return scope.toJson()
                .putTexts("allowed", operations(scope, Ruling::isAllowed))
                .putTexts("denied", operations(scope, ruling -> ruling == Ruling.ACL_DENIES));
    }

    private List<String> operations(Scope scope, Predicate<Ruling> wanted) {
        return scope.operations().stream()
                .filter(operation -> wanted.test(ruling(operation, scope)))
                .map(Operation::name)
                .toList();
    }

    private Ruling ruling(Operation operation, Scope scope) {
        return policy.ruling(book, asker, operation, scope.kind(), scope.example());
    }
}
