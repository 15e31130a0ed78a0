package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * All that one broker's bin has of one {@link Origin}.
 *
 * @param topic empty if there are no copies
 */
public record Inspection(Optional<TopicFacts> topic, List<Copy> copies) {

    static Inspection of(JsonFields json) {
        return new Inspection(
                json.has("topic") ? Optional.of(TopicFacts.of(json.object("topic"))) : Optional.empty(),
                json.objects("copies", Copy::of));
    }

    public JsonObject toJson() {
        JsonObject json = new JsonObject().put("copies", copies, Copy::toJson);
        topic.ifPresent(facts -> json.put("topic", facts.toJson()));
        return json;
    }
}
