package io.ottla.broker.cli;

import io.ottla.broker.observe.hot.HotReport;
import io.ottla.broker.observe.hot.Share;
import io.ottla.storage.json.JsonObject;

/** Puts the report of {@code ottla hot} into JSON. */
final class HotJson {
    private HotJson() {}

    static JsonObject of(HotReport report) {
        return new JsonObject().put("topics", report.topics(), HotJson::topic).putTexts("notes", report.notes());
    }

    private static JsonObject topic(HotReport.Topic topic) {
        return new JsonObject()
                .put("name", topic.name())
                .put("partitionCount", topic.partitionCount())
                .put("spanMs", topic.spanMs())
                .put("records", topic.records())
                .put("bytes", topic.bytes())
                .put("busiest", topic.busiest(), HotJson::partition)
                .putTexts("advice", topic.advice());
    }

    private static JsonObject partition(HotReport.Partition partition) {
        return new JsonObject()
                .put("partition", partition.index())
                .put("leader", partition.leader())
                .put("hot", partition.isHot())
                .put("ofTopic", share(partition.ofTopic()))
                .put("sampledRecords", partition.sampledRecords())
                .put("keys", partition.keys(), HotJson::key)
                .put("clients", partition.clients(), HotJson::client);
    }

    private static JsonObject key(HotReport.Key key) {
        return new JsonObject().put("text", key.text()).put("ofPartition", share(key.ofPartition()));
    }

    private static JsonObject client(HotReport.Client client) {
        return new JsonObject()
                .put("clientId", client.clientId())
                .put("user", client.user())
                .put("ofPartition", share(client.ofPartition()));
    }

    private static JsonObject share(Share share) {
        return new JsonObject().put("records", share.records()).put("bytes", share.bytes());
    }
}
