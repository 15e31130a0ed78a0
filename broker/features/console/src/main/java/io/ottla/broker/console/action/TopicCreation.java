package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Creates a topic. The plan has the cluster's defaults in place of the numbers that the wish leaves out. */
record TopicCreation(ClusterClient client) implements Action {
    private static final int DEFAULT = -1;
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        Topics.NewTopic topic = topicIn(wish);
        Map<String, String> typed = new LinkedHashMap<>();
        for (String name : topic.configs().keySet()) {
            typed.put(name, wish.object("settings").text(name));
        }
        return SettingChange.addWarnings(send(topic, true), typed);
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        return send(topicIn(plan), false);
    }

    private static Topics.NewTopic topicIn(Fields fields) throws Refusal {
        fields.allow("name", "partitions", "replicas", "settings", "warnings", Actions.APPLIED);
        Fields settings = fields.object("settings");
        Map<String, String> configs = new LinkedHashMap<>();
        for (String name : settings.names()) {
            configs.put(name, SettingChange.withoutUnit(name, settings.text(name)));
        }
        return new Topics.NewTopic(
                fields.text("name"),
                fields.has("partitions") ? (int) fields.number("partitions", 1, Integer.MAX_VALUE) : DEFAULT,
                fields.has("replicas") ? (int) fields.number("replicas", 1, Short.MAX_VALUE) : DEFAULT,
                configs);
    }

    private JsonObject send(Topics.NewTopic topic, boolean validateOnly) throws IOException, Refusal {
        var request = topic.request(TIMEOUT_MS).validateOnly(validateOnly);
        var result = Refusal.check("topic " + topic.name(), Topics.create(client, request));
        JsonObject settings = new JsonObject();
        topic.configs().forEach(settings::put);
        // The broker tells the numbers only to a user who may describe the topic's settings.
        return new JsonObject()
                .put("name", topic.name())
                .putKnown("partitions", Math.max(topic.partitions(), result.numPartitions()))
                .putKnown("replicas", Math.max(topic.replicas(), result.replicationFactor()))
                .put("settings", settings);
    }
}
