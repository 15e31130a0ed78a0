package io.ottla.broker.bin.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks one broker about its bin. The question and the answer are JSON objects in a tagged field of DescribeCluster. Kafka,
 * earlier releases and brokers without a bin leave the field out of their response.
 */
public record BinField(BrokerCalls brokers, int brokerId) {
    private static final int TAG = PrivateTags.BIN;

    /** The questions. Each may be repeated. All but the first three need {@code Alter} on the cluster. */
    public enum Ask {
        LIST,
        PURGE,
        ERASE,
        INSPECT,
        GROUP_COORDINATORS,
        FIND_OFFSETS,
        STORE_OFFSETS,
        FIND_ENDINGS,
        FINISH_DELETIONS
    }

    /** Lists what comes from topics that the user may read or delete. Empty if the broker has no bin. */
    public Optional<Contents> list() throws IOException {
        return askIfKnown(Ask.LIST, new JsonObject(), Contents::of);
    }

    /** Like {@link #list}, without the holdings, so that it costs the same for a full bin. */
    public Optional<Contents> outline() throws IOException {
        return askIfKnown(Ask.LIST, new JsonObject().put("outline", true), Contents::of);
    }

    /** Deletes for good. Needs {@code Delete} on the topic, and returns when the files are gone. */
    public void purge(Origin origin) throws IOException {
        ask(Ask.PURGE, origin.toJson(), Function.identity());
    }

    /** Like {@link #purge}, but only for the records that another topic has again. */
    public void purgeRestored(Origin origin, Map<Integer, Offsets> restored) throws IOException {
        JsonObject question = origin.toJson()
                .put(
                        "restored",
                        restored.entrySet(),
                        each -> each.getValue().toJson().put("partition", each.getKey()));
        ask(Ask.PURGE, question, Function.identity());
    }

    /**
     * Deletes the copies of deleted records that are outside the bin. Needs {@code Delete} on the topics.
     *
     * @param deleted fails until the broker has deleted the topics with these ids
     */
    public void erase(Collection<String> topics, Collection<Uuid> deleted) throws IOException {
        JsonObject question = new JsonObject()
                .put("topics", topics, name -> new JsonObject().put("name", name))
                .put("deleted", deleted, id -> new JsonObject().put("id", id.toString()));
        ask(Ask.ERASE, question, Function.identity());
    }

    /**
     * Like {@link #inspect}. The broker then keeps the copies for an undelete, even if it needs their room. Empty if the
     * broker has no bin.
     *
     * @param emptyPartitions those that the broker may lead without a copy
     */
    public Optional<Inspection> hold(Origin origin, Collection<Integer> emptyPartitions) throws IOException {
        JsonObject question = origin.toJson()
                .put("holds", true)
                .put("empty", emptyPartitions, partition -> new JsonObject().put("partition", partition));
        return askIfKnown(Ask.INSPECT, question, Inspection::of);
    }

    /** Also needs {@code Read} on the topic. */
    public Inspection inspect(Origin origin) throws IOException {
        return ask(Ask.INSPECT, origin.toJson(), Inspection::of);
    }

    public Coordination groupCoordinators() throws IOException {
        return ask(Ask.GROUP_COORDINATORS, new JsonObject(), Coordination::of);
    }

    /** The last offsets that the groups of one coordinator have committed in the topic. */
    public List<FormerOffset> findOffsets(int coordinator, Origin origin) throws IOException {
        return ask(Ask.FIND_OFFSETS, origin.toJson().put("coordinator", coordinator), BinField::offsetsIn);
    }

    /** Gives groups the offsets that they lack in a topic, which need not exist yet. */
    public void storeOffsets(int coordinator, String topic, Uuid topicId, List<FormerOffset> offsets)
            throws IOException {
        JsonObject question = toJson(offsets)
                .put("coordinator", coordinator)
                .put("topic", topic)
                .put("id", topicId.toString());
        ask(Ask.STORE_OFFSETS, question, Function.identity());
    }

    /** Asks the broker's transaction coordinators how transactions in the topic have ended. */
    public OpenTransaction.Answer findEndings(Origin origin, long deletedMs, List<OpenTransaction> open)
            throws IOException {
        JsonObject question = origin.toJson().put("deletedMs", deletedMs).put("open", open, OpenTransaction::toJson);
        return ask(Ask.FIND_ENDINGS, question, OpenTransaction.Answer::of);
    }

    /**
     * Has the broker delete the logs that have left it, without their delay. Returns how many are still on its disks, or
     * empty if the broker has no bin.
     */
    public Optional<Integer> finishDeletions() throws IOException {
        return askIfKnown(Ask.FINISH_DELETIONS, new JsonObject(), json -> json.integer("left"));
    }

    public static JsonObject toJson(List<FormerOffset> offsets) {
        return new JsonObject()
                .put(
                        "offsets",
                        offsets,
                        each -> new JsonObject()
                                .put("group", each.groupId())
                                .put("partition", each.partition())
                                .put("offset", each.offset())
                                .put("metadata", each.metadata()));
    }

    public static List<FormerOffset> offsetsIn(JsonFields json) {
        return json.objects(
                "offsets",
                each -> new FormerOffset(
                        each.text("group"), each.integer("partition"), each.number("offset"), each.text("metadata")));
    }

    private <T> T ask(Ask ask, JsonObject question, Function<JsonFields, T> reader) throws IOException {
        return askIfKnown(ask, question, reader)
                .orElseThrow(() -> new LastingException("broker " + brokerId + " has no bin"));
    }

    private <T> Optional<T> askIfKnown(Ask ask, JsonObject question, Function<JsonFields, T> reader)
            throws IOException {
        List<RawTaggedField> fields =
                Nodes.ownFields(brokers.preferring(brokerId), of(question.put("ask", ask.name())));
        if (!isIn(fields)) {
            return Optional.empty();
        }
        try {
            JsonFields answer = read(fields);
            if (answer.has("refusal")) {
                throw new LastingException(answer.text("refusal"));
            }
            if (answer.has("obstacle")) {
                throw new IOException("broker " + brokerId + ": " + answer.text("obstacle"));
            }
            return Optional.of(reader.apply(answer));
        } catch (IllegalArgumentException unreadable) {
            throw new LastingException("cannot read the answer of broker " + brokerId + ": " + unreadable.getMessage());
        }
    }

    /** The answer to a question that would fail again. */
    public static JsonObject refusal(String reason) {
        return new JsonObject().put("refusal", reason);
    }

    /** The answer to a question that may succeed later. */
    public static JsonObject obstacle(String reason) {
        return new JsonObject().put("obstacle", reason);
    }

    public static boolean isIn(List<RawTaggedField> fields) {
        return fields.stream().anyMatch(field -> field.tag() == TAG);
    }

    public static List<RawTaggedField> of(JsonObject json) {
        return List.of(new RawTaggedField(TAG, json.toBytes()));
    }

    /** @throws IllegalArgumentException when the field holds no JSON object */
    public static JsonFields read(List<RawTaggedField> fields) {
        byte[] data = fields.stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .orElseThrow()
                .data();
        try {
            return new JsonFields(Json.object(new String(data, UTF_8)));
        } catch (Json.InvalidJsonException malformed) {
            throw new IllegalArgumentException(malformed.getMessage(), malformed);
        }
    }
}
