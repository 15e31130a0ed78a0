package io.ottla.bench.schemas;

import io.ottla.bench.load.BrokerClient;
import io.ottla.compat.process.Target;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Varint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Avro schemas for orders, and a record that fits the first. Each subject has ten versions, of 12 to 21 fields and about
 * 1,000 characters on average. No two versions have the same text.
 */
final class Orders {
    private static final int VERSIONS_PER_SUBJECT = 10;
    private static final int FIRST_OPTIONAL_FIELDS = 6;
    private static final int RECORDS_PER_BATCH = 500;

    private static final String REQUIRED_FIELDS = """
            {"name":"id","type":"long"},\
            {"name":"created","type":{"type":"long","logicalType":"timestamp-millis"}},\
            {"name":"state","type":{"type":"enum","name":"State","symbols":["OPEN","PAID","SENT"]}},\
            {"name":"amount","type":"double"},\
            {"name":"customer","type":"string"},\
            {"name":"note","type":"string"}""";

    private Orders() {}

    /** The topic whose subject has this id. Ids begin with 1. */
    static String topicOf(int id) {
        return "orders" + (id - 1) / VERSIONS_PER_SUBJECT;
    }

    /** Writes the versions with the ids 1 to {@code count} straight to {@code _schemas}, as another registry would. */
    static void store(Target broker, int count) throws IOException {
        var address = new InetSocketAddress(
                broker.settings().host(), broker.settings().port());
        try (BrokerClient client = new BrokerClient(address)) {
            BrokerClient.Topic topic = client.topic("_schemas", 1, Map.of("cleanup.policy", "compact"));
            for (int first = 1; first <= count; first += RECORDS_PER_BATCH) {
                BatchBuilder batch = new BatchBuilder();
                for (int id = first; id <= Math.min(count, first + RECORDS_PER_BATCH - 1); id++) {
                    append(batch, id);
                }
                client.append(topic, 0, batch.build());
            }
        }
    }

    private static void append(BatchBuilder batch, int id) {
        int version = (id - 1) % VERSIONS_PER_SUBJECT + 1;
        String name = "\"subject\":\"" + topicOf(id) + "-value\",\"version\":" + version;
        String key = "{\"keytype\":\"SCHEMA\"," + name + ",\"magic\":1}";
        String schema = schema(topicOf(id), version).replace("\"", "\\\"");
        String value = "{" + name + ",\"id\":" + id + ",\"schema\":\"" + schema + "\",\"deleted\":false}";
        batch.append(
                System.currentTimeMillis(),
                key.getBytes(StandardCharsets.UTF_8),
                value.getBytes(StandardCharsets.UTF_8));
    }

    private static String schema(String topic, int version) {
        String optional = IntStream.range(0, FIRST_OPTIONAL_FIELDS + version - 1)
                .mapToObj(i -> ",{\"name\":\"attribute" + i + "\",\"type\":[\"null\",\"string\"],\"default\":null}")
                .collect(Collectors.joining());
        return "{\"type\":\"record\",\"name\":\"Order\",\"namespace\":\"com.example." + topic + "\",\"fields\":["
                + REQUIRED_FIELDS + optional + "]}";
    }

    /** A value of about this size for the schema with the id 1, as a serializer writes it. */
    static byte[] value(int bytes) {
        ByteBuffer out = ByteBuffer.allocate(bytes + 100).put((byte) 0).putInt(1);
        Varint.writeLong(out, 123_456_789);
        Varint.writeLong(out, System.currentTimeMillis());
        Varint.write(out, 1);
        out.putLong(Long.reverseBytes(Double.doubleToLongBits(19.99)));
        putText(out, "customer-4711");
        putText(out, "n".repeat(bytes - out.position() - FIRST_OPTIONAL_FIELDS - 2));
        out.put(new byte[FIRST_OPTIONAL_FIELDS]);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void putText(ByteBuffer out, String text) {
        Varint.write(out, text.length());
        out.put(text.getBytes(StandardCharsets.US_ASCII));
    }
}
