package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.RecordDeletions;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.provision.offset.TopicLogs;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Deletes the messages of a topic up to the end offsets of the preview. Later messages stay. */
record TopicEmptying(ClusterClient client, String name) implements Action {
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allowNone();
        MetadataResponseTopic topic = new Operator(client).topic(name, Operation.DELETE, "empty");
        TopicLogs logs = TopicLogs.of(client, topic);
        Map<TopicPartition, Long> ends = new TreeMap<>(logs.offsets(PartitionReads.LATEST));
        checkSettings();
        return toJson(topic, logs, ends);
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        if (!name.equals(plan.textOrNull("topic"))) {
            throw Refusal.wrong("the body must be the response to a preview for topic " + name);
        }
        plan.allow("topic", "id", "recordCount", "ends", Actions.APPLIED);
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
        delete(logs, ends);
        return done;
    }

    private void delete(TopicLogs logs, Map<TopicPartition, Long> ends) throws IOException, Refusal {
        var leaders = LedPartition.byLeader(logs.partitions().values());
        var replies = RecordDeletions.before(client, leaders, ends, TIMEOUT_MS);
        long emptied = replies.values().stream().filter(Reply::isOk).count();
        for (var reply : replies.entrySet()) {
            if (reply.getValue().error() == ErrorCode.POLICY_VIOLATION && emptied == 0) {
                throw kept("it is only compacted, is protected, is a mirror, or holds the schemas");
            }
            Refusal.check(
                    emptied + " of " + ends.size() + " partitions were emptied, but not " + reply.getKey(),
                    reply.getValue());
        }
    }

    /** The request has no dry run. A user who may not see the settings learns of these causes after the confirmation. */
    private void checkSettings() throws IOException, Refusal {
        var settings = Configs.withSynonyms(client, ConfigResource.topic(name));
        if (!settings.isOk()) {
            return;
        }
        for (var setting : settings.value().entries()) {
            String line = setting.name() + "=" + setting.value();
            if (line.equals("cleanup.policy=compact") || line.equals(OttlaConfigKeys.DELETION_PROTECTION + "=true")) {
                throw kept("it has " + line);
            }
        }
    }

    private Refusal kept(String cause) {
        return new Refusal(Refusal.BAD_MESSAGE, "topic " + name + " cannot be emptied, since " + cause);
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
