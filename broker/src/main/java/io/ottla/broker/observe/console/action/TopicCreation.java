package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Fields;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Creates a topic. The plan has the cluster's defaults in place of the numbers that the wish leaves out. */
record TopicCreation(ClusterClient client) implements Action {
    private static final int DEFAULT = -1;
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        return send(new CreateTopicsRequest().validateOnly(true), topicIn(wish));
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        return send(new CreateTopicsRequest(), topicIn(plan));
    }

    private static CreateTopicsRequest.CreatableTopic topicIn(Fields fields) throws Refusal {
        fields.allow("name", "partitions", "replicas", "settings", Actions.APPLIED);
        Fields settings = fields.object("settings");
        List<CreateTopicsRequest.CreatableTopicConfig> configs = new ArrayList<>();
        for (String name : settings.names()) {
            configs.add(
                    new CreateTopicsRequest.CreatableTopicConfig().name(name).value(settings.text(name)));
        }
        return new CreateTopicsRequest.CreatableTopic()
                .name(fields.text("name"))
                .numPartitions(
                        fields.has("partitions") ? (int) fields.number("partitions", 1, Integer.MAX_VALUE) : DEFAULT)
                .replicationFactor(
                        fields.has("replicas") ? (short) fields.number("replicas", 1, Short.MAX_VALUE) : DEFAULT)
                .configs(configs);
    }

    private JsonObject send(CreateTopicsRequest request, CreateTopicsRequest.CreatableTopic topic)
            throws IOException, Refusal {
        request.topics(List.of(topic)).timeoutMs(TIMEOUT_MS);
        var result = client.askOnce(client.home().brokerId(), ApiKey.CREATE_TOPICS, request, CreateTopicsResponse::read)
                .topics()
                .getFirst();
        Refusal.check("topic " + topic.name(), result.errorCode(), result.errorMessage());
        JsonObject settings = new JsonObject();
        topic.configs().forEach(config -> settings.put(config.name(), config.value()));
        // The broker tells the numbers only to a user who may describe the topic's settings.
        return new JsonObject()
                .put("name", topic.name())
                .putKnown("partitions", Math.max(topic.numPartitions(), result.numPartitions()))
                .putKnown("replicas", Math.max(topic.replicationFactor(), result.replicationFactor()))
                .put("settings", settings);
    }
}
