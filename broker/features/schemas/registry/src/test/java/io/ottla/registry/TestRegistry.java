package io.ottla.registry;

import io.ottla.broker.text.json.Json;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.image.Registry;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.rest.Outcome;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.RestApi;
import io.ottla.registry.rest.Rights;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.registry.topic.TopicRecord;
import io.ottla.registry.topic.UnreadableRecordException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A registry whose topic is a list. Requests are written as lines, such as {@code GET /subjects}. The tests of the
 * commands use it too.
 */
public final class TestRegistry {

    /** @param value null for a tombstone */
    public record Stored(long offset, String key, String value) {}

    public final Parser parser = new Parser(List.of(new WordsFormat(), new WordsFormat("JSON")));
    public final List<Stored> log = new ArrayList<>();
    public RestApi api = new RestApi(parser, Long.MAX_VALUE);
    public Rights rights = Rights.ALL;
    private SchemaTopic topic = SchemaTopic.EMPTY;
    private long endOffset;

    public SchemaTopic topic() {
        return topic;
    }

    public Registry registry() {
        return topic.registry();
    }

    /** @param body JSON with single quotes in place of double ones */
    public Response send(String line, String body) {
        String[] parts = line.split(" ", 2);
        Outcome outcome = api.decide(Request.of(parts[0], parts[1], body.replace('\'', '"')), topic, rights);
        append(outcome.records());
        return outcome.response();
    }

    /** Returns the body of a success with single quotes, or the code of an error. */
    public String ask(String line, String body) {
        Response response = send(line, body);
        return response.isOk()
                ? response.body().replace('"', '\'')
                : String.valueOf(fieldsOf(response).get("error_code"));
    }

    public String ask(String line) {
        return ask(line, "");
    }

    public Map<String, Object> json(String line, String body) {
        return fieldsOf(send(line, body));
    }

    /** Returns {@code id/version}, or the code of an error. */
    public String register(String subject, String schema) {
        return post(subject, "{'schema':'" + schema + "'}");
    }

    /** Like {@link #register}, with the whole body. */
    public String post(String subject, String body) {
        return idAndVersion("POST /subjects/" + subject + "/versions", body);
    }

    public String idAndVersion(String line, String body) {
        Map<String, Object> answer = json(line, body);
        return answer.containsKey("id")
                ? answer.get("id") + "/" + answer.get("version")
                : String.valueOf(answer.get("error_code"));
    }

    public static String referring(String schema, String name, String subject, int version) {
        return "{'schema':'%s','references':[{'name':'%s','subject':'%s','version':%d}]}"
                .formatted(schema, name, subject, version);
    }

    public static Map<String, Object> fieldsOf(Response response) {
        try {
            return Json.object(response.body());
        } catch (Json.InvalidJsonException invalid) {
            throw new AssertionError("no object: " + response, invalid);
        }
    }

    public void append(List<TopicRecord> records) {
        records.forEach(record ->
                append(new Stored(endOffset, record.key(), record.value().orElse(null))));
    }

    /** Appends a record as another registry would. Both texts have single quotes. */
    public void store(String key, String value) {
        append(new Stored(endOffset, key.replace('\'', '"'), value == null ? null : value.replace('\'', '"')));
    }

    private void append(Stored record) {
        topic = apply(topic, record);
        log.add(record);
        endOffset++;
    }

    /** Keeps the last record of each key. Tombstones go too, as they do after a while. */
    public void compact() {
        Map<String, Long> last = new HashMap<>();
        log.forEach(record -> last.put(record.key(), record.offset()));
        log.removeIf(record -> record.value() == null || last.get(record.key()) != record.offset());
    }

    public SchemaTopic replay() {
        SchemaTopic replayed = SchemaTopic.EMPTY;
        for (Stored record : log) {
            replayed = apply(replayed, record);
        }
        return replayed;
    }

    public void compactAndRestart() {
        compact();
        topic = replay();
    }

    private static SchemaTopic apply(SchemaTopic topic, Stored record) {
        try {
            return topic.apply(record.offset(), bytes(record.key()), bytes(record.value()));
        } catch (UnreadableRecordException unreadable) {
            throw new AssertionError(record + ": " + unreadable.getMessage(), unreadable);
        }
    }

    public static ByteBuffer bytes(String text) {
        return text == null ? null : StandardCharsets.UTF_8.encode(text);
    }
}
