package io.ottla.bench.greedy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/**
 * Makes requests from Kafka's schemas: one for each array of an API, with so many elements in that array that the node
 * only just accepts them. The first elements name the topics, groups and partitions of a {@link FullNode}.
 */
final class WideRequests {
    /** The node has a third of its heap for requests, and counts 1,300 bytes for most elements. */
    private static final int ELEMENTS = 100_000;

    /** For the arrays whose elements count more. */
    private static final int LARGE_ELEMENTS = 10_000;

    private static final List<ApiKeys> WITH_LARGE_ELEMENTS =
            List.of(ApiKeys.CREATE_TOPICS, ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS);

    private final Uuid largeTopicId;
    private final String widePath;
    private final int elements;

    private WideRequests(Uuid largeTopicId, String widePath, int elements) {
        this.largeTopicId = largeTopicId;
        this.widePath = widePath;
        this.elements = elements;
    }

    /** An API without arrays gets a single small request. */
    static List<Frame> of(ApiKeys api, short version, Uuid largeTopicId) {
        Schema schema = api.messageType.requestSchemas()[version];
        List<String> paths = new ArrayList<>();
        collectArrays(schema, "", paths);
        int elements = WITH_LARGE_ELEMENTS.contains(api) ? LARGE_ELEMENTS : ELEMENTS;
        List<Frame> frames = new ArrayList<>();
        for (String path : paths.isEmpty() ? List.of("none") : paths) {
            Struct request = new WideRequests(largeTopicId, path, elements).struct(schema, "", 0);
            ByteBuffer body = ByteBuffer.allocate(request.sizeOf());
            request.writeTo(body);
            frames.add(Frame.of(api, version, body.flip()));
        }
        return frames;
    }

    private static void collectArrays(Type type, String path, List<String> found) {
        if (type instanceof Schema struct && !type.isNullable()) {
            for (BoundField field : struct.fields()) {
                collectArrays(field.def.type, path + "/" + field.def.name, found);
            }
        } else if (type.arrayElementType().isPresent()) {
            found.add(path);
            collectArrays(type.arrayElementType().get(), path, found);
        }
    }

    private Struct struct(Schema schema, String path, int element) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, value(field.def.type, path + "/" + field.def.name, element));
        }
        return struct;
    }

    /** @param element the place in the wide array; 0 outside that array */
    private Object value(Type type, String path, int element) {
        if (type instanceof TaggedFields) {
            return new TreeMap<>();
        }
        if (type.arrayElementType().isPresent()) {
            boolean isWide = path.equals(widePath);
            int count = isWide ? elements : widePath.startsWith(path + "/") ? 1 : 0;
            return IntStream.range(0, count)
                    .mapToObj(index -> value(type.arrayElementType().get(), path, isWide ? index : element))
                    .toArray();
        }
        String field = path.substring(path.lastIndexOf('/') + 1);
        if (type.isNullable()) {
            return List.of("name", "resource_name_filter", "entity_name").contains(field) ? text(field, element) : null;
        }
        return type instanceof Schema schema ? struct(schema, path, element) : scalar(type, field, path, element);
    }

    private Object scalar(Type type, String field, String path, int element) {
        return switch (((Type.DocumentedType) type).typeName()) {
            case "STRING", "COMPACT_STRING" -> text(field, element);
            case "BYTES", "COMPACT_BYTES" -> ByteBuffer.allocate(0);
            case "BOOLEAN" -> field.equals("validate_only") || field.startsWith("include");
            case "INT8" -> (byte) (field.contains("type") || field.equals("operation") ? 2 : 0);
            case "INT16" -> (short) (field.equals("replication_factor") || field.equals("acks") ? 1 : 0);
            case "INT32" -> number(field, path.startsWith(widePath) ? element : 0);
            case "UINT16" -> 0;
            case "INT64", "UINT32" -> 0L;
            case "FLOAT64" -> 1.0;
            case "UUID" -> element == 0 ? largeTopicId : new Uuid(7, element);
            default -> throw new IllegalArgumentException("a field of type " + type);
        };
    }

    private static String text(String field, int element) {
        if (field.contains("group")) {
            return FullNode.group(element);
        }
        if (field.equals("member_id") && element == 0) {
            return "";
        }
        return field.contains("transactional") ? FullNode.transactionalId(element) : FullNode.topic(element);
    }

    private static int number(String field, int element) {
        if (field.contains("timeout")) {
            return 10_000;
        }
        return switch (field) {
            case "num_partitions", "count" -> 1;
            case "replica_id", "generation_id_or_member_epoch", "member_epoch", "current_leader_epoch" -> -1;
            default -> field.contains("partition") || field.equals("index") ? element : 0;
        };
    }
}
