package io.ottla.broker.console.action;

import io.ottla.broker.console.access.AclJson;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.provision.plan.AclRisks;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.access.Standing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Adds and removes ACLs. It adds first, so that a user whose ACL is replaced is never without one.
 *
 * @param policy empty without an authorizer, and if that is a plug-in
 */
record AclChange(ClusterClient client, Optional<AccessPolicy> policy) implements Action {
    private record Edit(List<Acl> added, List<Acl> removed) {
        static Edit in(Fields fields) throws Refusal {
            fields.allow("add", "remove", "warnings", Actions.APPLIED, Actions.DECLARED);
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
        checkHosts(edit);
        Set<Acl> present = present();
        if (!present.containsAll(edit.removed())) {
            throw Refusal.notFound("an ACL that is to be removed does not exist");
        }
        return edit.toJson()
                .putTexts("warnings", policy.isPresent() ? warnings(edit, present, policy.get()) : List.of());
    }

    @Override
    public boolean isUndoneBy(Supplier<Declarations> declared, Fields wish) throws Refusal {
        return Edit.in(wish).removed().stream()
                .map(Acl::withCanonicalHost)
                .anyMatch(declared.get().acls()::contains);
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        Edit edit = Edit.in(plan);
        if (plan.has("warnings") && policy.isPresent()) {
            for (String warning : warnings(edit, present(), policy.get())) {
                if (!plan.lists("warnings", warning)) {
                    throw Refusal.outdated("other ACLs have changed");
                }
            }
        }
        checkHosts(edit);
        // A plug-in's verdict on a host cannot be foreseen, and a grant must not arrive without the denial that limits
        // it.
        Map<Boolean, List<Acl>> byDoubt = edit.added().stream()
                .collect(Collectors.partitioningBy(acl -> policy.isEmpty() && isRefusableDenial(acl)));
        add(byDoubt.get(true));
        add(byDoubt.get(false));
        for (Reply<Void> reply : Acls.delete(client, edit.removed())) {
            Refusal.check("an ACL was not removed", reply);
        }
        return edit.toJson();
    }

    /** The controller would add the other ACLs of the edit, even a grant without the denial that limits it. */
    private void checkHosts(Edit edit) throws IOException, Refusal {
        if (policy.isPresent()) {
            Optional<String> reason =
                    Acls.refusalsOfHosts(client, edit.added()).values().stream().findFirst();
            if (reason.isPresent()) {
                throw Refusal.wrong(reason.get());
            }
        }
    }

    private static boolean isRefusableDenial(Acl acl) {
        return acl.permissionType() == Acl.DENY && (Hosts.isRange(acl.host()) || !Hosts.isValid(acl.host()));
    }

    private void add(List<Acl> acls) throws IOException, Refusal {
        for (Reply<Void> reply : Acls.create(client, acls)) {
            Refusal.check("an ACL was not added", reply);
        }
    }

    private Set<Acl> present() throws IOException, Refusal {
        return new HashSet<>(Refusal.check("ACLs", Acls.all(client)));
    }

    private List<String> warnings(Edit edit, Set<Acl> present, AccessPolicy rules) {
        String user = new Operator(client).name();
        String host = client.home().address().getAddress().getHostAddress();
        Standing own = Standing.of(
                Asker.at("User:" + user, host)
                        .in(client.home().session().principal().groups()),
                rules);
        AclRisks risks = AclRisks.ofEdit(edit.added(), edit.removed(), List.copyOf(present));
        List<String> warnings = new ArrayList<>();
        if (risks.endsInLockoutOf(own)) {
            warnings.add("You lose the right to change ACLs, so you cannot undo this.");
        }
        if (own.allowWithoutAcl() && !risks.firstAcls().isEmpty()) {
            warnings.add("This is the first ACL of a resource that is open to all. Users without an ACL lose it.");
        }
        if (own.allowWithoutAcl() && risks.removesALastAcl()) {
            warnings.add("This is the last ACL of a resource. All users may then do everything with it.");
        }
        warnings.addAll(AclTypos.in(edit.added()));
        return warnings;
    }
}
