package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.ScramMechanism;
import java.io.IOException;
import java.util.Set;
import java.util.function.Supplier;

/** Deletes all passwords of a user of SCRAM. Its ACLs and quotas stay, since the name may have another way to log in. */
record UserDeletion(ClusterClient client, String user) implements Action {
    @Override
    public Writes level() {
        return Writes.ADMIN;
    }

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allowNone();
        new Operator(client).requireAlterOnCluster();
        return toJson(mechanisms());
    }

    @Override
    public boolean isUndoneBy(Supplier<Declarations> declared, Fields wish) {
        return declared.get().users().contains(user);
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        if (!user.equals(plan.textOrNull("name"))) {
            throw Refusal.wrong("the body must be the response to a preview for user " + user);
        }
        plan.allow("name", "mechanisms", "own", Actions.APPLIED, Actions.DECLARED);
        Set<ScramMechanism> mechanisms = mechanisms();
        for (ScramMechanism mechanism : mechanisms) {
            Refusal.check(mechanism.saslName() + " of " + user, ScramCredentials.delete(client, user, mechanism));
        }
        return toJson(mechanisms);
    }

    private Set<ScramMechanism> mechanisms() throws IOException, Refusal {
        Set<ScramMechanism> mechanisms =
                Refusal.check("users", ScramCredentials.all(client)).get(user);
        if (mechanisms == null) {
            throw Refusal.notFound("user " + user + " has no password of SCRAM");
        }
        return mechanisms;
    }

    private JsonObject toJson(Set<ScramMechanism> mechanisms) {
        return new JsonObject()
                .put("name", user)
                .putTexts(
                        "mechanisms",
                        mechanisms.stream().map(ScramMechanism::saslName).toList())
                .put("own", new Operator(client).name().equals(user));
    }
}
