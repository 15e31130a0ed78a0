package io.ottla.broker.api.discovery;

import io.ottla.broker.data.repair.HoleReport;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The request and the response of {@code ottla give-up}, as JSON objects in a tagged field of DescribeCluster. */
public final class GiveUpField {
    private static final int TAG = PrivateTags.GIVE_UP;

    private GiveUpField() {}

    /** @param wanted the offsets to give up; none only asks for the holes */
    public record Request(TopicPartition partition, List<OffsetRange> wanted) {}

    public static RawTaggedField of(Request request) {
        JsonObject json = new JsonObject()
                .put("topic", request.partition().topic())
                .put("partition", request.partition().partition())
                .put("wanted", request.wanted(), GiveUpField::toJson);
        return new RawTaggedField(TAG, json.toBytes());
    }

    static RawTaggedField of(HoleReport report) {
        JsonObject json = new JsonObject()
                .put("unreadable", report.unreadable(), GiveUpField::toJson)
                .put("holes", report.holes(), GiveUpField::toJson)
                .put("absent", report.absent(), id -> new JsonObject().put("id", (long) id));
        report.refusal()
                .ifPresent(refusal -> json.put("refusal", refusal.reason()).put("mayPass", refusal.mayPass()));
        return new RawTaggedField(TAG, json.toBytes());
    }

    public static JsonObject toJson(OffsetRange range) {
        return new JsonObject().put("firstOffset", range.fromOffset()).put("lastOffset", range.toOffset() - 1);
    }

    static boolean isIn(List<RawTaggedField> fields) {
        return fields.stream().anyMatch(field -> field.tag() == TAG);
    }

    /** Empty if the fields have no request that this release can read. */
    static Optional<Request> requestIn(List<RawTaggedField> fields) {
        return read(
                fields,
                json -> new Request(
                        new TopicPartition(json.text("topic"), json.integer("partition")),
                        json.objects("wanted", GiveUpField::range)));
    }

    /** Empty if the broker has ignored the request. */
    public static Optional<HoleReport> reportIn(List<RawTaggedField> fields) {
        return read(
                fields,
                json -> json.has("refusal")
                        ? HoleReport.refused(json.text("refusal"), json.get("mayPass", Boolean.class))
                        : new HoleReport(
                                Optional.empty(),
                                json.objects("unreadable", GiveUpField::range),
                                json.objects("holes", GiveUpField::range),
                                json.objects("absent", broker -> broker.integer("id"))));
    }

    private static OffsetRange range(JsonFields json) {
        long firstOffset = json.number("firstOffset");
        long toOffset = Math.addExact(json.number("lastOffset"), 1);
        if (firstOffset < 0 || firstOffset >= toOffset) {
            throw new IllegalArgumentException("a range is empty");
        }
        return new OffsetRange(firstOffset, toOffset);
    }

    private static <T> Optional<T> read(List<RawTaggedField> fields, Function<JsonFields, T> reader) {
        Optional<RawTaggedField> field =
                fields.stream().filter(one -> one.tag() == TAG).findFirst();
        try {
            return field.isEmpty()
                    ? Optional.empty()
                    : Optional.of(reader.apply(
                            new JsonFields(Json.object(new String(field.get().data(), StandardCharsets.UTF_8)))));
        } catch (Json.InvalidJsonException
                | IllegalArgumentException
                | ArithmeticException
                | ClassCastException unreadable) {
            return Optional.empty();
        }
    }
}
