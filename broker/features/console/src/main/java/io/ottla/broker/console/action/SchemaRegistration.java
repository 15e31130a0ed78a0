package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.rest.Outcome;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Registers a schema by the registry's own route, with all its checks and rights. The plan has the version that the
 * schema gets, or has already.
 */
record SchemaRegistration(OwnRegistry registry, ClusterClient.Home home) implements Action {
    private record Draft(String subject, String type, String schema, List<JsonObject> references) {
        static Draft in(Fields fields) throws Refusal {
            fields.allow("subject", "schemaType", "schema", "references", "version", "known", Actions.APPLIED);
            List<JsonObject> references = new ArrayList<>();
            for (Fields reference : fields.objectsOrNone("references")) {
                reference.allow("name", "subject", "version");
                references.add(new JsonObject()
                        .put("name", reference.text("name"))
                        .put("subject", reference.text("subject"))
                        .put("version", reference.number("version", 1, Integer.MAX_VALUE)));
            }
            String type = fields.has("schemaType") ? fields.text("schemaType") : "AVRO";
            return new Draft(fields.name("subject"), type, fields.longText("schema"), references);
        }

        JsonObject body() {
            return new JsonObject()
                    .put("schemaType", type)
                    .put("schema", schema)
                    .put("references", references, each -> each);
        }

        Request request() {
            String name = URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
            return new Request("POST", "/subjects/" + name + "/versions", "", body().toString());
        }
    }

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        Draft draft = Draft.in(wish);
        Outcome outcome = registry.rehearse(home, draft.request());
        return draft.body()
                .put("subject", draft.subject())
                .put("version", answerIn(outcome.response()).integer("version"))
                .put("known", outcome.records().isEmpty());
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        Draft draft = Draft.in(plan);
        if (plan.has("version")) {
            int version = answerIn(registry.rehearse(home, draft.request()).response())
                    .integer("version");
            if (version != plan.number("version", 1, Integer.MAX_VALUE)) {
                throw Refusal.outdated("the subject has changed");
            }
        }
        JsonFields done = answerIn(registry.answer(home, draft.request()));
        return new JsonObject()
                .put("subject", draft.subject())
                .put("version", done.integer("version"))
                .put("id", done.integer("id"));
    }

    static JsonFields answerIn(Response response) throws IOException, Refusal {
        try {
            JsonFields answer = new JsonFields(Json.object(response.body()));
            if (!response.isOk()) {
                throw new Refusal(response.status(), answer.text("message"));
            }
            return answer;
        } catch (Json.InvalidJsonException e) {
            throw new IOException("the registry's response cannot be read", e);
        }
    }
}
