package io.ottla.registry.rest;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.decide.Decided;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.decide.Registration;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** The route {@code POST /subjects/S/versions}. */
final class RegistrationRoute {
    private static final int LATEST = -1;

    private RegistrationRoute() {}

    static Decided<Response> register(Call call) {
        SubjectName name = call.subject(Rights.Operation.WRITE);
        Map<String, Object> body = call.json();
        JsonFields json = new JsonFields(body);
        Schema sent = hasOnlyContract(body) ? latestWith(body, name, call) : call.schemaFor(name, json);
        Decided<Version> decided = new Registration(call.registry(), call.parser())
                .register(name, sent, call.address().flag("normalize"), wishIn(json));
        if (Lacking.propagatesTags(body)) {
            call.catalog()
                    .subject(name)
                    .latest()
                    .ifPresent(latest -> Lacking.checkPropagation(latest, decided.result()));
        }
        Map<String, Object> answer = call.describe(decided.result());
        answer.remove("subject");
        answer.put("schema", call.textLike(sent, decided.result()));
        return Route.answer(answer, decided.changes());
    }

    /**
     * A known schema's id stays right, even if another node has deleted its version. But the registration would then add
     * a version, so a node that can catch up does so. A request that goes by the latest version always has to.
     */
    static boolean lasts(Call call, Reach reach) {
        if (reach != Reach.CUT_OFF) {
            return reach == Reach.NO_LEADER;
        }
        Map<String, Object> body = call.json();
        return !hasOnlyContract(body)
                && !Lacking.propagatesTags(body)
                && !wishIn(new JsonFields(body)).isForLatest();
    }

    private static boolean hasOnlyContract(Map<String, Object> body) {
        Object schema = body.get("schema");
        return (schema == null || (schema instanceof String text && text.isBlank()))
                && (body.get("metadata") != null || body.get("ruleSet") != null);
    }

    /** The latest version's schema, with the contract of the body. */
    private static Schema latestWith(Map<String, Object> body, SubjectName name, Call call) {
        Schema latest = call.catalog()
                .subject(name)
                .latest()
                .orElseThrow(() -> Refusal.invalidSchema(
                        "the body needs the field \"schema\", since subject '" + name + "' has no version"))
                .schema();
        Map<String, Object> whole = new HashMap<>(body);
        whole.put("schema", latest.text());
        Schema sent = call.schemaFor(name, new JsonFields(whole));
        if (!sent.references().isEmpty()) {
            throw Refusal.invalidSchema("a body with references needs the field \"schema\" too");
        }
        call.requireReferences(name, latest);
        return latest.withContract(sent.contract());
    }

    /** Clients send -1 for "no id", and 0 for "no version". */
    private static Registration.Wish wishIn(JsonFields json) {
        try {
            int id = json.has("id") ? json.integer("id") : -1;
            int version = json.has("version") ? json.integer("version") : 0;
            String guid = json.has("guid") ? json.text("guid") : "";
            return new Registration.Wish(
                    id < 0 ? OptionalInt.empty() : OptionalInt.of(id),
                    version < 1 ? OptionalInt.empty() : OptionalInt.of(version),
                    version == LATEST,
                    guid.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(guid)));
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw Refusal.invalidSchema("its id and version must be numbers of 32 bits, and its guid a UUID");
        }
    }
}
