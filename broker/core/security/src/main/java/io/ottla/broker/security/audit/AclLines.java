package io.ottla.broker.security.audit;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.ApiError;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** The lines about ACLs, whether the controller keeps them or a plug-in. */
public record AclLines(Actor actor) {
    /** Creates ACLs in a plug-in, and logs those that it accepts. It does not tell which of them are new. */
    public List<Optional<ApiError>> createIn(AclStore store, List<Acl> acls) {
        List<Optional<ApiError>> errors = store.create(acls);
        IntStream.range(0, errors.size())
                .filter(index -> errors.get(index).isEmpty())
                .mapToObj(acls::get)
                .distinct()
                .forEach(acl -> created(acl).write());
        return errors;
    }

    /** Deletes ACLs in a plug-in, and logs each once, though several filters may match it. */
    public List<AclStore.Deletion> deleteIn(AclStore store, List<AclFilter> filters) {
        List<AclStore.Deletion> deletions = store.delete(filters);
        deletions.stream()
                .flatMap(deletion -> deletion.matches().entrySet().stream())
                .filter(match -> match.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .distinct()
                .forEach(acl -> deleted(acl).write());
        return deletions;
    }

    AuditLine created(Acl acl) {
        return line("acl-created", acl);
    }

    AuditLine deleted(Acl acl) {
        return line("acl-deleted", acl);
    }

    private AuditLine line(String change, Acl acl) {
        return actor.did(change)
                .with("principal", acl.principal())
                .with("host", acl.host())
                .with("permission", acl.permissionType() == Acl.ALLOW ? "ALLOW" : "DENY")
                .with("operation", nameOf(acl.operation(), Operation.values(), Operation::code))
                .with("type", nameOf(acl.resourceType(), ResourceKind.values(), ResourceKind::code))
                .with("pattern", acl.patternType() == Acl.PREFIXED ? "PREFIXED" : "LITERAL")
                .with("name", acl.resourceName());
    }

    private static <E extends Enum<E>> String nameOf(byte code, E[] all, ToIntFunction<E> codeOf) {
        return Arrays.stream(all)
                .filter(each -> codeOf.applyAsInt(each) == code)
                .map(Enum::name)
                .findFirst()
                .orElse(Byte.toString(code));
    }
}
