package io.ottla.formats.registry;

import io.ottla.formats.avro.AvroFormat;
import io.ottla.formats.json.JsonFormat;
import io.ottla.formats.protobuf.ProtobufFormat;
import io.ottla.schemas.format.InvalidSchemaException;
import io.ottla.schemas.format.ParsedSchema;
import io.ottla.schemas.image.Catalog;
import io.ottla.schemas.parse.Parser;
import io.ottla.schemas.rest.Outcome;
import io.ottla.schemas.rest.Request;
import io.ottla.schemas.rest.RestApi;
import io.ottla.schemas.rest.Rights;
import io.ottla.schemas.topic.SchemaTopic;
import io.ottla.schemas.topic.TopicRecord;
import io.ottla.schemas.topic.UnreadableRecordException;
import io.ottla.storage.json.CompactJson;
import io.ottla.storage.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The core with the three formats, and one subject. Schemas have single quotes in place of double ones. */
final class RealRegistry {
    private final Parser parser = new Parser(List.of(new AvroFormat(), new ProtobufFormat(), new JsonFormat()));
    private final RestApi api = new RestApi(parser, Long.MAX_VALUE);
    private final String type;
    private SchemaTopic topic = SchemaTopic.EMPTY;
    private long endOffset;

    RealRegistry(String type) {
        this.type = type;
    }

    /** Appends a version as another registry would. Its id is its number. */
    void store(int number, String schema) throws UnreadableRecordException {
        Map<String, Object> value = bodyOf(schema);
        value.put("id", number);
        append(CompactJson.of(Map.of("keytype", "SCHEMA", "subject", "s", "version", number)), CompactJson.of(value));
    }

    Map<String, Object> register(String schema) throws Exception {
        return post("/subjects/s/versions", schema);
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

    private Map<String, Object> post(String target, String schema) throws Exception {
        Outcome outcome = api.decide(Request.of("POST", target, CompactJson.of(bodyOf(schema))), topic, Rights.ALL);
        for (TopicRecord record : outcome.records()) {
            append(record.key(), record.value().orElseThrow());
        }
        return Json.object(outcome.response().body());
    }

    private Map<String, Object> bodyOf(String schema) {
        return new HashMap<>(Map.of("schemaType", type, "schema", schema.replace('\'', '"')));
    }

    private void append(String key, String value) throws UnreadableRecordException {
        topic = topic.apply(endOffset++, StandardCharsets.UTF_8.encode(key), StandardCharsets.UTF_8.encode(value));
    }
}
