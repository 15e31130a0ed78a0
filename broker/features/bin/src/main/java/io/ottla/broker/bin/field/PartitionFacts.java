package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;

/** What the cluster's metadata has said about a partition. */
public record PartitionFacts(int index, List<Integer> replicas, List<Integer> inSync, int leaderEpoch) {

    /** An eligible leader has all committed records too, so it counts as in sync. */
    public static PartitionFacts of(int index, PartitionRegistration partition) {
        return new PartitionFacts(
                index,
                partition.replicas().toList(),
                partition.isr().union(partition.elr()).toList(),
                partition.leaderEpoch());
    }

    public static PartitionFacts of(JsonFields json) {
        return new PartitionFacts(
                json.integer("index"), json.integers("replicas"), json.integers("inSync"), json.integer("leaderEpoch"));
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("index", index)
                .putNumbers("replicas", replicas)
                .putNumbers("inSync", inSync)
                .put("leaderEpoch", leaderEpoch);
    }
}
