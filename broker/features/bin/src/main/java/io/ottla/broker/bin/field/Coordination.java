package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;

/**
 * The coordinators of one kind that a broker runs.
 *
 * @param total the number of partitions of their internal topic; 0 if the cluster lacks the topic
 */
public record Coordination(int total, List<Integer> partitions) {

    static Coordination of(JsonFields json) {
        return new Coordination(json.integer("total"), json.integers("partitions"));
    }

    public JsonObject toJson() {
        return new JsonObject().put("total", total).putNumbers("partitions", partitions);
    }
}
