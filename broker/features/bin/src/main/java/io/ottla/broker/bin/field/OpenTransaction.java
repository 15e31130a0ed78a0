package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;

/** A transaction whose records are in the bin without its marker. */
public record OpenTransaction(int partition, long producerId, int producerEpoch) {

    /** How a transaction has ended. If brokers differ, the one that is listed first counts. */
    public enum Ending {
        COMMITTED,
        ABORTED,
        /** Its producer may still commit it. */
        UNDECIDED,
        UNKNOWN
    }

    /** @param endings one for each transaction of the question */
    public record Answer(Coordination coordinators, List<Ending> endings) {
        static Answer of(JsonFields json) {
            return new Answer(
                    Coordination.of(json),
                    json.texts("endings").stream().map(Ending::valueOf).toList());
        }

        public JsonObject toJson() {
            return coordinators
                    .toJson()
                    .putTexts("endings", endings.stream().map(Ending::name).toList());
        }
    }

    public static OpenTransaction of(JsonFields json) {
        return new OpenTransaction(json.integer("partition"), json.number("producerId"), json.integer("producerEpoch"));
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("partition", partition)
                .put("producerId", producerId)
                .put("producerEpoch", producerEpoch);
    }
}
