package io.ottla.broker.mirror.report;

import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A tagged field of DescribeCluster, by which a command asks a broker about mirrors. Both ways, it holds a JSON object.
 * A {@link MirrorPlan.Wish} asks for a plan, and any other for the {@link SourceReport}s. Kafka, earlier releases and
 * brokers without a source leave it out of their answer.
 */
public final class MirrorField {
    private static final int TAG = PrivateTags.MIRRORS;

    private MirrorField() {}

    /**
     * What a question asks for beside the reports. A {@link Stock} can be large, and takes many requests at its source.
     *
     * @param renewed the source whose stock is to be taken anew in the next round
     */
    public record Extras(boolean withStock, Optional<String> renewed) {
        public static final Extras NONE = new Extras(false, Optional.empty());
        public static final Extras STOCK = new Extras(true, Optional.empty());

        public static Extras renewing(String source) {
            return new Extras(true, Optional.of(source));
        }
    }

    /** Asks one broker for its sources. The list is empty if it has none, or if the user may not describe the cluster. */
    public static List<SourceReport> reports(BrokerCalls broker) throws IOException {
        return reports(broker, Extras.NONE);
    }

    public static List<SourceReport> reports(BrokerCalls broker, Extras extras) throws IOException {
        JsonObject question = new JsonObject()
                .put("stock", extras.withStock())
                .put("renew", extras.renewed().orElse(null));
        return read(Nodes.ownFields(broker, of(question)))
                .map(json -> json.objects("sources", SourceReport::of))
                .orElse(List.of());
    }

    /** False for a broker of release 1.0.0, which would neither hold a topic still nor cut it. */
    public static boolean canReverse(BrokerCalls broker) throws IOException {
        return read(Nodes.ownFields(broker, of(new JsonObject())))
                .filter(json -> json.has("canReverse"))
                .isPresent();
    }

    /** Lets one broker try a source. Empty if the user may not change the cluster's settings. */
    public static Optional<MirrorPlan> plan(BrokerCalls broker, MirrorPlan.Wish wish) throws IOException {
        JsonObject question = new JsonObject()
                .put("source", wish.source())
                .put("topics", wish.topics())
                .put("groups", wish.groups())
                .put("acls", wish.acls())
                .put("reverses", wish.reverses());
        return read(Nodes.ownFields(broker, of(question))).map(MirrorPlan::of);
    }

    public static boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == TAG);
    }

    /** Empty if a request asks for the reports. */
    public static Optional<MirrorPlan.Wish> wishIn(List<RawTaggedField> ofRequest) {
        return read(ofRequest)
                .map(JsonFields::values)
                .filter(json -> json.get("source") instanceof String && json.get("topics") instanceof String)
                .map(json -> new MirrorPlan.Wish(
                        (String) json.get("source"),
                        (String) json.get("topics"),
                        json.get("groups") instanceof String groups ? groups : ".*",
                        Boolean.TRUE.equals(json.get("acls")),
                        Boolean.TRUE.equals(json.get("reverses"))));
    }

    public static Extras extrasIn(List<RawTaggedField> ofRequest) {
        return read(ofRequest)
                .map(JsonFields::values)
                .map(json -> new Extras(
                        Boolean.TRUE.equals(json.get("stock")),
                        json.get("renew") instanceof String source ? Optional.of(source) : Optional.empty()))
                .orElse(Extras.NONE);
    }

    public static List<RawTaggedField> of(List<SourceReport> reports) {
        return of(new JsonObject().put("sources", reports, SourceReport::toJson).put("canReverse", true));
    }

    public static List<RawTaggedField> of(JsonObject json) {
        return List.of(new RawTaggedField(TAG, json.toBytes()));
    }

    private static Optional<JsonFields> read(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == TAG) {
                try {
                    return Optional.of(new JsonFields(Json.object(new String(field.data(), StandardCharsets.UTF_8))));
                } catch (Json.InvalidJsonException notOurs) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }
}
