package io.ottla.formats.registry;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.Json;
import io.ottla.formats.avro.AvroFormat;
import io.ottla.formats.json.JsonFormat;
import io.ottla.formats.protobuf.ProtobufFormat;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.payload.PayloadCheck;
import io.ottla.registry.rest.Outcome;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.RestApi;
import io.ottla.registry.rest.Rights;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.registry.topic.TopicRecord;
import io.ottla.registry.topic.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The core with the three formats, and the subject s. Schemas have single quotes in place of double ones. */
final class RealRegistry {
    private static final long DEFAULT_HEAP_BYTES = 512 << 20;

    private final Parser parser;
    private final RestApi api;
    private final String type;
    private SchemaTopic topic = SchemaTopic.EMPTY;
    private long endOffset;

    RealRegistry(String type) {
        this(type, DEFAULT_HEAP_BYTES);
    }

    RealRegistry(String type, long heapBytes) {
        this.type = type;
        parser = new Parser(List.of(new AvroFormat(), new ProtobufFormat(), new JsonFormat()), heapBytes);
        api = new RestApi(parser, Long.MAX_VALUE);
    }

    /** Appends a version as another registry would. Its id is its number. */
    void store(int number, String schema, Reference... references) throws UnreadableRecordException {
        store("s", number, number, schema, references);
    }

    void store(String subject, int number, int id, String schema, Reference... references)
            throws UnreadableRecordException {
        Map<String, Object> value = bodyOf(schema, references);
        value.put("id", id);
        append(
                CompactJson.of(Map.of("keytype", "SCHEMA", "subject", subject, "version", number)),
                CompactJson.of(value));
    }

    void setLevel(String level) throws Exception {
        send("PUT", "/config", Map.of("compatibility", level));
    }

    Map<String, Object> register(String schema, Reference... references) throws Exception {
        return post("/subjects/s/versions", schema, references);
    }

    /** Registers a schema, and returns its id, or the code and the message of an error. */
    String verdictOn(String schema, Reference... references) throws Exception {
        Map<String, Object> answer = register(schema, references);
        return answer.containsKey("id")
                ? "id " + answer.get("id")
                : answer.get("error_code") + " " + answer.get("message");
    }

    /** Returns the schema's id, or the code of an error. */
    String lookUp(String query, String schema) throws Exception {
        Map<String, Object> answer = post("/subjects/s?" + query, schema);
        return String.valueOf(answer.getOrDefault("id", answer.get("error_code")));
    }

    ParsedSchema parsed(int id) throws InvalidSchemaException {
        Catalog catalog = topic.registry().catalog();
        return parser.parse(catalog.withId(".", id).findFirst().orElseThrow(), catalog);
    }

    /** Checks the values of one batch. */
    PayloadCheck validation() {
        return new PayloadCheck(
                topic.registry(), SubjectName.parse("s"), Optional.of(new PayloadCheck.Decoding(parser, 1 << 20)));
    }

    Map<String, Object> post(String target, String schema, Reference... references) throws Exception {
        return send("POST", target, bodyOf(schema, references));
    }

    private Map<String, Object> send(String method, String target, Map<String, Object> body) throws Exception {
        Outcome outcome = api.decide(Request.of(method, target, CompactJson.of(body)), topic, Rights.ALL);
        for (TopicRecord record : outcome.records()) {
            append(record.key(), record.value().orElseThrow());
        }
        return Json.object(outcome.response().body());
    }

    private Map<String, Object> bodyOf(String schema, Reference... references) {
        Map<String, Object> body = new HashMap<>();
        new Schema(type, schema.replace('\'', '"'), List.of(references), Contract.NONE).putInto(body);
        return body;
    }

    private void append(String key, String value) throws UnreadableRecordException {
        topic = topic.apply(endOffset++, StandardCharsets.UTF_8.encode(key), StandardCharsets.UTF_8.encode(value));
    }
}
