package io.ottla.compat.generated;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.compat.badinput.Requests;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/**
 * Encodes steps with Kafka's own classes. In a step, a field of bytes has a text, or {@code {subscribes: '$topic'}} for the
 * subscription of a consumer, or {@code {assigns: '$topic'}} for an assignment of the partitions 0 and 1. A field of records
 * describes one batch, whose defaults are:
 *
 * <pre>
 * {count: 1, key: 'k', size: 1, timestamp: 1000, codec: 'none', producer: -1, epoch: -1, sequence: -1, transactional: false}
 * </pre>
 */
final class RequestFrames {
    private final Symbols symbols;

    RequestFrames(Symbols symbols) {
        this.symbols = symbols;
    }

    ByteBuffer of(Step step) {
        JsonNode body = complete(step.spec(), step.body());
        try {
            Object message = Class.forName(
                            "org.apache.kafka.common.message." + step.api().name + "RequestDataJsonConverter")
                    .getMethod("read", JsonNode.class, short.class)
                    .invoke(null, body, step.version());
            return Requests.frame(step.api(), step.version(), (ApiMessage) message);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalArgumentException("cannot encode " + step, e);
        }
    }

    /** Adds the defaults, and replaces the symbols. */
    private JsonNode complete(FieldSpec spec, JsonNode written) {
        if (written.isNull()) {
            return written;
        }
        if (spec.isArray()) {
            ArrayNode array = Json.array();
            JsonNode elements =
                    written.isTextual() ? symbols.kept(written.asText()).orElse(array) : written;
            elements.forEach(element -> array.add(complete(spec.element(), element)));
            return array;
        }
        return switch (spec.type()) {
            case FieldSpec.STRUCT -> completeStruct(spec, written);
            case "string" -> Json.of(symbols.text(written.asText()));
            case "uuid" -> Json.of(symbols.id(written.asText()));
            case "bytes" -> bytes(written);
            case "records" -> Json.of(Utils.toArray(batch(written).buffer()));
            case "bool" -> written;
            case "float64" -> Json.of(written.asDouble());
            case "int64" -> Json.of(number(written));
            case "int16" -> Json.of((int) (short) number(written));
            default -> Json.of((int) number(written));
        };
    }

    private ObjectNode completeStruct(FieldSpec spec, JsonNode written) {
        ObjectNode struct = Json.object();
        for (FieldSpec field : spec.fields()) {
            JsonNode value = written.path(field.name());
            boolean isSet = !value.isMissingNode() && (field.isNullable() || !value.isNull());
            struct.set(field.name(), complete(field, isSet ? value : field.defaultValue()));
        }
        return struct;
    }

    private long number(JsonNode written) {
        return written.isTextual() ? symbols.number(written.asText()) : written.asLong(-1);
    }

    private JsonNode bytes(JsonNode written) {
        if (written.has("subscribes")) {
            Subscription subscription = new Subscription(
                    List.of(symbols.text(written.get("subscribes").asText())));
            return Json.of(Utils.toArray(ConsumerProtocol.serializeSubscription(subscription)));
        }
        if (written.has("assigns")) {
            String topic = symbols.text(written.get("assigns").asText());
            Assignment assignment = new Assignment(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)));
            return Json.of(Utils.toArray(ConsumerProtocol.serializeAssignment(assignment)));
        }
        return symbols.kept(written.asText())
                .filter(JsonNode::isBinary)
                .orElseGet(() -> Json.of(symbols.text(written.asText()).getBytes(UTF_8)));
    }

    private MemoryRecords batch(JsonNode written) {
        long producerId = number(written.path("producer"));
        boolean hasProducer = producerId >= 0;
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(1024),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.of(written.path("codec").asText("none")).build(),
                TimestampType.CREATE_TIME,
                0,
                RecordBatch.NO_TIMESTAMP,
                hasProducer ? producerId : RecordBatch.NO_PRODUCER_ID,
                hasProducer ? (short) Math.max(0, number(written.path("epoch"))) : RecordBatch.NO_PRODUCER_EPOCH,
                hasProducer ? written.path("sequence").asInt() : RecordBatch.NO_SEQUENCE,
                hasProducer && written.path("transactional").asBoolean(),
                RecordBatch.NO_PARTITION_LEADER_EPOCH);
        byte[] key = written.path("key").isNull()
                ? null
                : written.path("key").asText("k").getBytes(UTF_8);
        for (int i = 0; i < written.path("count").asInt(1); i++) {
            builder.append(
                    written.path("timestamp").asLong(1000) + i,
                    key,
                    new byte[written.path("size").asInt(1)]);
        }
        return builder.build();
    }
}
