package io.ottla.broker.status.hot;

import io.ottla.broker.status.traffic.TrafficJson;
import io.ottla.broker.text.json.JsonObject;
import java.nio.ByteBuffer;

/**
 * Writes a report as JSON, for {@code ottla hot} and the console. Shares go from 0 to 1, and are of the whole topic
 * unless their name says otherwise.
 */
public final class HotJson {
    private HotJson() {}

    /** Adds fields to the object of a key that was kept whole. */
    @FunctionalInterface
    public interface KeyFields {
        void add(String topic, ByteBuffer key, JsonObject json);
    }

    public static JsonObject of(HotReport report) {
        return of(report, (topic, key, json) -> {});
    }

    public static JsonObject of(HotReport report, KeyFields more) {
        JsonObject json = new JsonObject()
                .put("topics", report.topics(), topic -> topic(topic, more))
                .putTexts("notes", report.notes());
        report.traffic().ifPresent(traffic -> json.put("traffic", traffic(traffic)));
        return json;
    }

    private static JsonObject traffic(ClusterTraffic traffic) {
        return new JsonObject()
                .put("users", traffic.users(), HotJson::user)
                .put("otherUsers", TrafficJson.of(traffic.otherUsers()))
                .put("allUsers", traffic.hasAllUsers())
                .putNumbers("missingBrokers", traffic.missingBrokers());
    }

    private static JsonObject user(ClusterTraffic.User user) {
        return TrafficJson.of(user.rates())
                .put("user", user.name())
                .put(
                        "clients",
                        user.clients(),
                        client -> TrafficJson.of(client.rates()).put("client", client.clientId()))
                .put("otherClients", TrafficJson.of(user.otherClients()));
    }

    private static JsonObject topic(HotReport.Topic topic, KeyFields more) {
        return new JsonObject()
                .put("name", topic.name())
                .put("partitionCount", topic.partitionCount())
                .put("spanMs", topic.spanMs())
                .put("records", topic.records())
                .put("bytes", topic.bytes())
                .put("busiest", topic.busiest(), partition -> partition(topic.name(), partition, more))
                .putTexts("advice", topic.advice());
    }

    private static JsonObject partition(String topic, HotReport.Partition partition, KeyFields more) {
        return share(partition.ofTopic())
                .put("partition", partition.index())
                .put("leader", partition.leader())
                .put("hot", partition.isHot())
                .put("sampledRecords", partition.sampledRecords())
                .put("keys", partition.keys(), key -> key(topic, key, more))
                .put("clients", partition.clients(), client -> client(client, partition.ofTopic()));
    }

    private static JsonObject key(String topic, HotReport.Key key, KeyFields more) {
        JsonObject json = share(key.ofTopic()).put("key", key.text());
        key.bytes().ifPresent(bytes -> more.add(topic, bytes, json));
        return json;
    }

    /** A client's bytes are counted as sent, and a topic's unpacked. So they give no share of the topic. */
    private static JsonObject client(HotReport.Client client, Share ofTopic) {
        return new JsonObject()
                .put("recordShare", client.ofPartition().records() * ofTopic.records())
                .put("sentShareOfPartition", client.ofPartition().bytes())
                .put("client", client.clientId())
                .put("user", client.user());
    }

    private static JsonObject share(Share share) {
        return new JsonObject().put("recordShare", share.records()).put("byteShare", share.bytes());
    }
}
