package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.io.Uuid;
import java.util.Optional;
import java.util.stream.Stream;

/** The topic from which records went to the bin. A name may have several, if it was used for one topic after another. */
public record Origin(Kind kind, String topic, Uuid topicId) {

    /** The origin of a topic that comes, or came, from the bin. */
    public static Optional<Origin> of(TopicMirror.Source source) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.source().equals(source.name()))
                .findFirst()
                .map(kind -> new Origin(kind, source.clusterId(), source.topicId()));
    }

    /** Such as "the topic orders" or "old records of the topic orders". */
    public String subject() {
        return (kind == Kind.TOPIC ? "the topic " : "old records of the topic ") + topic;
    }

    /** The inverse of {@link #of(TopicMirror.Source)}. */
    public TopicMirror.Source asSource(int firstEpoch, long deletedMs) {
        return new TopicMirror.Source(kind.source(), firstEpoch, deletedMs, topicId, topic);
    }

    public static Origin of(JsonFields json) {
        return new Origin(Kind.withId(json.text("kind")), json.text("topic"), Uuid.parse(json.text("id")));
    }

    /** Returns a new object, to which the caller may add fields. */
    public JsonObject toJson() {
        return new JsonObject().put("kind", kind.id()).put("topic", topic).put("id", topicId.toString());
    }
}
