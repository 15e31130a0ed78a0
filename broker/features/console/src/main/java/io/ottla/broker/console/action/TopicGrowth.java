package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import java.io.IOException;
import java.util.Map;

/** Adds partitions to a topic. The plan has their number in all, so that a second confirmation adds none. */
record TopicGrowth(ClusterClient client, String name) implements Action {
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        return send(wish, true);
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        return send(plan, false);
    }

    private JsonObject send(Fields fields, boolean validateOnly) throws IOException, Refusal {
        fields.allow("partitions", "before", "id", Actions.APPLIED);
        int count = (int) fields.number("partitions", 1, Integer.MAX_VALUE);
        var topic = new Operator(client).topic(name, Operation.ALTER, "add partitions to");
        String id = topic.topicId().toString();
        if (fields.has("id") && !fields.text("id").equals(id)) {
            throw Refusal.outdated("the topic was created again");
        }
        Refusal.check(
                "topic " + name,
                Topics.grow(client, Map.of(name, count), TIMEOUT_MS, validateOnly)
                        .get(name));
        return new JsonObject()
                .put("id", id)
                .put("before", topic.partitions().size())
                .put("partitions", count);
    }
}
