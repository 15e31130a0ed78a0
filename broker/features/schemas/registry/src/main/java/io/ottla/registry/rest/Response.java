package io.ottla.registry.rest;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An HTTP answer. Its body is JSON, or the bare text of a schema.
 *
 * @param bytes the body in UTF-8, which fills its array and must not change
 */
public record Response(int status, ByteBuffer bytes) {
    public static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    private static final int OK = 200;

    /** An escape makes six bytes of one character, so the limits of schemas leave an answer too large for the heap. */
    private static final int BYTES_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / 16, 32 << 20, 1 << 30);

    public Response(int status, String body) {
        this(status, ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8)));
    }

    static Response ofJson(Object value) {
        byte[] json = CompactJson.inUtf8(value, BYTES_MAX)
                .orElseThrow(() -> new Refusal(
                        Reason.TOO_LARGE,
                        "The response has more than " + BYTES_MAX
                                + " bytes. Ask for a part of it, with offset and limit or with subjectPrefix."));
        return new Response(OK, ByteBuffer.wrap(json));
    }

    static Response ofText(String text) {
        return new Response(OK, text);
    }

    /** Clients expect this body with each error, also for a route that does not exist. */
    public static Response error(Reason reason, String message) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("error_code", reason.code());
        json.put("message", message);
        return new Response(reason.status(), CompactJson.of(json));
    }

    public boolean isOk() {
        return status == OK;
    }

    public String body() {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    @Override
    public String toString() {
        return status + " " + body();
    }
}
