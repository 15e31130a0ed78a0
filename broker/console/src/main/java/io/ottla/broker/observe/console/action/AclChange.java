package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.access.AclJson;
import io.ottla.broker.observe.console.access.Permissions;
import io.ottla.broker.observe.console.request.Fields;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds and removes ACLs. It adds first, so that a user whose ACL is replaced is never without one.
 *
 * @param policy empty without an authorizer, and if that is a plug-in
 */
record AclChange(ClusterClient client, Optional<AccessPolicy> policy) implements Action {
    private record Edit(List<Acl> added, List<Acl> removed) {
        static Edit in(Fields fields) throws Refusal {
            fields.allow("add", "remove", "warnings", Actions.APPLIED);
            Edit edit = new Edit(aclsIn(fields, "add"), aclsIn(fields, "remove"));
            if (edit.added.isEmpty() && edit.removed.isEmpty()) {
                throw Refusal.wrong("add or remove must have at least one ACL");
            }
            Set<Acl> kept = edit.added.stream().map(Acl::withCanonicalHost).collect(Collectors.toSet());
            if (edit.removed.stream().map(Acl::withCanonicalHost).anyMatch(kept::contains)) {
                throw Refusal.wrong("an ACL cannot be both added and removed");
            }
            return edit;
        }

        private static List<Acl> aclsIn(Fields fields, String name) throws Refusal {
            List<Acl> acls = new ArrayList<>();
            for (Fields acl : fields.objectsOrNone(name)) {
                acls.add(AclJson.in(acl));
            }
            return acls;
        }

        JsonObject toJson() {
            return new JsonObject().put("add", added, AclJson::of).put("remove", removed, AclJson::of);
        }
    }

    @Override
    public Writes level() {
        return Writes.ADMIN;
    }

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        Edit edit = Edit.in(wish);
        new Operator(client).requireAlterOnCluster();
        Set<Acl> present = new HashSet<>(Refusal.check("ACLs", Acls.all(client)));
        if (!present.containsAll(edit.removed())) {
            throw Refusal.notFound("an ACL that is to be removed does not exist");
        }
        return edit.toJson()
                .putTexts("warnings", policy.isPresent() ? warnings(edit, present, policy.get()) : List.of());
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        Edit edit = Edit.in(plan);
        for (Reply<Void> reply : Acls.create(client, edit.added())) {
            Refusal.check("an ACL was not added", reply);
        }
        for (Reply<Void> reply : Acls.delete(client, edit.removed())) {
            Refusal.check("an ACL was not removed", reply);
        }
        return edit.toJson();
    }

    private List<String> warnings(Edit edit, Set<Acl> present, AccessPolicy rules) {
        Set<Acl> future = new HashSet<>(present);
        future.addAll(edit.added());
        edit.removed().forEach(future::remove);
        String user = new Operator(client).name();
        String host = client.home().address().getAddress().getHostAddress();
        Permissions before = new Permissions(rules, present, user, host);
        Permissions after = new Permissions(rules, future, user, host);
        List<String> warnings = new ArrayList<>();
        if (before.mayChangeAcls() && !after.mayChangeAcls()) {
            warnings.add("You lose the right to change ACLs, so you cannot undo this.");
        }
        if (edit.added().stream().anyMatch(before::isOpen)) {
            warnings.add("This is the first ACL of a resource that is open to all. Users without an ACL lose it.");
        }
        if (edit.removed().stream().anyMatch(after::isOpen)) {
            warnings.add("This is the last ACL of a resource. All users may then do everything with it.");
        }
        if (!edit.added().stream().allMatch(acl -> acl.host().matches("[*]|[0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:]+"))) {
            warnings.add("A host that is neither * nor one IP address matches no client.");
        }
        return warnings;
    }
}
