package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.compat.badinput.Requests;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Decodes responses with Kafka's own schemas. The fields have names such as {@code error_code}. */
final class ResponseFrames {
    private ResponseFrames() {}

    static JsonNode decode(ByteBuffer frame, Step step) {
        ByteBuffer body = Requests.body(frame, step.api(), step.version()).buffer();
        ObjectNode response =
                struct(step.api().messageType.responseSchemas()[step.version()].read(body));
        return body.hasRemaining() ? response.put("bytes_after_the_end", body.remaining()) : response;
    }

    private static ObjectNode struct(Struct struct) {
        ObjectNode object = Json.object();
        for (BoundField field : struct.schema().fields()) {
            if (field.def.type instanceof TaggedFields tags && struct.get(field) instanceof Map<?, ?> values) {
                values.forEach((tag, value) -> {
                    // A client skips a tag that it does not know.
                    if (!(value instanceof RawTaggedField)) {
                        object.set(tags.fields().get(tag).name, convert(value));
                    }
                });
            } else {
                object.set(field.def.name, convert(struct.get(field)));
            }
        }
        return object;
    }

    private static JsonNode convert(Object value) {
        return switch (value) {
            case Struct struct -> struct(struct);
            case Object[] array ->
                Json.array()
                        .addAll(Arrays.stream(array)
                                .map(ResponseFrames::convert)
                                .toList());
            case ByteBuffer bytes -> Json.of(Utils.toArray(bytes));
            case MemoryRecords records -> batches(records);
            case Uuid id -> Json.of(id.toString());
            case null, default -> Json.of(value);
        };
    }

    private static ArrayNode batches(MemoryRecords records) {
        ArrayNode batches = Json.array();
        for (RecordBatch batch : records.batches()) {
            batches.addObject()
                    .put("base_offset", batch.baseOffset())
                    .put("last_offset", batch.lastOffset())
                    .put("leader_epoch", batch.partitionLeaderEpoch())
                    .put("codec", batch.compressionType().name)
                    .put("timestamp_type", batch.timestampType().name)
                    .put("producer_epoch", batch.producerEpoch())
                    .put("base_sequence", batch.baseSequence())
                    .put("is_transactional", batch.isTransactional())
                    .put("is_control", batch.isControlBatch());
        }
        return batches;
    }
}
