package io.ottla.compat.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Avro in Confluent's framing: a zero, the schema's id, and the record. A reader has its schemas only from the registry. */
final class RegisteredAvro {
    private static final int HEADER_BYTES = 5;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String address;
    private final Map<String, Integer> idsOfTopics = new ConcurrentHashMap<>();
    private final Map<Integer, Schema> schemas = new ConcurrentHashMap<>();

    private RegisteredAvro(String address) {
        this.address = address;
    }

    /** Returns a serde with empty caches. */
    static Serde<GenericRecord> at(String address) {
        RegisteredAvro avro = new RegisteredAvro(address);
        return Serdes.serdeFrom(
                (topic, record) -> record == null ? null : avro.write(topic, record),
                (topic, bytes) -> bytes == null ? null : avro.read(bytes));
    }

    private byte[] write(String topic, GenericRecord record) {
        int id = idsOfTopics.computeIfAbsent(topic, unused -> register(topic, record.getSchema()));
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ByteBuffer.allocate(HEADER_BYTES).putInt(1, id).array());
        try {
            new GenericDatumWriter<GenericRecord>(record.getSchema())
                    .write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private GenericRecord read(byte[] bytes) {
        Schema schema = schemas.computeIfAbsent(ByteBuffer.wrap(bytes).getInt(1), this::lookUp);
        try {
            return new GenericDatumReader<GenericRecord>(schema)
                    .read(
                            null,
                            DecoderFactory.get().binaryDecoder(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int register(String topic, Schema schema) {
        String body = JSON.createObjectNode().put("schema", schema.toString()).toString();
        return ask("POST", "/subjects/" + topic + "-value/versions", body)
                .get("id")
                .asInt();
    }

    private Schema lookUp(int id) {
        return new Schema.Parser()
                .parse(ask("GET", "/schemas/ids/" + id, "").get("schema").asText());
    }

    private JsonNode ask(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        var answer =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
        try {
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
