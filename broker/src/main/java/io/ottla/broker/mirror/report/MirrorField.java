package io.ottla.broker.mirror.report;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.storage.json.Json;
import io.ottla.storage.json.JsonFields;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.io.RawTaggedField;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A tagged field of DescribeCluster, by which a command asks a broker about mirrors. Both ways, it holds a JSON object.
 * An empty one asks for the {@link SourceReport}s, and a {@link MirrorPlan.Wish} for a plan. Kafka, earlier releases and
 * brokers without a source leave it out of their answer.
 */
public final class MirrorField {
    private static final int TAG = 15_020;

    private MirrorField() {}

    /** Asks one broker for its sources. The list is empty if it has none, or if the user may not describe the cluster. */
    public static List<SourceReport> reports(BrokerCalls broker) throws IOException {
        return read(Nodes.ownFields(broker, of(new JsonObject())))
                .map(json -> objects(json, "sources", SourceReport::of))
                .orElse(List.of());
    }

    /** Lets one broker try a source. Empty if the user may not change the cluster's settings. */
    public static Optional<MirrorPlan> plan(BrokerCalls broker, MirrorPlan.Wish wish) throws IOException {
        JsonObject question = new JsonObject()
                .put("source", wish.source())
                .put("topics", wish.topics())
                .put("acls", wish.acls());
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
                        Boolean.TRUE.equals(json.get("acls"))));
    }

    public static List<RawTaggedField> of(List<SourceReport> reports) {
        return of(new JsonObject().put("sources", reports, SourceReport::toJson));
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

    static List<String> texts(JsonFields json, String name) {
        return ((List<?>) json.get(name, List.class))
                .stream().map(String.class::cast).toList();
    }

    static <T> List<T> objects(JsonFields json, String name, Function<JsonFields, T> reader) {
        return ((List<?>) json.get(name, List.class))
                .stream()
                        .map(each -> reader.apply(new JsonFields((Map<?, ?>) each)))
                        .toList();
    }
}
