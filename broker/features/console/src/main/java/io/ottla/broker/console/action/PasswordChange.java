package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.image.ScramMechanism;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Creates a user of SCRAM, or changes its password. It sets all mechanisms, so that the password works at each listener
 * and no old one stays valid. No answer has the password: the confirmation adds it to the plan.
 *
 * @param policy empty without an authorizer, and if that is a plug-in
 */
record PasswordChange(ClusterClient client, Optional<AccessPolicy> policy) implements Action {
    @Override
    public Writes level() {
        return Writes.ADMIN;
    }

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allow("name", "password");
        new Operator(client).requireAlterOnCluster();
        String user = wish.name("name");
        return toJson(user, exists(user)).putTexts("warnings", warnings(user));
    }

    private List<String> warnings(String user) {
        return policy.filter(rules -> rules.superUsers().contains("User:" + user))
                        .isPresent()
                ? List.of(
                        "This name is in super.users. Anyone with the password may do everything, whatever the ACLs say.")
                : List.of();
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        plan.allow("name", "password", "exists", "own", "warnings", Actions.APPLIED);
        String user = plan.name("name");
        boolean exists = exists(user);
        if (plan.has("exists") && plan.flag("exists") != exists) {
            throw Refusal.outdated(exists ? "the user exists now" : "the user was deleted");
        }
        // A request may name a user only once.
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            var password = new ScramCredentials.Password(user, mechanism, plan.name("password"));
            Refusal.check(
                    mechanism.saslName() + " of " + user,
                    ScramCredentials.set(client, List.of(password)).get(user));
        }
        return toJson(user, exists);
    }

    private boolean exists(String user) throws IOException, Refusal {
        return Refusal.check("users", ScramCredentials.all(client)).containsKey(user);
    }

    private JsonObject toJson(String user, boolean exists) {
        return new JsonObject()
                .put("name", user)
                .put("exists", exists)
                .put("own", new Operator(client).name().equals(user));
    }
}
