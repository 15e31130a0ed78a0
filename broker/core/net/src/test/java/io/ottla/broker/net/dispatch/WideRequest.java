package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Varint;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/** For {@link RequestCostTest}: encodes a valid request with one long array. Each element has a different name. */
public final class WideRequest {
    private static final int FILLER_TIMEOUT_MS = 1_000;

    private final ApiKey api;
    private final int version;
    private final String array;
    private final int elements;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);
    private int element;

    private WideRequest(ApiKey api, int version, String array, int elements) {
        this.api = api;
        this.version = version;
        this.array = array;
        this.elements = elements;
    }

    /** The paths of all arrays in requests of {@code api} in this version, such as {@code /groups/topics}. */
    public static List<String> arrays(ApiKey api, int version) {
        if (!ApiKeys.hasId(api.id())) {
            // The arrays come from the schemas of Kafka, which lacks this API.
            return List.of();
        }
        List<String> found = new ArrayList<>();
        collectArrays(schema(api, version), "", found);
        return Collections.unmodifiableList(found);
    }

    /** The bytes of a request, without the frame's size. */
    public static byte[] of(ApiKey api, int version, String array, int elements) {
        WideRequest request = new WideRequest(api, version, array, elements);
        try {
            request.writeHeader();
            request.write(schema(api, version), "", false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return request.bytes.toByteArray();
    }

    private static Schema schema(ApiKey api, int version) {
        return ApiKeys.forId(api.id()).messageType.requestSchemas()[version];
    }

    private static void collectArrays(Type type, String path, List<String> found) {
        if (type instanceof Schema struct) {
            for (BoundField field : struct.fields()) {
                collectArrays(field.def.type, path + "/" + field.def.name, found);
            }
        } else if (type.arrayElementType().isPresent()) {
            found.add(path);
            collectArrays(type.arrayElementType().get(), path, found);
        }
    }

    private void writeHeader() throws IOException {
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion((short) version)
                .correlationId(1)
                .clientId("wide");
        ByteBuffer encoded = Encoder.encode(header, HeaderVersions.request(api, version));
        while (encoded.hasRemaining()) {
            out.writeByte(encoded.get());
        }
    }

    /** @param inside whether the value belongs to the long array */
    private void write(Type type, String path, boolean inside) throws IOException {
        if (type instanceof Schema && type.isNullable()) {
            out.writeByte(-1);
        } else if (type instanceof Schema struct) {
            for (BoundField field : struct.fields()) {
                write(field.def.type, path + "/" + field.def.name, inside);
            }
        } else if (type instanceof TaggedFields) {
            writeVarint(0);
        } else if (type.arrayElementType().isPresent()) {
            writeArray(type, path, inside);
        } else {
            writeValue(type, path.substring(path.lastIndexOf('/') + 1), inside);
        }
    }

    private void writeArray(Type type, String path, boolean inside) throws IOException {
        boolean isWide = path.equals(array);
        int count = isWide ? elements : array.startsWith(path + "/") ? 1 : 0;
        if (type instanceof CompactArrayOf) {
            writeVarint(count + 1);
        } else {
            out.writeInt(count);
        }
        for (int index = 0; index < count; index++) {
            element = isWide ? index : element;
            write(type.arrayElementType().orElseThrow(), path, inside || isWide);
        }
    }

    private void writeValue(Type type, String field, boolean inside) throws IOException {
        switch (((Type.DocumentedType) type).typeName()) {
            case "STRING", "COMPACT_STRING" -> writeText(type, text(field, inside));
            case "NULLABLE_STRING" -> out.writeShort(-1);
            case "COMPACT_NULLABLE_STRING", "COMPACT_NULLABLE_BYTES", "COMPACT_RECORDS", "COMPACT_NULLABLE_RECORDS" ->
                writeVarint(0);
            case "BYTES" -> out.writeInt(0);
            case "COMPACT_BYTES" -> writeVarint(1);
            case "NULLABLE_BYTES", "RECORDS", "NULLABLE_RECORDS" -> out.writeInt(-1);
            case "BOOLEAN" -> out.writeByte(field.equals("validate_only") ? 1 : 0);
            case "INT8" -> out.writeByte(field.contains("type") || field.equals("operation") ? 2 : 0);
            case "INT16", "UINT16" -> out.writeShort(shortNumber(field));
            case "INT32", "UINT32" -> out.writeInt(number(field, inside));
            case "INT64" -> out.writeLong(0);
            case "FLOAT64" -> out.writeDouble(1);
            case "UUID" -> {
                out.writeLong(7);
                out.writeLong(element + 100L);
            }
            default -> throw new IOException("a field of type " + type);
        }
    }

    private String text(String field, boolean inside) {
        if (inside) {
            return "t" + element;
        }
        return field.contains("member_id") || field.contains("instance") ? "" : "t0";
    }

    private static int shortNumber(String field) {
        return switch (field) {
            case "replication_factor" -> 1;
            case "acks" -> -1;
            default -> 0;
        };
    }

    private int number(String field, boolean inside) {
        if (field.contains("timeout")) {
            return FILLER_TIMEOUT_MS;
        }
        return switch (field) {
            case "num_partitions", "count" -> 1;
            case "replica_id" -> -1;
            default -> inside && field.contains("partition") ? element : 0;
        };
    }

    private void writeText(Type type, String text) throws IOException {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        if (type == Type.COMPACT_STRING) {
            writeVarint(encoded.length + 1);
        } else {
            out.writeShort(encoded.length);
        }
        out.write(encoded);
    }

    private void writeVarint(int value) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Varint.sizeOfUnsigned(value));
        Varint.writeUnsigned(buffer, value);
        out.write(buffer.array(), 0, buffer.position());
    }
}
