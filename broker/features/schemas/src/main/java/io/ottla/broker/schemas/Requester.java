package io.ottla.broker.schemas;

import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.audit.Actor;
import io.ottla.registry.rest.Rights;
import io.ottla.storage.budget.Sender;

/** The sender of a request to the registry: its name for the audit log, and its rights. */
public record Requester(Actor actor, Rights rights) {
    /** The client that is charged for the request. HTTP has no client ids. */
    public Sender sender() {
        return senderOf(actor);
    }

    static Sender senderOf(Actor actor) {
        if (actor.user() == null) {
            return Sender.ofUser(actor.clientId());
        }
        return actor.user().equals(Principal.ANONYMOUS.toString())
                ? Sender.withoutLogin(actor.address(), "")
                : Sender.ofUser(actor.user());
    }
}
