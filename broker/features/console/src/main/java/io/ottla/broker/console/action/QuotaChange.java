package io.ottla.broker.console.action;

import io.ottla.broker.console.access.Quota;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Sets or removes one quota, and leaves all others as they are. */
record QuotaChange(ClusterClient client) implements Action {
    @Override
    public Writes level() {
        return Writes.ADMIN;
    }

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        return send(wish, true);
    }

    @Override
    public boolean isUndoneBy(Supplier<Declarations> declared, Fields wish) throws Refusal {
        Quota wanted = Quota.in(wish);
        return wanted.limit().isEmpty()
                && wanted.entity().parts().size() == 1
                && wanted.user()
                        .map(declared.get().quotas()::get)
                        .orElse(Set.of())
                        .contains(wanted.key());
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        return send(plan, false);
    }

    private JsonObject send(Fields fields, boolean validateOnly) throws IOException, Refusal {
        fields.allow("entity", "key", "value", "before", Actions.APPLIED, Actions.DECLARED);
        Quota wanted = Quota.in(fields);
        String key = wanted.key();
        Map<String, Double> limits =
                Refusal.check("quotas", Quotas.all(client)).getOrDefault(wanted.entity(), Map.of());
        Quota present = new Quota(wanted.entity(), key, Optional.ofNullable(limits.get(key)));
        if (fields.names().contains("before") && !Objects.equals(fields.textOrNull("before"), present.value())) {
            throw Refusal.outdated(key + " has another value now");
        }
        if (wanted.limit().isEmpty() && present.limit().isEmpty()) {
            throw new Refusal(Refusal.CONFLICT, key + " is not set for these clients");
        }
        Quotas.Change change = wanted.limit().isPresent()
                ? new Quotas.Change(wanted.entity(), Map.of(key, wanted.limit().get()), Set.of())
                : new Quotas.Change(wanted.entity(), Map.of(), Set.of(key));
        for (Reply<Void> reply :
                Quotas.change(client, List.of(change), validateOnly).values()) {
            Refusal.check("the quota", reply);
        }
        return wanted.toJson().put("before", present.value());
    }
}
