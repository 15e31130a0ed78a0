package io.ottla.controller.access;

import java.util.Set;

/** A client, and the rules that hold for it. Tells what a set of ACLs would mean, before it is in force. */
public record Standing(Asker asker, boolean isSuperUser, boolean allowWithoutAcl) {

    public static Standing of(Asker asker, AccessPolicy policy) {
        return new Standing(asker, policy.isSuperUser(asker), policy.allowWithoutAcl());
    }

    public boolean mayChangeAcls(AclBook acls) {
        return new AccessPolicy(isSuperUser ? Set.of(asker.principal()) : Set.of(), allowWithoutAcl)
                .ruling(acls, asker, Operation.ALTER, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME)
                .isAllowed();
    }
}
