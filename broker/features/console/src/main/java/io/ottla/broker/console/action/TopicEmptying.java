package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.provision.loss.Emptying;
import io.ottla.broker.provision.offset.TopicLogs;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Deletes the messages of a topic up to the end offsets of the preview. Later messages stay. */
record TopicEmptying(ClusterClient client, String name) implements Action {
    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allowNone();
        MetadataResponseTopic topic = new Operator(client).topic(name, Operation.DELETE, "empty");
        Emptying emptying = Emptying.upToNow(name, TopicLogs.of(client, topic));
        return toJson(topic, emptying.logs(), emptying.ends()).put(LossCount.FIELD, new LossCount(client).of(emptying));
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        if (!name.equals(plan.textOrNull("topic"))) {
            throw Refusal.wrong("the body must be the response to a preview for topic " + name);
        }
        plan.allow("topic", "id", "recordCount", "ends", LossCount.FIELD, Actions.APPLIED);
        MetadataResponseTopic topic = new Operator(client).topic(name, Operation.DELETE, "empty");
        if (!plan.text("id").equals(topic.topicId().toString())) {
            throw Refusal.outdated("the topic was created again");
        }
        Map<TopicPartition, Long> ends = new TreeMap<>();
        for (Fields end : plan.objects("ends")) {
            int partition = (int) end.number("partition", 0, Integer.MAX_VALUE);
            ends.put(new TopicPartition(name, partition), end.number("offset", 0, Long.MAX_VALUE));
        }
        TopicLogs logs = TopicLogs.of(client, topic).only(ends.keySet());
        JsonObject done = toJson(topic, logs, ends);
        new Emptying(name, logs, ends).make();
        return done;
    }

    private JsonObject toJson(MetadataResponseTopic topic, TopicLogs logs, Map<TopicPartition, Long> ends)
            throws IOException, Refusal {
        long recordCount = logs.offsets(PartitionReads.EARLIEST).entrySet().stream()
                .mapToLong(start -> Math.max(0, ends.get(start.getKey()) - start.getValue()))
                .sum();
        return new JsonObject()
                .put("topic", name)
                .put("id", topic.topicId().toString())
                .put("recordCount", recordCount)
                .put(
                        "ends",
                        ends.entrySet(),
                        end -> new JsonObject()
                                .put("partition", end.getKey().partition())
                                .put("offset", end.getValue()));
    }
}
