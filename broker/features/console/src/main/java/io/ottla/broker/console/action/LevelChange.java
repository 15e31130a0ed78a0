package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Sets or removes the compatibility level of a subject by the registry's own route, with its checks and rights. */
record LevelChange(OwnRegistry registry, ClusterClient.Home home, String subject) implements Action {
    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        JsonObject plan = planOf(wish);
        SchemaRegistration.answerIn(registry.rehearse(home, change(wish)).response());
        return plan;
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        JsonObject done = planOf(plan);
        SchemaRegistration.answerIn(registry.answer(home, change(plan)));
        return done;
    }

    private JsonObject planOf(Fields fields) throws IOException, Refusal {
        fields.allow("level", "before", Actions.APPLIED);
        if (!fields.names().contains("level")) {
            throw Refusal.wrong("level must be a text, or null for the registry's default");
        }
        if (SubjectName.parse(subject).isContext()) {
            throw Refusal.wrong("the path must name a subject");
        }
        Response present = registry.answer(home, new Request("GET", path(), "defaultToGlobal=true", ""));
        String before = SchemaRegistration.answerIn(present).text("compatibilityLevel");
        if (fields.has("before") && !fields.text("before").equals(before)) {
            throw Refusal.outdated("the level is " + before + " now");
        }
        return new JsonObject().put("before", before).put("level", fields.textOrNull("level"));
    }

    private Request change(Fields fields) throws Refusal {
        return new Request(
                "PUT",
                path(),
                "",
                new JsonObject()
                        .put("compatibility", fields.textOrNull("level"))
                        .toString());
    }

    private String path() {
        return "/config/" + URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
