package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.SavedAccess;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.ResourceKind;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Adds the saved ACLs and quotas, if the user has asked for them. It removes and replaces none. */
record AccessReturn(BrokerCalls brokers, Job job, Wish wish) {
    void run(SavedAccess saved) throws IOException, InterruptedException {
        List<Acl> acls = saved.acls().orElse(List.of()).stream()
                .flatMap(this::chosen)
                .distinct()
                .toList();
        List<Quotas.Change> quotas = saved.quotas().orElse(List.of());
        if ((wish.has(Wish.Option.ACLS) && saved.acls().isEmpty())
                || (wish.has(Wish.Option.QUOTAS) && saved.quotas().isEmpty())) {
            throw new LastingException(
                    "the point lacks the ACLs or quotas that you ask for, since its cluster did not tell them");
        }
        if (wish.has(Wish.Option.ACLS) && !acls.isEmpty()) {
            job.insist(() -> LastingException.check("create ACLs", Acls.all(brokers)));
        }
        if (wish.has(Wish.Option.QUOTAS) && !quotas.isEmpty()) {
            job.insist(() -> add(quotas, true));
        }
        restore(
                Wish.Option.QUOTAS,
                wish.topics().isEmpty() || wish.has(Wish.Option.QUOTAS) ? quotas.size() : 0,
                "quota",
                () -> add(quotas, false));
        restore(Wish.Option.ACLS, acls.size(), "ACL", () -> {
            for (Reply<Void> reply : Acls.create(brokers, acls)) {
                LastingException.check("create ACLs", reply);
            }
        });
    }

    private void restore(Wish.Option option, int count, String thing, Patience.Action action)
            throws IOException, InterruptedException {
        if (count == 0) {
            return;
        }
        if (!wish.has(option)) {
            job.say("The point has " + Words.some(count, thing) + ", which only --"
                    + option.name().toLowerCase(Locale.ROOT) + " restores.");
        } else if (wish.has(Wish.Option.DRY_RUN)) {
            job.say("Would restore " + Words.some(count, thing) + ".");
        } else {
            job.insist(action);
            job.say("Restored " + Words.some(count, thing) + ".");
        }
    }

    /** A named topic gets each ACL that held for it, for its own name alone. Other topics keep their rights. */
    private Stream<Acl> chosen(Acl acl) {
        if (wish.topics().isEmpty()) {
            return Stream.of(acl);
        }
        return wish.topics().keySet().stream()
                .filter(name -> acl.resourceType() == ResourceKind.TOPIC.code()
                        && matches(acl, wish.topics().get(name)))
                .map(name -> new Acl(
                        acl.resourceType(),
                        name,
                        Acl.LITERAL,
                        acl.principal(),
                        acl.host(),
                        acl.operation(),
                        acl.permissionType()));
    }

    private static boolean matches(Acl acl, String topic) {
        return acl.patternType() == Acl.PREFIXED
                ? topic.startsWith(acl.resourceName())
                : List.of(topic, Acl.WILDCARD).contains(acl.resourceName());
    }

    private void add(List<Quotas.Change> quotas, boolean validateOnly) throws IOException {
        var present = LastingException.check("read the quotas", Quotas.all(brokers));
        List<Quotas.Change> lacking = quotas.stream()
                .filter(quota -> !present.containsKey(quota.entity()))
                .toList();
        for (Reply<Void> reply : Quotas.change(brokers, lacking, validateOnly).values()) {
            LastingException.check("set quotas", reply);
        }
    }
}
