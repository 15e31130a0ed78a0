package io.ottla.broker.security.audit;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.decide.CreateTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the client that a broker creates topics for. The controller knows only the broker. */
public record FirstUseLines(Actor actor) {
    public void write(List<CreateTopics.NewTopic> asked, List<CreateTopics.Outcome> outcomes) {
        Map<String, JsonObject> settings = new HashMap<>();
        for (CreateTopics.NewTopic topic : asked) {
            JsonObject own = new JsonObject();
            new TreeMap<>(topic.configs()).forEach((key, value) -> own.put(key, AuditLine.cut(value)));
            settings.put(topic.name(), own);
        }
        for (CreateTopics.Outcome outcome : outcomes) {
            if (outcome instanceof CreateTopics.Created created) {
                actor.did("topic-created")
                        .with("topic", created.name())
                        .with("partitions", created.partitions())
                        .with("replicas", created.replicationFactor())
                        .with("settings", settings.get(created.name()))
                        .with("cause", "first-use")
                        .write();
            }
        }
    }
}
